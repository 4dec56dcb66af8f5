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

/**
 * Returns a recorder's format or else the log format that most lines have, or undefined if no line identifies one. Lines
 * with only a format's wording decide only if no layout does.
 */
export function* detectFormat(
  lines: readonly string[],
  originals: readonly string[] = lines,
): Generator<void, TraceFormat | undefined> {
  const scores = LOG_FORMATS.map((format) => ({ format, layouts: 0, lines: 0 }));
  const filled = [...lines.keys()].filter((i) => lines[i] !== '');
  for (let from = 0; from < filled.length; from += BATCH_LINES) {
    const batch = filled.slice(from, from + BATCH_LINES);
    const recorder = RECORDER_FORMATS.find(({ matchesLine }) =>
      batch.some((i) => matchesLine(lines[i]!)),
    );
    if (recorder !== undefined) return recorder;
    for (const i of batch) {
      const line = lines[i]!;
      const score = scores.find(({ format }) => format.matchesLine(line, originals[i]));
      if (score === undefined) continue;
      score.lines++;
      if (score.format.layout?.test(line) ?? true) score.layouts++;
    }
    yield;
  }
  const ranked = scores.toSorted((a, b) => b.layouts - a.layouts || b.lines - a.lines);
  return ranked.find(({ lines }) => lines > 0)?.format;
}
