import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startAutosave } from '../../../src/app/navigation/autosave.js';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import { readSavedBrowserTab } from '../../../src/app/store/runs/saved-browser-tab.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { formatRunFile } from '../../../src/formats/run-file.js';
import { BrowserTab } from '../../support/browser-tab.js';
import { MemoryStorage } from '../../support/memory-storage.js';

let local: MemoryStorage;
let page: Raftarium;

const openRun = (): string => formatRunFile(toRunDocument(page));
const lastVisit = (): unknown => local.parse('raftarium.last-visit');
const wait = (): void => void vi.advanceTimersByTime(1000);
const hide = (): void => void document.dispatchEvent(new Event('visibilitychange'));

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  local = new MemoryStorage();
  ({ page } = new BrowserTab(local));
  vi.stubGlobal('document', Object.assign(new EventTarget(), document, { hidden: true }));
  page.seekBy(200);
  page.dispatch({ do: 'kill', node: 'S1' });
  startAutosave(page);
  wait();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('saves an action from before it started', () => {
  expect(lastVisit()).toBe(openRun());
});

it.each<[string, () => void]>([
  [
    'a new branch with as many actions as the old one',
    () => {
      page.seekBy(-100);
      page.dispatch({ do: 'kill', node: 'S2' });
    },
  ],
  ['the name of a branch', () => page.renameBranch(0, 'First try')],
])('saves %s after a second', (_, change) => {
  const before = lastVisit();
  change();
  wait();
  expect(lastVisit()).toBe(openRun());
  expect(lastVisit()).not.toBe(before);
});

it('saves a change at once when the page is hidden', () => {
  page.dispatch({ do: 'kill', node: 'S2' });
  hide();
  expect([lastVisit(), readSavedBrowserTab()?.run]).toEqual([openRun(), openRun()]);
});

it('keeps the last visit of another tab when an unchanged run is hidden', () => {
  local.setItem('raftarium.last-visit', '"another run"');
  page.seekBy(100);
  hide();
  expect([lastVisit(), readSavedBrowserTab()?.run]).toEqual(['another run', openRun()]);
});
