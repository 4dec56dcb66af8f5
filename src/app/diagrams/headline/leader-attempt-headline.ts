import { isRefusedCandidate } from '../../../core/history/record/run-record.js';
import type { NodeId } from '../../../core/raft/node.js';
import { findServer } from '../../../core/simulation/world.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatHeadline, phrase } from '../../../i18n/phrases.js';
import {
  hasElectableLog,
  findLeaderWithNewerEntries,
} from '../../../teaching/episodes/leader-plan.js';
import { findLostElection } from '../../../teaching/episodes/lost-election.js';
import { followsCorrectRules } from '../../../teaching/explain/entry-status.js';
import type { AppState } from '../../store/state/app-state.js';
import { isMajorityOutOfReach } from '../../../core/history/majority-outlook.js';
import { headlineForMoment, type HeadlineContent } from './headline-content.js';

/** What the "Make leader" action is waiting for, or why it failed. */
export type LeaderAttemptStatus = { readonly candidate: NodeId } & (
  | { readonly kind: 'waiting'; readonly leader: NodeId }
  | { readonly kind: 'refused' | 'refused-with-old-log' | 'old-log' | 'no-majority' }
);

/** Returns null if the usual headline applies. */
export function findLeaderAttemptStatus(state: AppState): LeaderAttemptStatus | null {
  const { leaderAttempt, branch, moment, playing } = state;
  const { world } = moment;
  if (leaderAttempt?.branch !== branch.id || world.events < leaderAttempt.firstEvent) return null;
  const { node, resultEvent } = leaderAttempt;
  if (world.events < resultEvent) {
    const isWaiting = playing && world.events <= (branch.actions.at(-1)?.after ?? 0);
    const leader = isWaiting ? findLeaderWithNewerEntries(world, node) : null;
    return leader === null ? null : { kind: 'waiting', candidate: node, leader };
  }
  return playing || world.events === resultEvent ? findLoss(state, node) : null;
}

function findLoss({ moment, playing }: AppState, candidate: NodeId): LeaderAttemptStatus | null {
  const { world } = moment;
  if (findServer(world, candidate)?.node.leadership !== null) return null;
  const hasMajority = !isMajorityOutOfReach(world, candidate);
  const isLogTooOld =
    hasMajority && followsCorrectRules(moment) && !hasElectableLog(world, candidate);
  const lost = findLostElection(moment);
  if (lost?.candidate === candidate && isRefusedCandidate(lost)) {
    // An outdated log is why another timeout would not help. The rejections may not show this, because voters check
    // the term before the log.
    if (isLogTooOld && lost.reason !== 'log-behind')
      return { kind: 'refused-with-old-log', candidate };
    return playing ? null : { kind: 'refused', candidate };
  }
  // Another election or a commit has begun a new episode, but playback paused to show the result of this attempt.
  if (playing || (hasMajority && !isLogTooOld)) return null;
  return { kind: hasMajority ? 'old-log' : 'no-majority', candidate };
}

export function leaderAttemptHeadline(
  status: LeaderAttemptStatus,
  { moment, cellsShowCommands }: AppState,
  words: Words,
): HeadlineContent {
  const { kind, candidate } = status;
  if (kind === 'waiting')
    return { title: words.headline.waitsForEntries(candidate, status.leader) };
  const [title, oldLog] = [
    phrase('not-elected', { candidate }),
    words.headline.logTooOld(candidate),
  ];
  if (kind === 'old-log') return { ...formatHeadline(words.facts, [title]), why: oldLog };
  if (kind === 'no-majority')
    return formatHeadline(words.facts, [title, phrase('lost-no-majority', { candidate })]);
  const headline = headlineForMoment(moment, words, [], cellsShowCommands);
  return kind === 'refused' ? headline : { ...headline, why: oldLog };
}
