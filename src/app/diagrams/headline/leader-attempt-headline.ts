import { isRefusedCandidate } from '../../../core/history/outcomes/run-outcomes.js';
import type { NodeId } from '../../../core/raft/node.js';
import { findServer } from '../../../core/simulation/world.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatHeadline, joinSentences, phrase } from '../../../i18n/phrases.js';
import {
  hasElectableLog,
  findLeaderWithNewerEntries,
} from '../../../teaching/episodes/leader-plan.js';
import { findLostElection } from '../../../teaching/episodes/lost-election.js';
import { followsCorrectRules } from '../../../teaching/explain/entry-status.js';
import type { AppState } from '../../store/state/app-state.js';
import { betweenEventsHeadline, type HeadlineContent } from './episode-headline.js';
import { isMajorityOutOfReach } from '../../../core/history/majority-outlook.js';

/**
 * Describes what the "Make leader" action is waiting for, or why it failed. Returns null if the usual headline applies.
 */
export function makeLeaderStatusHeadline(state: AppState, words: Words): HeadlineContent | null {
  const { leaderAttempt, branch, moment, playing } = state;
  const { world } = moment;
  if (leaderAttempt?.branch !== branch.id || world.events < leaderAttempt.firstEvent) return null;
  const { node, resultEvent } = leaderAttempt;
  if (world.events < resultEvent) {
    const isWaiting = playing && world.events <= (branch.actions.at(-1)?.after ?? 0);
    const leader = isWaiting ? findLeaderWithNewerEntries(world, node) : null;
    return leader === null ? null : { title: words.headline.waitsForEntries(node, leader) };
  }
  return playing || world.events === resultEvent ? lossHeadline(state, node, words) : null;
}

function lossHeadline(state: AppState, candidate: NodeId, words: Words): HeadlineContent | null {
  const { moment, playing } = state;
  const { world } = moment;
  if (findServer(world, candidate)?.node.leadership !== null) return null;
  const hasMajority = !isMajorityOutOfReach(world, candidate);
  const isLogTooOld =
    hasMajority && followsCorrectRules(moment) && !hasElectableLog(world, candidate);
  const logReason = words.headline.logTooOld(candidate);
  const lost = findLostElection(moment);
  if (lost?.candidate === candidate && isRefusedCandidate(lost)) {
    const headline = betweenEventsHeadline(moment, words, state.cellsShowCommands);
    if (!isLogTooOld || lost.reason === 'log-behind') return playing ? null : headline;
    // Also say that the candidate's log is outdated, which is why another timeout would not help. The rejections may
    // not show this, because voters check the term before the log.
    return { ...headline, why: joinSentences(words.facts, [headline.why ?? '', logReason]) };
  }
  // Another election or a commit has begun a new episode, but playback paused to show the result of this attempt.
  if (playing || (hasMajority && !isLogTooOld)) return null;
  const title = phrase('not-elected', { candidate });
  return hasMajority
    ? { ...formatHeadline(words.facts, [title]), why: logReason }
    : formatHeadline(words.facts, [title, phrase('lost-no-majority', { candidate })]);
}
