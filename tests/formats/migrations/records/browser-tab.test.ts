import { expect, it } from 'vitest';
import { upgradeBrowserTab } from '../../../../src/formats/migrations/records/browser-tab.js';

it.each([
  ['log', 'story'],
  ['subject', 'story'],
  ['tool', 'story'],
  ['events', 'story'],
  ['state', 'inspect'],
  ['causes', 'inspect'],
  ['votes', 'votes'],
  ['code', 'rules'],
])('returns from a detour that left the panel’s tab %s to the tab %s', (stored, tab) => {
  const [, , , , modes] = upgradeBrowserTab([false, '{}', '', null, { events: 3, tab: stored }]);
  expect(modes).toEqual([{ mode: 'detour', events: 3, tab }]);
});

it.each([
  ['leader', 'https://raftarium.example/lesson/30-minutes/', false],
  ['leader', 'file:///raftarium.html#lesson=30-minutes', false],
  ['leader', 'https://raftarium.example/lesson/leader/', true],
  ['30-minutes', 'https://raftarium.example/lesson/30-minutes/', true],
])('the lesson %s keeps the address %s: %s', (lesson, address, isKept) => {
  const [, , url] = upgradeBrowserTab([false, JSON.stringify({ lesson }, null, 2), address]);
  expect(url).toBe(isKept ? address : '');
});
