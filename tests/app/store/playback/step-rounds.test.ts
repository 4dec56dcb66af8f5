import { describe, expect, it } from 'vitest';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { Fact } from '../../../../src/core/simulation/facts.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, heal, isolate, restart, timeOut, write } from '../../../support/short-runs.js';

/** Steps until the cluster rests. Returns the kinds of fact in each event of each step. */
function stepToRest(page: Raftarium): readonly (readonly Fact['kind'][])[][] {
  const steps: Fact['kind'][][][] = [];
  do {
    expect(steps.length).toBeLessThan(40);
    page.stepOver(1);
    const { moment, spanLength = 1 } = page.playhead();
    steps.push(
      Array.from({ length: spanLength }, (_, i) => {
        const { world } = page.run().at(0, moment.world.events - spanLength + i + 1);
        return world.event.facts.map(({ kind }) => kind);
      }),
    );
  } while (!page.store.getState().isAtRest);
  return steps;
}

function pageWithLeader(nodes: number, seed: number): Raftarium {
  const page = createRaftarium({ seed, nodes }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  stepToRest(page);
  return page;
}

describe.each([1, 2, 3])('With seed %i,', (seed) => {
  it('the replies to an entry of an older term share one step', () => {
    const page = pageWithLeader(5, seed);
    page.dispatchAll([isolate('S1'), write(1, 'S1'), crash('S1')]);
    page.dispatchAll([heal, restart('S1'), timeOut('S1')]);
    // The last step is the one at rest.
    const steps = stepToRest(page).slice(0, -1);
    expect(steps.flat(2)).toContain('commit-withheld');
    expect(
      steps.filter((events) => events.every((kinds) => kinds.includes('append-acknowledged'))),
    ).toHaveLength(1);
  });

  it('each deletion of entries ends its step', () => {
    const page = pageWithLeader(5, seed);
    page.dispatchAll([isolate('S1', 'S2'), write(1, 'S1'), timeOut('S3')]);
    page.seekBy(200);
    page.dispatchAll([crash('S1'), crash('S2'), write(2, 'S3')]);
    stepToRest(page);
    page.dispatchAll([heal, restart('S1'), restart('S2')]);
    const deletions = stepToRest(page).flatMap((events) =>
      events.flatMap((kinds, i) => (kinds.includes('entries-deleted') ? events.length - i : [])),
    );
    expect(deletions).toEqual([1, 1]);
  });

  it('steps back from rest retrace the steps forward', () => {
    const page = pageWithLeader(4, seed);
    page.dispatch(crash('S1'));
    stepToRest(page);
    const times = [1, 2, 3].map(() => {
      const { time } = page.playhead();
      page.stepOver(1);
      return time;
    });
    const retraced = times.map(() => (page.stepOver(-1), page.playhead().time));
    expect(retraced).toEqual(times.toReversed());
  });
});
