import type { Moment } from '../../../core/history/moment.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatFactHeadline } from '../../../i18n/format-headlines.js';
import type { Headline } from '../../../i18n/phrases.js';

/**
 * Describes the latest line of a real server's log file; null in other runs. Such a file is too incomplete for any
 * conclusion about the whole cluster.
 */
export function loggedHeadline(
  { feed, world }: Moment,
  words: Words,
  skippedMs?: number,
): Headline | null {
  const fact = feed.last()?.fact ?? world.event.facts[0];
  if (fact?.kind !== 'logged') return null;
  return skippedMs === undefined
    ? formatFactHeadline(words.facts, fact)
    : { title: words.headline.quiet.unlogged(words.duration(skippedMs)) };
}
