import type { Log } from '../../../core/raft/log.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { Words } from '../../../i18n/en/words.js';
import { roleNameOf } from '../../ui/formatting.js';
import type { IndexRange } from './log-columns.js';

/** A label names at most this many terms. It names the newest, because logs are compared from their ends. */
const MAX_SPOKEN_TERMS = 4;

/** Consecutive entries from one term. */
interface TermRange extends IndexRange {
  readonly term: number;
}

/** The accessible name of a server's row: its role, the number of its entries, and their terms. */
export function logRowLabel(server: RaftServer, isCutOff: boolean, words: Words): string {
  return logInWords(server.id, server.node.log, words, roleNameOf(server, words), isCutOff);
}

/** Describes a log by the number of its entries and their terms, after the name of its server. */
export function logInWords(
  name: string,
  log: Log,
  words: Words,
  role = '',
  isCutOff = false,
): string {
  // A recorded run can contain entries whose term is unknown. That term is negative.
  const terms = newestTermRanges(log).map(({ from, to, term }) =>
    words.log.termOfEntries(from, to, term < 0 ? null : term),
  );
  return words.log.row(name, role, log.length - log.start, terms, isCutOff);
}

function newestTermRanges(log: Log): readonly TermRange[] {
  const ranges: TermRange[] = [];
  for (let to = log.length; log.has(to) && ranges.length < MAX_SPOKEN_TERMS;) {
    const { term } = log.at(to);
    let from = to;
    while (log.has(from - 1) && log.at(from - 1).term === term) from--;
    ranges.unshift({ from, to, term });
    to = from - 1;
  }
  return ranges;
}
