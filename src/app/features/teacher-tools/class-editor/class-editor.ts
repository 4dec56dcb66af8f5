import { deepEqual } from 'fast-equals';
import { createStore } from 'zustand/vanilla';
import { integerRangeValidator } from '../../../../core/history/json-validators.js';
import type { ClassItem } from '../../../../formats/class-document.js';
import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import type { PresenterWords } from '../../../../i18n/en/presenter.js';
import { textDraftKey, type DraftKey } from '../../../store/state/drafts.js';
import type { Raftarium } from '../../../store/store.js';
import {
  classLibraryOf,
  type ClassLibrary,
  type ClassVersions,
} from '../../presenting/my-classes/class-library.js';
import type { ListedClass } from '../../presenting/my-classes/class-storage.js';
import {
  createId,
  storedClassOf,
  withItem,
  type StoredClass,
} from '../../presenting/my-classes/stored-class.js';
import { ClassHistory, type EditorPlace } from './class-history.js';
import { editableStopsOf, openForEditing, stopsOf } from './scratch-item.js';
import { indexOfSameStop } from './stop-editing.js';

const SELECTED_ITEM = textDraftKey('playlist.item');
const SELECTED_STOP: DraftKey<number> = {
  name: 'playlist.stop',
  validate: integerRangeValidator(0, 1000),
};

export type EditorNotice =
  | keyof PresenterWords['editor']['notices']
  | { readonly replacedStops: number }
  | { readonly direction: 'undo' | 'redo'; readonly className: string };

export interface ClassEntry {
  readonly id: string;
  readonly item: ClassItem;
}

export const entriesOf = (stored: StoredClass | undefined): readonly ClassEntry[] =>
  stored?.order.map((id) => ({ id, item: stored.items[id]! })) ?? [];

interface EditorState {
  /** The class on the screen. It is undefined until the lecturer has one. */
  readonly shown: ListedClass | undefined;
  /** The selected item, in the version that `scratch` has open. */
  readonly selected: ClassEntry | undefined;
  /** The store that has the selected item open; null while it loads. */
  readonly scratch: Raftarium | null;
  readonly notice: EditorNotice | null;
  /** The ID of an item that was just added, until its title has been selected for typing. */
  readonly itemToName: string | null;
  /** The number of Undo and Redo steps whose result the fields do not show yet. */
  readonly pendingSteps: number;
}

interface ChangeOptions extends Partial<Pick<EditorPlace, 'itemId' | 'stop'>> {
  readonly notice?: EditorNotice | null;
}

/** Shows one of the lecturer's classes, and the selection in it. Every change is saved and recorded for Undo at once. */
export class ClassEditor {
  readonly store = createStore<EditorState>()(() => ({
    shown: undefined,
    selected: undefined,
    scratch: null,
    notice: null,
    itemToName: null,
    pendingSteps: 0,
  }));
  readonly page: Raftarium;
  readonly library: ClassLibrary;
  readonly history = new ClassHistory();
  #opening: Promise<Raftarium> | undefined;
  #isTyping = false;
  /** False while the selected index counts the stops of a version that is still being opened, as after Undo. */
  #isIndexOfShownStops = false;

  constructor(page: Raftarium) {
    this.page = page;
    this.library = classLibraryOf(page);
  }

  get state(): EditorState {
    return this.store.getState();
  }

  get words(): PresenterWords {
    return presenterWords[this.page.store.getState().preferences.language];
  }

  /** The class on the screen. A lecturer without a class sees an empty one, which is stored at its first change. */
  get class(): StoredClass {
    return (
      this.state.shown?.stored ??
      storedClassOf({ name: this.words.classes.defaultName(1), items: [] })
    );
  }

  get entries(): readonly ClassEntry[] {
    return entriesOf(this.class);
  }

  /** The selection. Between two stops, `stop` is the index of the earlier one. */
  get place(): EditorPlace {
    const { drafts } = this.page;
    return {
      classId: this.state.shown?.id ?? '',
      itemId: drafts.read(SELECTED_ITEM) ?? '',
      stop: drafts.read(SELECTED_STOP) ?? 0,
    };
  }

  /** Shows the latest version of a class. The selection stays, except for the given parts. */
  async show(target: Partial<EditorPlace> = {}): Promise<void> {
    if (target.stop !== undefined) this.#isIndexOfShownStops = false;
    return this.#show(target);
  }

  /** Shows what another tab has saved. The same item and the same stop stay selected, unless it has deleted them. */
  async showSavedVersion(): Promise<void> {
    const { selected } = this.state;
    const showing = this.#show({});
    if (selected !== undefined && selected.id !== this.place.itemId) this.#notifyOfDeletion();
    return showing;
  }

  async #show(target: Partial<EditorPlace>): Promise<void> {
    if (target.classId !== undefined) this.library.setCurrent(target.classId);
    const shown = this.library.current();
    if (shown !== undefined) this.library.setCurrent(shown.id);
    this.store.setState({ shown });
    const { itemId, stop } = { ...this.place, ...target };
    const selected = this.entries.find(({ id }) => id === itemId) ?? this.entries[0];
    this.page.drafts.write(SELECTED_ITEM, selected?.id);
    this.page.drafts.write(SELECTED_STOP, selected?.id === itemId ? stop : 0);
    if (this.state.scratch === null || !deepEqual(selected, this.state.selected))
      return this.#open(selected);
    this.#opening = undefined;
    this.#isIndexOfShownStops = true;
    if (target.stop !== undefined) this.#goToSelectedStop(this.state.scratch);
  }

  /** Replaces the class on the screen, or deletes it. */
  change(after: StoredClass | null, options: ChangeOptions = {}): Promise<void> {
    const { id = createId(), stored: before = null } = this.state.shown ?? {};
    return this.show(this.#commit(id, { before, after }, options));
  }

  /** Adds a class to the library, and shows it. */
  addClass({ id, stored }: ListedClass, notice: EditorNotice | null = null): Promise<void> {
    return this.show(this.#commit(id, { before: null, after: stored }, { itemId: '', notice }));
  }

  /** Saves a new version of the selected item. The caller has updated the scratch store, so the item is not reopened. */
  saveSelected(item: ClassItem, options: ChangeOptions = {}): void {
    const { shown, selected } = this.state;
    if (shown === undefined || selected === undefined) return;
    // The scratch store may still have an older version than the class, and the edit is based on that one.
    const before = withItem(shown.stored, selected.id, selected.item);
    this.store.setState({ selected: { id: selected.id, item } });
    const target = this.#commit(
      shown.id,
      { before, after: withItem(before, selected.id, item) },
      { stop: this.place.stop, ...options },
    );
    void this.#show(target);
  }

  /** Saves a keystroke, which Undo reverses together with those just before it. */
  type(save: () => void): void {
    this.#isTyping = true;
    try {
      save();
    } finally {
      this.#isTyping = false;
    }
  }

  async step(direction: 'undo' | 'redo'): Promise<void> {
    const result = this.history.step(direction, this.library);
    if (result === null) return;
    this.notify(result.hasConflict ? 'conflict' : { direction, className: result.className });
    this.store.setState(({ pendingSteps }) => ({ pendingSteps: pendingSteps + 1 }));
    try {
      await this.show(result.place);
    } finally {
      this.store.setState(({ pendingSteps }) => ({ pendingSteps: pendingSteps - 1 }));
    }
  }

  notify(notice: EditorNotice | null): void {
    this.store.setState({ notice });
  }

  #notifyOfDeletion(): void {
    // Listeners must also hear of a second deletion.
    this.notify(null);
    this.notify('selectionDeleted');
  }

  /** Saves and records a change, and returns the selection to show. */
  #commit(
    classId: string,
    change: ClassVersions,
    { notice = null, ...target }: ChangeOptions,
  ): Partial<EditorPlace> {
    const { hasConflict, ...versions } = this.library.apply(classId, change);
    const from = this.place;
    this.history.record(
      { classId, ...versions, from, to: { ...from, ...target, classId } },
      this.#isTyping,
    );
    this.notify(hasConflict ? 'conflict' : notice);
    return { ...target, classId };
  }

  async #open(selected: ClassEntry | undefined): Promise<void> {
    // An older version of the same item stays on the screen meanwhile, so that the focus is not lost.
    if (selected?.id !== this.state.selected?.id) this.store.setState({ selected, scratch: null });
    const opening = selected && openForEditing(this.page, selected.item);
    this.#opening = opening;
    const scratch = await opening;
    if (scratch === undefined || opening !== this.#opening) return;
    if (this.#isIndexOfShownStops) this.#keepSelectedStopIn(scratch);
    this.#isIndexOfShownStops = true;
    scratch.store.subscribe((state, { lastStop }) => {
      const index =
        state.lastStop === lastStop
          ? -1
          : editableStopsOf(state).findIndex((stop) => stop === state.lastStop);
      if (index >= 0) this.page.drafts.write(SELECTED_STOP, index);
    });
    this.#goToSelectedStop(scratch);
    this.store.setState({ selected, scratch });
  }

  /** Updates the selected index for a new version of the shown item, in which stops may have been added or deleted. */
  #keepSelectedStopIn(scratch: Raftarium): void {
    const shown = stopsOf(this.state.scratch);
    const stop = shown[this.place.stop];
    if (stop === undefined) return;
    const index = indexOfSameStop(shown, stop, stopsOf(scratch));
    if (index >= 0) this.page.drafts.write(SELECTED_STOP, index);
    else if (this.state.notice !== 'conflict') this.#notifyOfDeletion();
  }

  #goToSelectedStop(scratch: Raftarium): void {
    const stop = stopsOf(scratch)[this.place.stop] ?? stopsOf(scratch).at(-1);
    if (stop !== undefined) scratch.goToStop(stop);
  }
}
