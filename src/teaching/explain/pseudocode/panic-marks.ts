import type { PanicCause } from '../../../core/server/panic-cause.js';
import {
  lineExecutionForFacts,
  type LineExecution,
  type PseudocodeLine,
} from './pseudocode-line.js';

/** Marks the line at which a server crashed, and the lines of that step which it did not run as written. */
export function lineExecutionForPanic(
  line: PseudocodeLine,
  cause: PanicCause,
): LineExecution | null {
  if (line.panicsDuring?.includes(cause.during))
    return { asWritten: false, panics: true, values: failedRead(cause) };
  const mark = cause.during === 'apply' ? lineExecutionForFacts(line, cause.departures) : null;
  return mark?.asWritten === false ? mark : null;
}

function failedRead(cause: PanicCause): string {
  if (cause.during === 'read-request') return `new[${cause.index}]`;
  const isPastEnd = 'lastLogIndex' in cause && cause.index > cause.lastLogIndex;
  return `log[${cause.index}]${isPastEnd ? `, lastLogIndex = ${cause.lastLogIndex}` : ''}`;
}
