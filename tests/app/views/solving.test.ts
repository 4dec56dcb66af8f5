import { expect, it } from 'vitest';
import { openDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { showWhenSolved } from '../../../src/app/features/scenarios/solving.js';
import { ownChallenge } from '../../support/own-challenge.js';
import { preferences } from '../../support/preferences.js';

it('A challenge’s card comes to the front every time it is solved', () => {
  const raftarium = createRaftarium({ seed: 1 }, preferences);
  const challenge = ownChallenge();
  openDocument(raftarium, challenge);
  showWhenSolved(raftarium, challenge.subject!);
  for (let attempt = 0; attempt < 3; attempt++) {
    raftarium.unfold('act');
    raftarium.dispatch({ do: 'time-out', node: 'S2' });
    expect(raftarium.store.getState().sheet).toBe('act');
    raftarium.moveBy(100);
    expect(raftarium.store.getState()).toMatchObject({ sheet: null, tab: 'subject' });
    openDocument(raftarium, challenge);
  }
});
