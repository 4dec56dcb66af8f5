import type { Drafts } from '../../../store/state/drafts.js';
import type { Raftarium } from '../../../store/store.js';
import { readStored, writeStored } from '../../../store/util/browser-storage.js';
import {
  loadClassIds,
  loadDeletedClasses,
  loadStoredClass,
  saveDeletedClass,
  saveStoredClass,
  type ListedClass,
} from './class-storage.js';
import { mergeClasses } from './merge-classes.js';
import { CURRENT_CLASS_DRAFT } from './storage-keys.js';
import type { StoredClass } from './stored-class.js';

/** The ID of the class that any tab showed last. A new tab starts with that class. */
const LAST_CLASS_KEY = 'raftarium.last-class';

/** Two versions of a class. Null means that the class does not exist. */
export interface ClassVersions {
  readonly before: StoredClass | null;
  readonly after: StoredClass | null;
}

const confirmLeaving = (event: Event): void => event.preventDefault();

/** The lecturer's classes as one tab sees them: those in storage, with any changes that storage has refused. */
export class ClassLibrary {
  readonly #drafts: Drafts;
  /** For each class that could not be saved: the stored version, and this tab's. */
  readonly #unsaved = new Map<string, ClassVersions>();

  constructor(drafts: Drafts) {
    this.#drafts = drafts;
  }

  read(id: string): StoredClass | null {
    const [stored, unsaved] = [loadStoredClass(id), this.#unsaved.get(id)];
    if (unsaved === undefined) return stored;
    const { merged } = mergeClasses(unsaved.before, unsaved.after, stored);
    this.#unsaved.set(id, { before: stored, after: merged });
    return merged;
  }

  /** Lists all classes, oldest first. */
  list(): readonly ListedClass[] {
    return this.#listed([...new Set([...loadClassIds(), ...this.#unsaved.keys()])].toSorted());
  }

  listUnsaved(): readonly ListedClass[] {
    return this.#listed([...this.#unsaved.keys()]);
  }

  listDeleted(): readonly ListedClass[] {
    return loadDeletedClasses().filter(({ id }) => this.read(id) === null);
  }

  /** Returns the class that the editor shows, and that gets an added run. */
  current(): ListedClass | undefined {
    const id =
      this.#drafts.read(CURRENT_CLASS_DRAFT) ?? String(readStored('local', LAST_CLASS_KEY));
    return this.#listed([id])[0] ?? this.list().at(-1);
  }

  setCurrent(id: string): void {
    if (id === this.#drafts.read(CURRENT_CLASS_DRAFT)) return;
    this.#drafts.write(CURRENT_CLASS_DRAFT, id);
    writeStored('local', LAST_CLASS_KEY, id);
  }

  /** Applies a change to the latest version of a class, and saves it. Returns what has really changed. */
  apply(id: string, change: ClassVersions): ClassVersions & { readonly hasConflict: boolean } {
    const before = this.read(id);
    const isEdit = change.before !== null && change.after !== null;
    // An edit brings back a class that another tab has deleted.
    const latest =
      before ??
      (isEdit ? (loadDeletedClasses().find((one) => one.id === id)?.stored ?? null) : null);
    const { merged: after, hasConflict } = mergeClasses(change.before, change.after, latest);
    this.#save(id, after);
    if (after === null && before !== null && before.order.length > 0)
      saveDeletedClass({ id, stored: before });
    // This change may have made room for the other classes.
    for (const other of this.#unsaved.keys()) if (other !== id) this.#save(other, this.read(other));
    if (this.listUnsaved().length > 0)
      globalThis.addEventListener?.('beforeunload', confirmLeaving);
    else globalThis.removeEventListener?.('beforeunload', confirmLeaving);
    return { before, after, hasConflict };
  }

  #save(id: string, stored: StoredClass | null): void {
    if (saveStoredClass(id, stored)) this.#unsaved.delete(id);
    else this.#unsaved.set(id, { before: loadStoredClass(id), after: stored });
  }

  #listed(ids: readonly string[]): readonly ListedClass[] {
    return ids.flatMap((id) => {
      const stored = this.read(id);
      return stored === null ? [] : [{ id, stored }];
    });
  }
}

const libraries = new WeakMap<Drafts, ClassLibrary>();

/** Returns a page's library. The editor and Share use the same one, so that both see unsaved changes. */
export function classLibraryOf({ drafts }: Raftarium): ClassLibrary {
  const library = libraries.get(drafts) ?? new ClassLibrary(drafts);
  libraries.set(drafts, library);
  return library;
}
