import { ccfTraceFormat } from './parsers/ccf.js';
import { etcdRaftTraceFormat } from './parsers/etcd-raft.js';
import { etcdServerLogFormat } from './parsers/etcd-server.js';
import { eventStreamTraceFormat } from './parsers/event-stream.js';
import { hashicorpLogFormat } from './parsers/hashicorp.js';
import { raftariumTraceFormat } from './parsers/raftarium.js';
import { studentLogFormat } from './parsers/student-logs.js';
import type { TraceFormat } from './trace-format.js';

/** The formats that recorders write. One line is enough, because a program can print any amount of text around it. */
const RECORDER_FORMATS: readonly TraceFormat[] = [
  raftariumTraceFormat,
  eventStreamTraceFormat,
  etcdRaftTraceFormat,
  ccfTraceFormat,
];

/** The formats of log files. A course's log comes first, because its free text can quote the others. */
const LOG_FORMATS: readonly TraceFormat[] = [
  studentLogFormat,
  etcdServerLogFormat,
  hashicorpLogFormat,
];

/** The number of lines that are searched between two yields. */
const BATCH_LINES = 2000;

/** Returns a recorder's format or else the log format that most lines have, or undefined if no line identifies one. */
export function* detectFormat(lines: readonly string[]): Generator<void, TraceFormat | undefined> {
  const matches: TraceFormat[] = [];
  const filled = lines.filter((line) => line !== '');
  for (let from = 0; from < filled.length; from += BATCH_LINES) {
    const batch = filled.slice(from, from + BATCH_LINES);
    const recorder = RECORDER_FORMATS.find(({ matchesLine }) => batch.some(matchesLine));
    if (recorder !== undefined) return recorder;
    for (const line of batch) {
      const format = LOG_FORMATS.find(({ matchesLine }) => matchesLine(line));
      if (format !== undefined) matches.push(format);
    }
    yield;
  }
  const counts = LOG_FORMATS.map((format) => matches.filter((one) => one === format).length);
  return matches.length === 0 ? undefined : LOG_FORMATS[counts.indexOf(Math.max(...counts))];
}
