/* The changes that one tab has made to its classes. Each has its own key in session storage, so that a keystroke writes only one. */
import { deepEqual } from 'fast-equals';
import {
  booleanValidator,
  boundedStringValidator,
  nullableValidator,
  numberValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import {
  HISTORY_KEY_PREFIX,
  storedKeys,
  writeStored,
} from '../../../store/util/browser-storage.js';
import { readValidated } from '../../../store/util/read-validated.js';
import type { ClassLibrary, ClassVersions } from '../../presenting/my-classes/class-library.js';
import {
  storedClassValidator,
  type StoredClass,
} from '../../presenting/my-classes/stored-class.js';

const MAX_CHANGES = 100;

/** A selection in the editor. An ID that does not exist selects the default. */
export interface EditorPlace {
  readonly classId: string;
  readonly itemId: string;
  readonly stop: number;
}

export interface ClassChange extends ClassVersions {
  readonly classId: string;
  /** The selection to show after Undo, and after Redo. */
  readonly from: EditorPlace;
  readonly to: EditorPlace;
}

interface RecordedChange extends ClassChange {
  readonly serial: number;
  readonly isUndone: boolean;
}

const text = boundedStringValidator(Infinity);
const version = nullableValidator(storedClassValidator);
const place = objectValidator<EditorPlace>({ classId: text, itemId: text, stop: numberValidator });
const changeValidator = objectValidator<RecordedChange>({
  classId: text,
  before: version,
  after: version,
  from: place,
  to: place,
  serial: numberValidator,
  isUndone: booleanValidator,
});

const keyOf = ({ serial }: RecordedChange): string =>
  HISTORY_KEY_PREFIX + String(serial).padStart(9, '0');

const withoutItemsOf = (own: StoredClass, other: StoredClass): StoredClass => ({
  ...own,
  items: Object.fromEntries(
    Object.entries(own.items).filter(([id, item]) => !deepEqual(item, other.items[id])),
  ),
});

/** Leaves out the content of the items that have not changed. */
const compact = ({ before, after }: ClassVersions): ClassVersions =>
  before && after
    ? { before: withoutItemsOf(before, after), after: withoutItemsOf(after, before) }
    : { before, after };

const reversed = ({ before, after }: ClassVersions): ClassVersions => ({
  before: after,
  after: before,
});

export class ClassHistory {
  /** The changes in order. Those that are undone come last. */
  #changes: readonly RecordedChange[] = storedKeys('session', HISTORY_KEY_PREFIX).flatMap(
    (key) => readValidated('session', key, changeValidator) ?? [],
  );
  /** The whole versions of the last change, while more typing can extend it. */
  #typing: ClassChange | null = null;

  get canUndo(): boolean {
    return this.#changes.some(({ isUndone }) => !isUndone);
  }

  get canRedo(): boolean {
    return this.#changes.some(({ isUndone }) => isUndone);
  }

  /** Records a change. Keystrokes are combined until `endTyping` is called, or anything else changes the class. */
  record(latest: ClassChange, isTyping: boolean): void {
    if (deepEqual(latest.before, latest.after)) return;
    const earlier = isTyping && deepEqual(this.#typing?.after, latest.before) ? this.#typing : null;
    const change =
      earlier === null ? latest : { ...latest, before: earlier.before, from: earlier.from };
    const kept =
      earlier === null
        ? this.#changes.filter(({ isUndone }) => !isUndone)
        : this.#changes.slice(0, -1);
    const serial = (kept.at(-1)?.serial ?? 0) + 1;
    this.#save(
      [...kept, { ...change, ...compact(change), serial, isUndone: false }].slice(-MAX_CHANGES),
    );
    this.#typing = isTyping ? change : null;
  }

  endTyping(): void {
    this.#typing = null;
  }

  /** Reverses the last change in a library, or repeats the next one. Returns null if there is none. */
  step(
    direction: 'undo' | 'redo',
    library: ClassLibrary,
  ): {
    readonly place: EditorPlace;
    readonly className: string;
    readonly hasConflict: boolean;
  } | null {
    const isUndone = direction === 'undo';
    const change = isUndone
      ? this.#changes.findLast((one) => !one.isUndone)
      : this.#changes.find((one) => one.isUndone);
    if (change === undefined) return null;
    this.endTyping();
    const applied = library.apply(change.classId, isUndone ? reversed(change) : change);
    // After a conflict, the opposite step must reverse what has really happened.
    const updated = { ...change, ...compact(isUndone ? reversed(applied) : applied), isUndone };
    this.#save(this.#changes.map((one) => (one === change ? updated : one)));
    return {
      place: isUndone ? change.from : change.to,
      className: (applied.after ?? applied.before)?.name ?? '',
      hasConflict: applied.hasConflict,
    };
  }

  #save(changes: readonly RecordedChange[]): void {
    // A change that is replaced stays stored until its new version has been written.
    const keys = new Set(changes.map(keyOf));
    for (const key of this.#changes.map(keyOf))
      if (!keys.has(key)) writeStored('session', key, undefined);
    for (const one of changes)
      if (!this.#changes.includes(one)) writeStored('session', keyOf(one), one);
    this.#changes = changes;
  }
}
