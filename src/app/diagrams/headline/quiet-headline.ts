import type { Words } from '../../../i18n/en/words.js';
import type { QuietSummary } from '../../../teaching/spans/quiet-summary.js';
import type { HeadlineContent } from './headline-content.js';

/** Says how much of a quiet stretch a step has skipped, and what repeated itself there. */
export function skippedHeadline(
  { ms, leaders, elections, candidates, preCandidates }: QuietSummary,
  { headline: { quiet }, facts, duration }: Words,
): HeadlineContent {
  const { list } = facts.grammar;
  const title = quiet.skipped(duration(ms));
  if (elections > 0) return { title, why: quiet.elections(list(candidates), elections) };
  if (preCandidates.length > 0) return { title, why: quiet.preVotes(list(preCandidates)) };
  return { title, why: leaders.length > 0 ? quiet.heartbeats(list(leaders)) : '' };
}
