import type { Words } from '../../../i18n/en/words.js';
import { joinSentences } from '../../../i18n/phrases.js';
import type { QuietSummary } from '../../../teaching/spans/quiet-summary.js';
import type { HeadlineContent } from './episode-headline.js';

/** Says how much of a quiet stretch a step has skipped, and what repeated itself there. */
export function skippedHeadline(
  { ms, leaders, elections, candidates, preCandidates }: QuietSummary,
  { headline: { quiet }, facts, duration }: Words,
): HeadlineContent {
  const { list } = facts.grammar;
  const sentences = [
    leaders.length > 0 ? quiet.heartbeats(list(leaders)) : [],
    elections > 0 ? quiet.elections(list(candidates), elections) : [],
    preCandidates.length > 0 ? quiet.preVotes(list(preCandidates)) : [],
  ];
  return { title: quiet.skipped(duration(ms)), why: joinSentences(facts, sentences.flat()) };
}
