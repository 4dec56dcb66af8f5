import { describe, expect, it } from 'vitest';
import {
  explainCurrentEvent,
  explainOrStepThroughCauses,
} from '../../../src/app/features/controls/why/explain-actions.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

/** Opens the causes of the first election, in a run that continues after it. */
function explainElection(): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.seekBy(500);
  page.seekEvent(
    [...page.playhead().moment.feed].find(({ fact }) => fact.kind === 'became-leader')!.event,
  );
  explainCurrentEvent(page);
  return page;
}

describe('The causes of an event', () => {
  it.each<readonly [string, (page: Raftarium) => void]>([
    ['rewinds to the start, which is one of the causes', (page) => page.seekStart()],
    ['steps back', (page) => page.stepOver(-1)],
    ['drags the playhead back', (page) => page.seekTime(100)],
    ['jumps to the end', (page) => page.seekEnd()],
  ])('are closed when the user %s', (_, leave) => {
    const page = explainElection();
    expect(page.store.getState().causalChain).not.toBeNull();
    leave(page);
    expect(page.store.getState()).toMatchObject({ causalChain: null, tab: 'story' });
  });

  it('stay open while the user visits them', () => {
    const page = explainElection();
    const { causalChain } = page.store.getState();
    for (let i = 0; i < 3; i++) explainOrStepThroughCauses(page, -1);
    expect(page.playhead().moment.world.events).toBe(0);
    expect(page.store.getState()).toMatchObject({ causalChain, tab: 'inspect' });
  });
});
