import type { Moment } from '../../core/history/moment.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { findSettingCausingElections } from './election-cause.js';
import type { EpisodeReport } from './episode.js';

/** The comparison with pre-vote, or the scenario about random or about longer timeouts. */
export type CycleCure = 'pre-vote' | 'split-vote' | 'slow-network';

/** Returns what shows the cure for the cycle that the headline names. A cycle with a bug is cured by fixing the bug. */
export function findCycleCure(
  moment: Moment,
  { episode, outcome }: EpisodeReport,
): CycleCure | null {
  if (!followsCorrectRules(moment)) return null;
  const hasPreVote = moment.world.capabilities.includes('pre-vote');
  if (outcome?.kind === 'no-majority')
    return outcome.isCandidate && !hasPreVote ? 'pre-vote' : null;
  if (episode.phase !== 'open') return null;
  const { opening } = episode;
  if (opening.kind === 'leader-cycle') {
    const needsLongerTimeouts = hasPreVote || opening.cause?.cause === 'rare-heartbeats';
    return needsLongerTimeouts ? 'slow-network' : 'pre-vote';
  }
  if (opening.kind !== 'failing-elections') return null;
  if (opening.unanswered !== null) return hasPreVote ? null : 'pre-vote';
  const settingsCause = findSettingCausingElections(moment);
  const isTie = settingsCause === null || settingsCause.kind.endsWith('timeouts');
  return isTie ? 'split-vote' : 'slow-network';
}
