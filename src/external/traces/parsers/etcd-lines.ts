import type { NodeId } from '../../../core/raft/node.js';
import { fieldsIn, type Fields } from '../fields.js';
import { PER_MS, stampIn } from '../times.js';
import type { RecordedRequest } from '../trace.js';

/** The content of a line in an etcd server's log. */
export interface Logged {
  readonly at: number | undefined;
  readonly text: string;
  readonly fields: Fields;
}

/** etcd's text formats, and that of etcd-raft's default logger. */
const FORMS: readonly RegExp[] = [
  /^raft(?<time>\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(?:\.\d+)?) [A-Z]+: (?<text>.*)$/,
  /^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+) [A-Z] \| [\w/]+: (?<text>.*)$/,
  /^(?<time>\d{4}-\d\d-\d\dT\S+)\t\w+\t(?:[\w.-]+\t)?\S+\.go:\d+\t(?<text>[^\t]*)(?:\t(?<fields>\{.*\}))?$/,
];

/** Null if the line is not from an etcd server. */
export function loggedIn(line: string): Logged | null {
  const fields = fieldsIn(line);
  if (fields !== null) {
    const { msg: text, ts, caller } = fields;
    if (typeof text !== 'string' || typeof caller !== 'string') return null;
    return { at: stampIn(ts, PER_MS.seconds), text, fields };
  }
  for (const form of FORMS) {
    const groups = form.exec(line)?.groups;
    if (groups === undefined) continue;
    const { time = '', text = '', fields: more = '' } = groups;
    return { at: stampIn(time, PER_MS.seconds), text, fields: fieldsIn(more) ?? {} };
  }
  return null;
}

/** The end of a log. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/** A candidate's request. */
export const requestFor = (candidateId: NodeId, term: number, last: Position): RecordedRequest => ({
  path: '/request_vote',
  body: { term, candidateId, lastLogIndex: last.index, lastLogTerm: last.term },
});

/** A leader's message of which only sender and term are known. */
export const heartbeat = (leaderId: NodeId, term: number): RecordedRequest => ({
  path: '/append_entries',
  body: { term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 },
});
