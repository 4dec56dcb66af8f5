import type { NodeId } from '../../../core/raft/node.js';
import { parseJsonLine, type ParsedJsonObject } from '../parse-json-fields.js';
import { TIME_UNITS_PER_MS, parseTimestamp } from '../parse-timestamps.js';
import type { TraceRpcRequest } from '../trace.js';

/** The content of a line in an etcd server's log. */
export interface EtcdLogLine {
  readonly at: number | undefined;
  readonly text: string;
  readonly fields: ParsedJsonObject;
}

/** etcd's text formats, and that of etcd-raft's default logger. */
const LINE_PATTERNS: readonly RegExp[] = [
  /^raft(?<time>\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d(?:\.\d+)?) [A-Z]+: (?<text>.*)$/,
  /^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+) [A-Z] \| [\w/]+: (?<text>.*)$/,
  /^(?<time>\d{4}-\d\d-\d\dT\S+)\t\w+\t(?:[\w.-]+\t)?\S+\.go:\d+\t(?<text>[^\t]*)(?:\t(?<fields>\{.*\}))?$/,
];

/** Parses a line of an etcd server's JSON or text log. Returns null for other lines. */
export function parseEtcdLogLine(line: string): EtcdLogLine | null {
  const fields = parseJsonLine(line);
  if (fields !== null) {
    const { msg: text, ts, caller } = fields;
    if (typeof text !== 'string' || typeof caller !== 'string') return null;
    return { at: parseTimestamp(ts, TIME_UNITS_PER_MS.seconds), text, fields };
  }
  for (const pattern of LINE_PATTERNS) {
    const groups = pattern.exec(line)?.groups;
    if (groups === undefined) continue;
    const { time = '', text = '', fields: more = '' } = groups;
    return {
      at: parseTimestamp(time, TIME_UNITS_PER_MS.seconds),
      text,
      fields: parseJsonLine(more) ?? {},
    };
  }
  return null;
}

/** The end of a log. */
export interface LastLogPosition {
  readonly index: number;
  readonly term: number;
}

/** Builds a candidate's RequestVote. */
export const voteRequestFrom = (
  candidateId: NodeId,
  term: number,
  last: LastLogPosition,
): TraceRpcRequest => ({
  path: '/request_vote',
  body: { term, candidateId, lastLogIndex: last.index, lastLogTerm: last.term },
});

/** Builds an empty AppendEntries to represent a leader's message of which only the sender and term are known. */
export const placeholderHeartbeat = (leaderId: NodeId, term: number): TraceRpcRequest => ({
  path: '/append_entries',
  body: { term, leaderId, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 },
});
