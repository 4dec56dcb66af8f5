import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  HISTORY_DROPPED_EVENT,
  SAVE_FAILED_EVENT,
  writeStored,
} from '../../../../src/app/store/util/browser-storage.js';
import { MemoryStorage } from '../../../support/memory-storage.js';

/** Has room for values of 12 characters in all. */
class SmallStorage extends MemoryStorage {
  override setItem(key: string, value: string): void {
    if ([...new Map(this).set(key, value).values()].join('').length > 12) throw new Error('full');
    super.setItem(key, value);
  }
}

const FULL = { 'raftarium.history.1': '1111', 'raftarium.history.2': '2222', work: '3333' };
let storage: SmallStorage;
let events: string[];

beforeEach(() => {
  storage = new SmallStorage(Object.entries(FULL));
  events = [];
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('dispatchEvent', ({ type }: Event) => events.push(type));
});

afterEach(() => void vi.unstubAllGlobals());

it('drops only as much history as a value needs, and reports it', () => {
  expect(writeStored('local', 'work', 12_345_678)).toBe(true);
  expect(Object.fromEntries(storage)).toEqual({ 'raftarium.history.2': '2222', work: '12345678' });
  expect(events).toEqual([HISTORY_DROPPED_EVENT]);
});

it('deletes nothing if a value does not fit even without the history', () => {
  expect(writeStored('local', 'work', 1_234_567_890_123)).toBe(false);
  expect([Object.fromEntries(storage), events]).toEqual([FULL, [SAVE_FAILED_EVENT]]);
});
