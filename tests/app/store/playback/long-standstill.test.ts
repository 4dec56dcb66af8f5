import { describe, expect, it, vi } from 'vitest';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { listNextEventChoices } from '../../../../src/core/simulation/next-event-choices.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { worldOf } from '../../../support/kinds-of-run.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { scenarioAt } from '../../../support/opened-scenario.js';

/** Delivers the next message, or makes the leader send its heartbeats if there is none. */
function click(page: Raftarium): void {
  const [message] = listNextEventChoices(worldOf(page)).messages;
  if (message) page.dispatch({ do: 'deliver', exchange: message.id });
  else page.dispatch({ do: 'beat', node: findLeader(worldOf(page))!.id });
}

/** Returns a run of S1's election and heartbeats, in which the clock has never moved. */
function runByHand(heartbeats: number): Raftarium {
  const page = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  page.dispatch({ do: 'time-out', node: 'S1' });
  // A heartbeat is five events, with its two requests and their replies.
  for (let i = 0; i < 8 + 5 * heartbeats; i++) click(page);
  return page;
}

function countReplayedEvents(page: Raftarium, move: (page: Raftarium) => void): number {
  const peek = vi.spyOn(page.run(), 'peek');
  move(page);
  return peek.mock.calls.length;
}

describe('While the clock stands still', () => {
  it.each<[string, (page: Raftarium) => void]>([
    ['a step back', (page) => page.stepOver(-1)],
    ['a jump to an event', (page) => page.seekEvent(worldOf(page).events - 2)],
  ])('%s replays no more events in a long run than in a short one', { tags: 'slow' }, (_, move) => {
    const inShortRun = countReplayedEvents(runByHand(10), move);
    expect(countReplayedEvents(runByHand(30), move)).toBe(inShortRun);
  });

  it.each([1 / 50, 1])('a click replays nothing, at a speed of %d', (speed) => {
    const page = runByHand(1);
    page.setSpeed(speed);
    expect(countReplayedEvents(page, click)).toBe(0);
  });

  it('a jump strikes out a deleted entry for as long as the clicks did', { tags: 'slow' }, () => {
    // S1 has just deleted an entry.
    const page = scenarioAt('conflicting-tail', 157);
    const isStruckOut = () => page.store.getState().struckOutEntries.length > 0;
    const afterClicks = new Map<number, boolean>();
    for (let i = 0; i < 30; i++) {
      click(page);
      afterClicks.set(worldOf(page).events, isStruckOut());
    }
    expect(new Set(afterClicks.values())).toEqual(new Set([true, false]));
    for (const [event, wasStruckOut] of afterClicks) {
      page.seekEvent(event);
      expect(isStruckOut(), `at event ${event}`).toBe(wasStruckOut);
    }
  });
});
