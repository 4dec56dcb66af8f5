import { describe, expect, it } from 'vitest';
import { electionCauseClaims } from '../../truth/election-causes.js';
import { reasonPhrase } from '../../../src/i18n/describe/reasons.js';
import { subjectTitle } from '../../../src/i18n/describe/subject-titles.js';
import { chooseReason } from '../../../src/teaching/headline/choose-reason.js';
import type { Moment } from '../../../src/core/history/moment.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { enHeadlines } from '../../../src/i18n/en/headlines.js';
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

const outcomeAt = (moment: Moment) => findRequestResult(moment) ?? findClusterResult(moment);

describe('The outcome headlines of a live cluster', () => {
  const { arrivals } = simulateCrash();

  it.each([0, 1500, 3500])(
    'are true if the page attaches after %i ms',
    { tags: 'slow' },
    (since) => {
      const moments = liveMoments(playLiveRun(arrivalsWhenAttachedLate(arrivals, since)));
      const momentOf = new Map(moments.map((moment) => [moment.world, moment]));
      const claims = [...outcomeClaims, ...requestOutcomeClaims, ...electionCauseClaims];
      const checker = new ClaimChecker(claims, enHeadlines);
      for (const scene of scenesOf(momentOf.keys(), { isObserved: true })) {
        const moment = momentOf.get(scene.after)!;
        const outcome = outcomeAt(moment);
        if (outcome === null) continue;
        const subject = { kind: 'conclusion', episode: { phase: 'decided', outcome } } as const;
        const reason = chooseReason(subject, moment);
        checker.check(subjectTitle(subject), scene, 'live');
        if (reason !== null) checker.check([reasonPhrase(reason)], scene, 'live');
      }
      expect(checker.results.filter(({ failures }) => failures > 0)).toEqual([]);
      expect(checker.unmatched).toEqual([]);
      expect(outcomeAt(moments.at(-1)!)).toMatchObject({ kind: 'committed-write' });
    },
  );

  it('say that the write survived the leader’s crash', () => {
    expect(liveMoments(playLiveRun(arrivals)).map(findClusterResult)).toContainEqual(
      expect.objectContaining({ kind: 'took-over', count: 1, dropped: [] }),
    );
  });

  it.each(['S1', 'S2', 'S3'])('do not call %s absent because the page cannot reach it', (node) => {
    const heard = arrivalsWhenAttachedLate(arrivals, 0, [{ node, from: 3800, until: Infinity }]);
    expect(findClusterResult(playLiveRun(heard).tip)?.absent ?? []).toEqual([]);
  });
});
