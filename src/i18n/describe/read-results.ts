import type { ReadResult } from '../../core/history/read-results.js';
import type { RecentRead } from '../../teaching/episodes/recent-reads.js';
import { phrase, type Phrase } from '../phrases.js';
import { quotedIfChinese } from '../short-command-formats.js';
import { hasKeyIn } from '../headline-keys.js';

/** The number of results that fit below the headline's title on a phone. Story lists every result. */
const MAX_RESULTS_BELOW_TITLE = 2;

/** Says what a read returned. */
export function readResultPhrase(read: ReadResult) {
  const key = quotedIfChinese(read.key);
  return read.value === null
    ? phrase('read-returned-nothing', { key })
    : phrase('read-returned', { key, value: quotedIfChinese(read.value) });
}

/** Says what a read returned, after a sentence about a different read. */
export function otherReadPhrase(read: ReadResult) {
  const { text, values } = readResultPhrase(read);
  return text === 'read-returned'
    ? phrase('other-read-returned', values)
    : phrase('other-read-returned-nothing', values);
}

/** Says what a read returned, below a sentence about a later write. */
export function earlierReadPhrase(read: ReadResult) {
  const { text, values } = readResultPhrase(read);
  return text === 'read-returned'
    ? phrase('earlier-read-returned', values)
    : phrase('earlier-read-returned-nothing', values);
}

const isReadResult = hasKeyIn(['read-returned', 'read-returned-nothing']);

/** Says what the latest of several reads returned, for the line below `title`. Equal results are given once. */
export const latestReadPhrases = (
  reads: readonly RecentRead[],
  title: readonly Phrase[] = [],
): readonly Phrase[] =>
  reads
    .filter(
      (read, i) =>
        i === reads.findLastIndex(({ key, value }) => key === read.key && value === read.value),
    )
    .slice(-MAX_RESULTS_BELOW_TITLE)
    .map((read, i) => {
      if (read.precedesWrite) return earlierReadPhrase(read);
      return i > 0 || title.some(isReadResult) ? otherReadPhrase(read) : readResultPhrase(read);
    });
