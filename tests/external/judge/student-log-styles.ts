import { termAt, type Log } from '../../../src/core/raft/node.js';
import { parseTraceTexts } from '../../support/traces.js';

/** The fields with which a program records its log. */
type Style = (log: Log) => object;

const figure13 = (log: Log) => ({
  lastIncludedIndex: log.start,
  last_included_term: termAt(log, log.start),
});
const withDummy = (log: Log) => [{ term: termAt(log, log.start), command: null }, ...log];

/** Common ways in which students keep a log that starts after a snapshot. */
export const STUDENT_LOG_STYLES: Readonly<Record<string, Style>> = {
  'the names of Figure 13': (log) => ({ ...figure13(log), log: [...log] }),
  'a dummy entry for the snapshot': (log) => ({ ...figure13(log), log: withDummy(log) }),
  'no term for the snapshot': (log) => ({ lastIncludedIndex: log.start || -1, log: [...log] }),
  'an index in each entry': (log) => ({
    log: withDummy(log).map((entry, i) => ({ ...entry, Index: log.start + i })),
  }),
  'only its first index': (log) => ({ from: log.start + 1, log: [...log] }),
};

/** A trace as such a program would have written it: the whole state in each line, and no line for a snapshot. */
export function rewriteInStyle(text: string, style: Style): string {
  const lines = text.split('\n');
  return parseTraceTexts(text)
    .recordings.flatMap(({ steps }) => steps)
    .filter(({ event }) => event !== 'snapshot')
    .map(({ place, state: { log, ...state } }) => {
      const line = JSON.parse(lines[place.line - 1]!) as object;
      return JSON.stringify({ ...line, state: { ...state, voters: undefined, ...style(log!) } });
    })
    .join('\n');
}
