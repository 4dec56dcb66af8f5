import { afterEach, beforeEach, vi } from 'vitest';
import { ClassLibrary } from '../../../../../src/app/features/presenting/my-classes/class-library.js';
import type { StoredClass } from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import { createDrafts } from '../../../../../src/app/store/state/drafts.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';

export const LEADER = { lesson: 'leader' } as const;
export const WRITE = { lesson: 'write' } as const;

/** Returns a class with one item for each letter. The letter is the item's ID and its title. */
export function classOf(letters: string, name = 'Week 1'): StoredClass {
  const order = letters.split('');
  const items = Object.fromEntries(order.map((id) => [id, { ...LEADER, title: id }]));
  return { name, order, items };
}

/** Gives each test empty storage. */
export function installStorage(): void {
  beforeEach(() => {
    vi.stubGlobal('localStorage', new MemoryStorage());
    vi.stubGlobal('sessionStorage', new MemoryStorage());
  });
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
  });
}

export const store = (key: string, value: unknown, storage = localStorage): void =>
  storage.setItem(key, JSON.stringify(value));

export const setTime = (ms: number): void => void vi.spyOn(Date, 'now').mockReturnValue(ms);

/** Makes local storage refuse to write the keys with a prefix. Returns a function that ends this. */
export function refuseWrites(prefix = 'raftarium.classes.'): () => void {
  const storage = localStorage as unknown as MemoryStorage;
  const spy = vi.spyOn(storage, 'setItem').mockImplementation((key, value) => {
    if (key.startsWith(prefix)) throw new Error('full');
    storage.set(key, value);
  });
  return () => spy.mockRestore();
}

/** Returns the library of a new tab. Session storage then belongs to that tab. */
export function openLibrary(): ClassLibrary {
  vi.stubGlobal('sessionStorage', new MemoryStorage());
  return new ClassLibrary(createDrafts(() => false));
}
