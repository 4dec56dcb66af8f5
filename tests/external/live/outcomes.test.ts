import { describe, expect, it } from 'vitest';
import { findLeader } from '../../../src/core/simulation/world.js';
import { enHeadlines } from '../../../src/i18n/en/headlines.js';
import { outcomeHeadlinePhrases } from '../../../src/i18n/format-headlines.js';
import { findClusterResult } from '../../../src/teaching/episodes/cluster-result.js';
import { findRequestResult } from '../../../src/teaching/episodes/request-result.js';
import { arrivalsWhenAttachedLate } from '../../support/late-attach.js';
import { liveMoments, playLiveRun } from '../../support/live-runs.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';
import { ClaimChecker } from '../../truth/claim-checker.js';
import { outcomeClaims } from '../../truth/outcomes.js';
import { requestOutcomeClaims } from '../../truth/request-outcomes.js';
import { scenesOf } from '../../truth/scene.js';

/** A write, the leader's crash, its restart and another write, with 1,000 ms after each. */
function simulateCrash(): SimulatedProcesses {
  const processes = new SimulatedProcesses({ seed: 1, preset: 'figure-2' });
  processes.advanceBy(1000);
  const node = findLeader(processes.world)?.id ?? '';
  for (const command of [
    { do: 'request', to: 'leader', command: 'SET x = 1' },
    { do: 'kill', node },
    { do: 'restart', node },
    { do: 'request', to: 'leader', command: 'SET y = 2' },
  ] as const) {
    processes.apply(command);
    processes.advanceBy(1000);
  }
  return processes;
}

describe('The outcome headlines of a live cluster', () => {
  const { arrivals } = simulateCrash();

  it.each([0, 1500, 3500])(
    'are true if the page attaches after %i ms',
    { tags: 'slow' },
    (since) => {
      const moments = liveMoments(playLiveRun(arrivalsWhenAttachedLate(arrivals, since)));
      const outcomes = new Map(
        moments.map((moment) => [
          moment.world,
          findRequestResult(moment) ?? findClusterResult(moment),
        ]),
      );
      const checker = new ClaimChecker([...outcomeClaims, ...requestOutcomeClaims], enHeadlines);
      for (const scene of scenesOf(outcomes.keys(), { isObserved: true })) {
        const outcome = outcomes.get(scene.after);
        if (outcome) checker.check(outcomeHeadlinePhrases(outcome), scene, 'live');
      }
      expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
      expect([...outcomes.values()].at(-1)).toMatchObject({ kind: 'committed' });
    },
  );

  it('say that the write survived the leader’s crash', () => {
    expect(liveMoments(playLiveRun(arrivals)).map(findClusterResult)).toContainEqual(
      expect.objectContaining({ kind: 'took-over', count: 1, dropped: null }),
    );
  });

  it.each(['S1', 'S2', 'S3'])('do not call %s absent because the page cannot reach it', (node) => {
    const heard = arrivalsWhenAttachedLate(arrivals, 0, [{ node, from: 3800, until: Infinity }]);
    expect(findClusterResult(playLiveRun(heard).tip)?.absent ?? []).toEqual([]);
  });
});
