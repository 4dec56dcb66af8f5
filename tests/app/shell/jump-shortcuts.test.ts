import { expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { shortcutActionFor } from '../../../src/app/shell/shortcuts.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { factPattern, words } from '../../support/words.js';

it('jumps to elections, commits and the user’s actions with E, C and A, and backwards with Shift', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const press = (key: string, shiftKey = false) =>
    shortcutActionFor(raftarium, { key, shiftKey })?.();
  const title = () => currentHeadline(raftarium.store.getState(), words.page).title;
  raftarium.seekBy(500);
  raftarium.sendClientRequest('SET x = 5');
  raftarium.seekBy(200);

  press('E', true);
  expect(title()).toMatch(factPattern('starts-election', { term: 1 }));
  press('c');
  expect(title()).toMatch(factPattern('commits-entry', { to: 1 }));
  press('A', true);
  expect(raftarium.playhead().time).toBe(500);
  expect(title()).toMatch(factPattern('stores-command', { command: 'x = 5' }));
});
