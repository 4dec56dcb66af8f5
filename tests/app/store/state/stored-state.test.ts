import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  readLastVisitRun,
  saveRunForNextVisit,
} from '../../../../src/app/store/runs/last-visit-run.js';
import { createDrafts, textDraftKey } from '../../../../src/app/store/state/drafts.js';
import { readPreferences } from '../../../../src/app/store/state/preferences.js';
import { MemoryStorage } from '../../../support/memory-storage.js';

beforeEach(() => {
  vi.stubGlobal('localStorage', new MemoryStorage());
  vi.stubGlobal('sessionStorage', new MemoryStorage());
});

afterEach(() => vi.unstubAllGlobals());

describe('A stored preference in a dark, Chinese browser', () => {
  it.each([
    ['theme', 'light', 'light'],
    ['theme', 'blue', 'dark'],
    ['language', 'en', 'en'],
    ['language', 'fr', 'zh'],
    ['text', 0.5, 0.5],
    ['text', 0.4, 1],
    ['text', 3, 3],
    ['text', 3.1, 1],
    ['text', '2', 1],
  ] as const)('of %s: %j is read as %j', (name, stored, read) => {
    vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
    vi.stubGlobal('navigator', { language: 'zh-CN' });
    localStorage.setItem('raftarium.preferences', JSON.stringify({ [name]: stored }));
    expect(readPreferences()[name]).toBe(read);
  });
});

describe('A draft', () => {
  const KEY = { ...textDraftKey('note'), outlastsTab: true } as const;

  it('of an embedded page is neither stored nor replaced by the site’s draft', () => {
    createDrafts(() => false).write(KEY, 'site');
    const embedded = createDrafts(() => true);
    expect(embedded.read(KEY)).toBeUndefined();
    embedded.write(KEY, 'embed');
    expect(embedded.read(KEY)).toBe('embed');
    expect(localStorage.getItem('raftarium.draft.note')).toBe('["site"]');
    expect(createDrafts(() => false).read(KEY)).toBe('site');
  });

  it('tells a listener of changes in this tab and in others, until it unsubscribes', () => {
    const tab = new EventTarget();
    vi.stubGlobal('addEventListener', tab.addEventListener.bind(tab));
    vi.stubGlobal('removeEventListener', tab.removeEventListener.bind(tab));
    const drafts = createDrafts(() => false);
    const changeInBothTabs = () => {
      drafts.write(KEY, 'new');
      tab.dispatchEvent(new Event('storage'));
    };
    const listener = vi.fn<() => void>();
    const unsubscribe = drafts.subscribe(listener);
    changeInBothTabs();
    unsubscribe();
    changeInBothTabs();
    expect(listener).toHaveBeenCalledTimes(2);
  });
});

it('A run is kept for the next visit only up to a million characters', () => {
  saveRunForNextVisit('x'.repeat(1_000_000));
  saveRunForNextVisit('y'.repeat(1_000_001));
  vi.stubGlobal('sessionStorage', new MemoryStorage());
  expect(readLastVisitRun()?.[0]).toBe('x');
});
