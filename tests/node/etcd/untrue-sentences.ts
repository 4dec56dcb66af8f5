import type { World } from '../../../src/core/simulation/world.js';
import type { Claim } from '../../truth/claims.js';
import { ClaimChecker } from '../../truth/claim-checker.js';
import { scenesOf } from '../../truth/scene.js';
import { TEXT_SOURCES } from '../../truth/text-sources.js';
import { realClusterClaims, withHeartbeatCheck } from './real-cluster-claims.js';
import type { LiveEtcdCluster } from './live-etcd-cluster.js';

/** One claim for each sentence, which holds if one of those given does. */
function mergeClaims(...lists: readonly (readonly Claim[])[]): readonly Claim[] {
  const claims = new Map<string, Claim>();
  for (const claim of lists.flat()) {
    const earlier = claims.get(claim.sentence);
    const holds: Claim['holds'] = (...said) =>
      earlier?.holds?.(...said) === true || claim.holds?.(...said) === true;
    claims.set(claim.sentence, { ...claim, holds });
  }
  return [...claims.values()];
}

/** Checks the sentences that the page shows for a live etcd cluster. */
export function findUntrueSentences({ run, heartbeats, stalls }: LiveEtcdCluster): SentenceReport {
  const worlds = Array.from({ length: run.tip.world.events + 1 }, (_, i) => run.at(0, i).world);
  return findUntrueSentencesIn(worlds, { heartbeats, stalls });
}

interface SentenceReport {
  readonly said: number;
  readonly untrue: readonly string[];
}

export function findUntrueSentencesIn(
  worlds: readonly World[],
  { heartbeats, stalls }: Pick<LiveEtcdCluster, 'heartbeats' | 'stalls'>,
): SentenceReport {
  const others = realClusterClaims(worlds, stalls);
  const judges = TEXT_SOURCES.map(
    ({ claims, sharedClaims = [], texts }) =>
      new ClaimChecker(
        withHeartbeatCheck(mergeClaims(claims, sharedClaims, others), heartbeats),
        texts,
      ),
  );
  const errors = new Map<string, number>();
  for (const scene of scenesOf(worlds, { isObserved: true })) {
    const { events } = scene.after;
    for (const [i, { textsOf }] of TEXT_SOURCES.entries()) {
      try {
        for (const text of textsOf(scene))
          judges[i]?.check(text, scene, `${Math.floor(events / 500)}`);
      } catch (error) {
        errors.set(String((error as Error).stack), events);
      }
    }
  }
  const findings = judges.flatMap((judge) => judge.results);
  return {
    said: findings.reduce((sum, { occurrences }) => sum + occurrences, 0),
    untrue: [
      ...Array.from(errors, ([error, event]) => `event ${event}: ${error}`),
      ...judges.flatMap(({ unmatched }) => unmatched.map((sentence) => `not checked: ${sentence}`)),
      ...findings.flatMap(({ failures, occurrences, sentence, examples }) =>
        examples.map(
          ({ event, text }) => `${failures} of ${occurrences} ${sentence}, event ${event}: ${text}`,
        ),
      ),
    ],
  };
}
