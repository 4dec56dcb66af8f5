/*
 * Reads the log files of a Raft implementation into a `Trace`. Each file is split by the program that wrote its lines,
 * and the format is detected from its lines. That format's parser feeds a `TraceBuilder`, which produces steps
 * with each server's known state. The steps of all files are then merged on one clock, unrecorded crashes are inferred,
 * and the result is split into clusters. The trace also lists the fields that were recorded, so that the judge knows
 * what it can check.
 */
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import { detectFormat } from './detect-format.js';
import { isAboutRaft } from './log-line-topics.js';
import { splitIntoOrderedStreams } from './align-clocks.js';
import { splitIntoClusters, toSingleCluster } from './split-clusters.js';
import { withInferredCrashes } from './infer-crashes.js';
import { hasMisindexedLogs, withoutLogs } from './drop-misindexed-logs.js';
import { mergeTraceFiles } from './merge-files.js';
import { TraceBuilder } from './trace-builder.js';
import { renameServersInStep, resolveRenameChains, type ServerRenames } from './rename-servers.js';
import { splitOutputByProgram, type ProgramOutput } from './split-output-by-program.js';
import type { TraceFormat, TraceParseOptions } from './trace-format.js';
import {
  prevLogIndexIfPastLogEnd,
  isZeroValueReply,
  type TraceFieldName,
  type TraceFormatName,
  type TraceStep,
  type Trace,
  type UnusedLine,
} from './trace.js';

/** A file opened by the user. */
export interface TraceInputFile {
  readonly name: string;
  readonly text: string;
}

/** The reason why a file cannot be used. */
export interface UnreadableTraceFile {
  readonly file: string;
  readonly why: 'empty' | 'unknown' | 'unidentified' | 'damaged' | 'unanswered';
}

/** The content of the files, or the reason why there is none. */
export type ParseTraceResult =
  | { readonly ok: true; readonly trace: Trace }
  | { readonly ok: false; readonly problem: UnreadableTraceFile };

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
  const unused: UnusedLine[][] = [];
  const outputsByFile = files.map(({ text }) => splitOutputByProgram(text));
  const statedNames = new Map<TraceFormat, ServerRenames>();
  for (const [i, { name, text }] of files.entries()) {
    const fileBuilders: TraceBuilder[] = [];
    const outputs = outputsByFile[i]!;
    const readOutputs: ProgramOutput[] = [];
    for (const [j, output] of outputs.entries()) {
      const { lines, places, originals = lines } = output;
      const detection = detectFormat(lines, originals);
      let detected = detection.next();
      for (; detected.done !== true; detected = detection.next())
        yield (i + j / outputs.length) / files.length;
      const format = detected.value;
      if (format === undefined) continue;
      readOutputs.push(output);
      const place = (line: number) => ({ file: i + 1, ...(places?.[line - 1] ?? { line }) });
      const id = builders.length + fileBuilders.length + 1;
      const builder = new TraceBuilder(id, place, recordedFields);
      const names = statedNames.get(format) ?? findStatedNames(format, outputsByFile.flat());
      statedNames.set(format, names);
      for (const [from, to] of names) builder.names.set(from, to);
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
    const outside = linesOutside(readOutputs).map((line) => ({ file: i + 1, line }));
    unused.push(
      [...fileBuilders.flatMap((builder) => builder.unused), ...outside].toSorted(
        (a, b) => a.line - b.line,
      ),
    );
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
      unused: unused.flat(),
      skipped: skipped.map(({ place }) => place),
    },
  };
}

const findStatedNames = (
  { findNames }: TraceFormat,
  outputs: readonly ProgramOutput[],
): ServerRenames => new Map(findNames && outputs.flatMap(({ lines }) => lines.flatMap(findNames)));

/** The lines about Raft that belong to none of these outputs, because they lack the prefix or come from another program. */
function linesOutside(outputs: readonly ProgramOutput[]): readonly number[] {
  const originals = outputs[0]?.originals ?? [];
  if (originals.length === 0) return [];
  const inside = new Set(
    outputs.flatMap(({ lines, places }) =>
      lines.flatMap((line, i) => (line === '' ? [] : (places?.[i]?.line ?? i + 1))),
    ),
  );
  return originals.flatMap((line, i) => (!inside.has(i + 1) && isAboutRaft(line) ? i + 1 : []));
}

/** Words that any implementation of Raft may print. */
const ROLE_CHANGE = /\b(?:became|entering) (?:follower|candidate|leader)\b|timeout reached/i;

function findProblem(
  text: string,
  fileBuilders: readonly TraceBuilder[],
): UnreadableTraceFile['why'] | null {
  if (text.trim() === '') return 'empty';
  if (fileBuilders.length === 0) return ROLE_CHANGE.test(text) ? 'unidentified' : 'unknown';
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
  splitOutputByProgram(text.slice(0, DETECTION_CHARS)).some(
    ({ lines, originals }) => runGeneratorToEnd(detectFormat(lines, originals)) !== undefined,
  );
