import { expect, it } from 'vitest';
import { openRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { showChallengeCardWhenSolved } from '../../../../../src/app/features/course/scenarios/show-card-when-solved.js';
import { customChallenge } from '../../../../support/custom-challenge.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

it('A challenge’s card comes to the front every time it is solved', () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const challenge = customChallenge();
  openRunDocument(raftarium, challenge);
  showChallengeCardWhenSolved(raftarium, challenge.runDescription!);
  for (let attempt = 0; attempt < 3; attempt++) {
    raftarium.toggleSheet('setup');
    raftarium.dispatch({ do: 'time-out', node: 'S2' });
    expect(raftarium.store.getState().sheet).toBe('setup');
    raftarium.seekBy(100);
    expect(raftarium.store.getState()).toMatchObject({ sheet: null, tab: 'story' });
    openRunDocument(raftarium, challenge);
  }
});
