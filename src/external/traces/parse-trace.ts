/*
 * Reads the log files of a Raft implementation into a `Trace`. Each file is split by the program that wrote its lines,
 * and the format is detected from its lines. That format's parser feeds a `TraceBuilder`, which produces steps
 * with each server's known state. The steps of all files are then merged on one clock, unrecorded crashes are inferred,
 * and the result is split into clusters. The trace also lists the fields that were recorded, so that the judge knows
 * what it can check.
 */
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import { ccfTraceFormat } from './parsers/ccf.js';
import { splitIntoOrderedStreams } from './align-clocks.js';
import { splitIntoClusters, toSingleCluster } from './split-clusters.js';
import { studentLogFormat } from './parsers/student-logs.js';
import { withInferredCrashes } from './infer-crashes.js';
import { etcdServerLogFormat } from './parsers/etcd-server.js';
import { etcdRaftTraceFormat } from './parsers/etcd-raft.js';
import { eventStreamTraceFormat } from './parsers/event-stream.js';
import { hashicorpLogFormat } from './parsers/hashicorp.js';
import { hasMisindexedLogs, withoutLogs } from './drop-misindexed-logs.js';
import { mergeTraceFiles } from './merge-files.js';
import { TraceBuilder } from './trace-builder.js';
import { raftariumTraceFormat } from './parsers/raftarium.js';
import { renameServersInStep, resolveRenameChains } from './rename-servers.js';
import { splitOutputByProgram } from './split-output-by-program.js';
import type { TraceParseOptions, TraceFormat } from './trace-format.js';
import {
  prevLogIndexIfPastLogEnd,
  isZeroValueReply,
  type TraceFieldName,
  type TraceFormatName,
  type TraceStep,
  type Trace,
} from './trace.js';

/** The supported formats, the most reliably recognized first. */
const FORMATS: readonly TraceFormat[] = [
  raftariumTraceFormat,
  eventStreamTraceFormat,
  etcdRaftTraceFormat,
  etcdServerLogFormat,
  ccfTraceFormat,
  hashicorpLogFormat,
  studentLogFormat,
];

/** A file opened by the user. */
export interface TraceInputFile {
  readonly name: string;
  readonly text: string;
}

/** The reason why a file cannot be used. */
export interface UnreadableTraceFile {
  readonly file: string;
  readonly why: 'empty' | 'unknown' | 'damaged' | 'unanswered';
}

/** The content of the files, or the reason why there is none. */
export type ParseTraceResult =
  | { readonly ok: true; readonly trace: Trace }
  | { readonly ok: false; readonly problem: UnreadableTraceFile };

/** Number of non-empty lines that are searched at a time to recognize the format. */
const DETECTION_LINES = 2000;

/** Reads the files of one run: a single file, or one for each machine. */
export function parseTrace(
  files: readonly TraceInputFile[],
  options: TraceParseOptions = {},
): ParseTraceResult {
  return runGeneratorToEnd(parseTraceWithProgress(files, options));
}

/** Like `parseTrace`, but yields the progress from 0 to 1 after each line. */
export function* parseTraceWithProgress(
  files: readonly TraceInputFile[],
  options: TraceParseOptions = {},
): Generator<number, ParseTraceResult> {
  const recordedFields = new Set<TraceFieldName>();
  const builders: TraceBuilder[] = [];
  const sources = new Set<TraceFormatName>();
  for (const [i, { name, text }] of files.entries()) {
    const fileBuilders: TraceBuilder[] = [];
    const outputs = splitOutputByProgram(text);
    for (const [j, { lines, places, originals = lines }] of outputs.entries()) {
      let format: TraceFormat | undefined;
      for (const batch of detectionBatches(lines)) {
        format = detectFormat(batch);
        if (format !== undefined) break;
        yield (i + j / outputs.length) / files.length;
      }
      if (format === undefined) continue;
      const place = (line: number) => ({ file: i + 1, ...(places?.[line - 1] ?? { line }) });
      const id = builders.length + fileBuilders.length + 1;
      const builder = new TraceBuilder(id, place, recordedFields);
      let done = 0;
      for (const _ of format.read(lines, builder, options, originals)) {
        yield (i + (j + done++ / lines.length) / outputs.length) / files.length;
      }
      sources.add(format.name);
      fileBuilders.push(builder);
    }
    const why = findProblem(text, fileBuilders);
    if (why !== null) return { ok: false, problem: { file: name, why } };
    builders.push(...fileBuilders);
  }
  const steps = withInferredCrashes(
    mergeTraceFiles(withUnifiedNames(builders).flatMap(splitIntoOrderedStreams)),
  );
  if (hasOnlyBlankReplies(steps))
    return { ok: false, problem: { file: files[0]?.name ?? '', why: 'unanswered' } };
  const dropsLogs = hasMisindexedLogs(steps);
  if (dropsLogs) {
    recordedFields.delete('log');
    recordedFields.add('snapshot');
  }
  const keptSteps = dropsLogs ? withoutLogs(steps) : steps;
  const skipped = builders.flatMap((builder) => builder.skipped);
  return {
    ok: true,
    trace: {
      sources: [...sources],
      recordings: options.noSplit
        ? [toSingleCluster(keptSteps)]
        : splitIntoClusters(keptSteps, new Set(skipped.map(({ node }) => node))),
      lines: builders.reduce((sum, { lines }) => sum + lines, 0),
      recordedFields,
      unread: builders.flatMap(({ unread }) => unread),
      skipped: skipped.map(({ place }) => place),
    },
  };
}

function findProblem(
  text: string,
  fileBuilders: readonly TraceBuilder[],
): UnreadableTraceFile['why'] | null {
  if (fileBuilders.length === 0) return text.trim() === '' ? 'empty' : 'unknown';
  return fileBuilders.every(({ steps }) => steps.length === 0) ? 'damaged' : null;
}

/** The steps of each builder. Server names learned from one file apply to all. */
function withUnifiedNames(builders: readonly TraceBuilder[]): readonly (readonly TraceStep[])[] {
  const names = resolveRenameChains(new Map(builders.flatMap((builder) => [...builder.names])));
  if (names.size === 0) return builders.map(({ steps }) => steps);
  return builders.map(({ steps }) => steps.map((step) => renameServersInStep(step, names)));
}

/** The minimum number of replies needed to conclude that a trace records only blank replies. */
const MIN_BLANK_REPLIES = 10;

/**
 * True if all recorded replies are blank. This happens if a program records each reply before handling the request, and
 * would make every server look wrong.
 *
 * Returns false if all terms are 0. Replies to requests beyond the end of the log are ignored, because a blank reply
 * there suggests a panic.
 */
function hasOnlyBlankReplies(steps: readonly TraceStep[]): boolean {
  const replies = steps.flatMap((step) =>
    step.event === 'request' && prevLogIndexIfPastLogEnd(step) === null ? (step.reply ?? []) : [],
  );
  const hasTerms = steps.some(({ state }) => (state.currentTerm ?? 0) > 0);
  return hasTerms && replies.length >= MIN_BLANK_REPLIES && replies.every(isZeroValueReply);
}

const DETECTION_CHARS = 1_000_000;

/** Recognizes traces by their first lines. */
export const looksLikeTrace = (text: string): boolean =>
  splitOutputByProgram(text.slice(0, DETECTION_CHARS)).some(({ lines }) => {
    const [head = []] = detectionBatches(lines);
    return detectFormat(head) !== undefined;
  });

const detectFormat = (lines: readonly string[]): TraceFormat | undefined =>
  FORMATS.find(({ matchesLine }) => lines.some(matchesLine));

/** Yields the non-empty lines in batches. A server's log can have any number of lines before its first election. */
function* detectionBatches(lines: readonly string[]): Generator<readonly string[], void> {
  let batch: string[] = [];
  for (const line of lines) {
    if (line !== '') batch.push(line);
    if (batch.length < DETECTION_LINES) continue;
    yield batch;
    batch = [];
  }
  yield batch;
}
