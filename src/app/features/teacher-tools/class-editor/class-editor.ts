import { createStore } from 'zustand/vanilla';
import {
  boundedStringValidator,
  integerRangeValidator,
  listValidator,
} from '../../../../core/history/json-validators.js';
import { encodeRunLink } from '../../../../formats/run-link.js';
import type { PresenterWords } from '../../../../i18n/en/presenter.js';
import type { StoryStop } from '../../../../teaching/scenarios/story-items.js';
import { textDraftKey, type DraftKey } from '../../../store/state/drafts.js';
import type { Raftarium } from '../../../store/store.js';
import { LEFT_CLASS_AT } from '../../presenting/class/editor-drafts.js';
import { findClassItem, classItemName } from '../../presenting/class/class-items.js';
import {
  itemOfEntry,
  loadClassEntries,
  saveClassEntries,
  type ClassEntry,
} from './class-storage.js';
import { editableStopsOf, openClassEntry, unpackedDocumentOf } from './open-entry.js';

const SELECTED_ITEM = textDraftKey('playlist.item');
const SELECTED_STOP: DraftKey<number> = {
  name: 'playlist.stop',
  validate: integerRangeValidator(0, 1000),
};

/** Earlier releases kept a separate class in each tab. */
const CLASS_OF_TAB: DraftKey<readonly string[]> = {
  name: 'playlist',
  validate: listValidator(Infinity, boundedStringValidator(Infinity)),
};

type EditorNotice = keyof PresenterWords['editor']['notices'];

/** Neighbouring items of the class, or stops of the item with this ID. */
export type ClassSection =
  | { readonly entries: readonly ClassEntry[]; readonly index: number }
  | { readonly id: string; readonly stops: readonly StoryStop[] };

/** A part that was removed or added. Undo reverses only that, so text that was typed since stays. */
type ClassChange = ClassSection & { readonly isAddition?: true };

interface EditorState {
  readonly entries: readonly ClassEntry[];
  readonly selected: ClassEntry | undefined;
  /** The store that has the selected item open; null while it loads. */
  readonly scratch: Raftarium | null;
  readonly changes: readonly ClassChange[];
  /** The additions that Undo has taken out, and that Redo puts back. */
  readonly undone: readonly ClassSection[];
  readonly notice: EditorNotice | null;
  /** The IDs of the entries whose edits do not fit into a link. */
  readonly oversized: readonly string[];
}

export const randomId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** The lecturer's list of items, and the selection in it. Every change is saved at once. */
export class ClassEditor {
  readonly store = createStore<EditorState>()(() => ({
    entries: [],
    selected: undefined,
    scratch: null,
    changes: [],
    undone: [],
    notice: null,
    oversized: [],
  }));
  readonly page: Raftarium;
  #isSaved = true;
  #opening: Promise<Raftarium> | undefined;

  constructor(page: Raftarium) {
    this.page = page;
  }

  get state(): EditorState {
    return this.store.getState();
  }

  /** The index of the selected stop, or of the last one before the selected moment. */
  get stopIndex(): number {
    return this.page.drafts.read(SELECTED_STOP) ?? 0;
  }

  /** Reads the stored class, and reopens the selected item if another tab has edited it. After a class, selects its last shown stop. */
  async load(): Promise<void> {
    this.#adoptClassOfTab();
    const entries = this.#latestEntries();
    const before = this.state.selected;
    const selected =
      entries.find(({ id }) => id === this.page.drafts.read(SELECTED_ITEM)) ?? entries[0];
    this.store.setState({ entries, selected });
    const left = this.page.drafts.read(LEFT_CLASS_AT);
    if (left !== undefined) {
      this.page.drafts.write(LEFT_CLASS_AT, undefined);
      await this.select((entries[left.item] ?? selected)?.id, left.stop);
    } else if (selected?.id !== before?.id || selected?.revision !== before?.revision)
      await this.select(selected?.id, this.stopIndex);
  }

  async select(id: string | undefined, stopIndex = 0): Promise<void> {
    const { drafts } = this.page;
    const selected = this.state.entries.find((entry) => entry.id === id);
    this.store.setState({ selected, scratch: null });
    drafts.write(SELECTED_ITEM, id);
    drafts.write(SELECTED_STOP, stopIndex);
    const opening = selected && openClassEntry(this.page, selected);
    this.#opening = opening;
    const scratch = await opening;
    if (scratch === undefined || opening !== this.#opening) return;
    scratch.store.subscribe((state, { lastStop }) => {
      if (state.lastStop !== null && state.lastStop !== lastStop)
        drafts.write(SELECTED_STOP, Math.max(0, editableStopsOf(state).indexOf(state.lastStop)));
    });
    const stops = editableStopsOf(scratch.store.getState());
    const stop = stops[stopIndex] ?? stops.at(-1);
    if (stop !== undefined) scratch.goToStop(stop);
    this.store.setState({ scratch });
  }

  /** Appends items, and selects the first of them. */
  add(names: readonly string[]): Promise<void> {
    const entries = names.map((name) => ({ id: randomId(), name }));
    this.notify(null, { entries, index: Infinity, isAddition: true });
    return this.insert(entries, Infinity);
  }

  insert(added: readonly ClassEntry[], index: number): Promise<void> {
    this.notify(null);
    this.#save(this.#latestEntries().toSpliced(index, 0, ...added));
    return this.select(added[0]?.id);
  }

  move(entry: ClassEntry, to: number): void {
    this.#save(this.#entriesWithout([entry]).toSpliced(to, 0, entry));
  }

  remove(entry: ClassEntry): Promise<void> {
    const index = this.state.entries.findIndex(({ id }) => id === entry.id);
    this.notify('itemRemoved', { entries: [entry], index });
    return this.takeOut([entry], index);
  }

  /** Removes items without recording that for Undo, and selects the item at an index. */
  takeOut(entries: readonly ClassEntry[], index: number): Promise<void> {
    const rest = this.#entriesWithout(entries);
    this.#save(rest);
    return this.select((rest[index] ?? rest.at(-1))?.id);
  }

  replace(entry: ClassEntry): void {
    this.#save(this.#latestEntries().map((one) => (one.id === entry.id ? entry : one)));
  }

  /** Shows a notice, and records what Undo can reverse. */
  notify(notice: EditorNotice | null, ...latest: readonly ClassChange[]): void {
    this.store.setState(({ changes }) => ({ notice, changes: [...changes, ...latest] }));
  }

  /** Compresses the edited scenarios into their items' names. Returns false if one of them is too long. */
  async pack(): Promise<boolean> {
    const oversized: string[] = [];
    for (const entry of this.state.entries) {
      const { file, ...packed } = entry;
      const item = itemOfEntry(entry);
      if (file === undefined || !('kind' in item)) continue;
      const document = unpackedDocumentOf(entry);
      const text = document === undefined ? null : await encodeRunLink(document);
      const latest = this.#latestEntries().find(({ id }) => id === entry.id);
      if (text === null) oversized.push(entry.id);
      else if (latest?.file === file)
        this.replace({ ...packed, name: classItemName({ ...item, text }) });
    }
    this.store.setState({ oversized });
    return oversized.length === 0;
  }

  /** Appends the items that only this tab's earlier class has. */
  #adoptClassOfTab(): void {
    const names = this.page.drafts.read(CLASS_OF_TAB);
    if (names === undefined) return;
    const entries = this.#latestEntries();
    const missing = names.filter(
      (name) => findClassItem(name) && !entries.some((entry) => entry.name === name),
    );
    this.#save([...entries, ...missing.map((name) => ({ id: randomId(), name }))]);
    if (this.#isSaved) this.page.drafts.write(CLASS_OF_TAB, undefined);
  }

  #latestEntries(): readonly ClassEntry[] {
    return this.#isSaved ? loadClassEntries() : this.state.entries;
  }

  #entriesWithout(entries: readonly ClassEntry[]): readonly ClassEntry[] {
    return this.#latestEntries().filter(({ id }) => entries.every((entry) => entry.id !== id));
  }

  #save(entries: readonly ClassEntry[]): void {
    this.#isSaved = saveClassEntries(entries);
    this.store.setState({
      entries,
      selected: entries.find(({ id }) => id === this.state.selected?.id),
    });
    if (!this.#isSaved) this.notify('notSaved');
  }
}
