/*
 * Recognizes an election that only begins another turn of a cycle. For example, a follower that is cut off times out for
 * the third time. That step does not say "S1 starts an election in term 4" but "S1 cannot win while it cannot reach a
 * majority", as playback does.
 */
import { missingMajorityOf } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import { repeatsElections, startsElection } from '../../core/history/news.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findServer } from '../../core/simulation/world.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import { conclusionOf } from '../episodes/episode-types.js';
import { findClosedEpisode } from '../episodes/episode.js';
import { findOpenQuestion, isCycle } from '../episodes/open-question.js';
import { isImpossibleAction } from '../explain/recent-facts.js';
import { isCausedByNonMembers } from '../explain/situations/situation-types.js';
import type { PastMoments } from '../spans/span-events.js';
import type { HeadlineSubject } from './subject.js';

/** Returns the cycle that a moment's event continues, if that event is an election timeout after two turns or more. */
export function findCycleSubject(moment: Moment): HeadlineSubject | null {
  const { world, activity } = moment;
  const start = world.event.facts.find(startsElection);
  if (start === undefined || world.event.kind === 'command' || world.weather !== null) return null;
  const question = findOpenQuestion(moment);
  if (isCycle(question)) return { kind: 'question', question };
  const { node } = start;
  if (!repeatsElections(activity.repetitions, node)) return null;
  const episode = findClosedEpisode(moment);
  if (episode.phase === 'waiting' && isCausedByNonMembers(episode.situation))
    return { kind: 'conclusion', episode };
  if (!isConnectedToMajority(world, node)) {
    const reason = missingMajorityOf(world, findServer(world, node)!.node);
    return { kind: 'outcome', outcome: { kind: 'no-majority', node, reason, isCandidate: true } };
  }
  const result = conclusionOf(episode);
  // A pre-vote that leaves no question open cannot disturb the leader.
  const isRefusedAgain =
    (result.kind === 'lost-election' && result.candidate === node) ||
    (start.kind === 'pre-vote-started' && question === null);
  return isRefusedAgain ? { kind: 'conclusion', episode } : null;
}

/** True at the first election that continues a cycle. Later ones are ordinary steps, so that the cycle is named once. */
export function namesCycle(moment: Moment, { at }: PastMoments): boolean {
  if (findCycleSubject(moment) === null) return false;
  const { node } = moment.world.event.facts.find(startsElection)!;
  // It is named again after an action or an answer to a client, so that stepping comes to rest after those too.
  const { actions, calls, elections } = moment.record;
  const action = itemsSince(actions, 0).find((one) => !isImpossibleAction(one));
  const since = Math.max(calls.ended.last()?.end.event ?? 0, (action?.event ?? 1) - 1);
  for (const { fact, event } of itemsSince(elections, since)) {
    if (event === moment.world.events) continue;
    if (findCycleSubject(at(event)) !== null) return false;
    if (fact.node === node) break;
  }
  return true;
}
