import type { Moment } from '../../../core/history/moment.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { Words } from '../../../i18n/en/words.js';
import type { Headline } from '../../../i18n/phrases.js';
import { formatFactHeadline } from '../../ui/fact-headline.js';

export function latestLoggedFact({ feed, world }: Moment): Fact | null {
  const fact = feed.last()?.fact ?? world.event.facts[0];
  return fact?.kind === 'logged' ? fact : null;
}

/**
 * Describes the latest line of a real server's log file; null in other runs. Such a file is too incomplete for any
 * conclusion about the whole cluster.
 */
export function loggedHeadline(moment: Moment, words: Words, skippedMs?: number): Headline | null {
  const fact = latestLoggedFact(moment);
  if (fact === null) return null;
  return skippedMs === undefined
    ? formatFactHeadline(words.facts, fact, moment)
    : { title: words.headline.quiet.unlogged(words.duration(skippedMs)) };
}
