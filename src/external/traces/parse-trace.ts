/*
 * Reads the log files of a Raft implementation into a `Trace`. Each file is split by the program that wrote its lines,
 * and the format is detected from its lines. That format's parser feeds a `TraceBuilder`, which produces steps
 * with each server's known state. The steps are sorted by the cluster that they name. Those of all files are then merged
 * on one clock, unrecorded crashes are inferred, and the result is split where a further cluster begins. The trace also
 * lists the fields that were recorded, so that the judge knows what it can check.
 */
import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import { combineOutputs } from './combine-outputs.js';
import { detectFormat } from './detect-format.js';
import { isAboutRaft, mayShowLeader } from './log-line-topics.js';
import { TraceBuilder } from './trace-builder.js';
import { renameServersInStep, resolveRenameChains, type ServerRenames } from './rename-servers.js';
import { splitOutputByProgram, type ProgramOutput } from './split-output-by-program.js';
import type { TraceFormat, TraceParseOptions } from './trace-format.js';
import {
  namesInSteps,
  type ParsedOutput,
  prevLogIndexIfPastLogEnd,
  TRACE_EVENT_NAMES,
  type TraceFileLocation,
  type UnreadLine,
  isZeroValueReply,
  type TraceFieldName,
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
  readonly why: 'empty' | 'unknown' | 'unidentified' | 'damaged' | 'unanswered' | 'crowded';
}

/** The limit for the servers that a recording names, because memory grows with the square of their number. */
const MAX_RECORDED_SERVERS = 300;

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
  const fieldsByFormat = new Map<TraceFormat, Set<TraceFieldName>>();
  const builders = new Map<TraceBuilder, OutputOrigin>();
  const unread: (readonly UnreadLine[])[] = [];
  const unused: (readonly UnusedLine[])[] = [];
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
      const recordedFields = fieldsByFormat.get(format) ?? new Set();
      fieldsByFormat.set(format, recordedFields);
      const builder = new TraceBuilder(builders.size + 1, place, recordedFields);
      const names = statedNames.get(format) ?? findStatedNames(format, outputsByFile.flat());
      statedNames.set(format, names);
      for (const [from, to] of names) builder.names.set(from, to);
      let done = 0;
      for (const _ of format.read(lines, builder, options, originals)) {
        yield (i + (j + done++ / lines.length) / outputs.length) / files.length;
      }
      builders.set(builder, { source: format.name, folder: name.split(/[/\\]/).slice(0, -1) });
      fileBuilders.push(builder);
    }
    const why = findProblem(text, fileBuilders);
    if (why !== null) return { ok: false, problem: { file: name, why } };
    const outside = linesOutside(readOutputs, i + 1);
    unread.push(inLineOrder([...fileBuilders.flatMap((one) => one.unread), ...outside.unread]));
    unused.push(inLineOrder([...fileBuilders.flatMap((one) => one.unused), ...outside.unused]));
  }
  const outputs = withUnifiedNames(builders);
  const steps = outputs.flatMap((output) => output.steps);
  const refuse = (why: UnreadableTraceFile['why']): ParseTraceResult => ({
    ok: false,
    problem: { file: files[0]?.name ?? '', why },
  });
  if (namesInSteps(steps).size > MAX_RECORDED_SERVERS) return refuse('crowded');
  if (hasOnlyBlankReplies(steps)) return refuse('unanswered');
  const all = [...builders.keys()];
  const afterStop = all.flatMap((builder) => builder.skipped);
  const { recordings, question, skipped } = combineOutputs(outputs, afterStop, options.split);
  return {
    ok: true,
    trace: {
      sources: [...new Set(outputs.map(({ source }) => source))],
      recordings,
      question,
      lines: all.reduce((sum, { lines }) => sum + lines, 0),
      recordedFields: new Set(recordings.flatMap(({ recordedFields }) => [...recordedFields])),
      unread: unread.flat(),
      unused: unused.flat(),
      skipped,
    },
  };
}

const inLineOrder = <Line extends TraceFileLocation>(lines: readonly Line[]): readonly Line[] =>
  lines.toSorted((a, b) => a.line - b.line);

const findStatedNames = (
  { findNames }: TraceFormat,
  outputs: readonly ProgramOutput[],
): ServerRenames => new Map(findNames && outputs.flatMap(({ lines }) => lines.flatMap(findNames)));

/**
 * Finds the records and the lines about Raft that belong to none of these outputs, because they lack the prefix or come
 * from another program.
 */
function linesOutside(
  outputs: readonly ProgramOutput[],
  file: number,
): Pick<Trace, 'unread' | 'unused'> {
  const originals = outputs[0]?.originals ?? [];
  const unread: UnreadLine[] = [];
  const unused: UnusedLine[] = [];
  if (originals.length === 0) return { unread, unused };
  const inside = new Set(
    outputs.flatMap(({ lines, places }) =>
      lines.flatMap((line, i) => (line === '' ? [] : (places?.[i]?.line ?? i + 1))),
    ),
  );
  for (const [i, text] of originals.entries()) {
    const line = i + 1;
    if (inside.has(line)) continue;
    if (PART_OF_RECORD.test(text)) unread.push({ file, line, isTorn: false });
    else if (isAboutRaft(text)) unused.push({ file, line, mayShowLeader: mayShowLeader(text) });
  }
  return { unread, unused };
}

/** Matches a field that is typical of our own format, `GET /events`, etcd-raft or CCF, even in a damaged line. */
const PART_OF_RECORD = new RegExp(
  `["']ev["']: ?["'](?:${TRACE_EVENT_NAMES.join('|')})["']|\\{"seq":\\d+,"boot":|"event":\\{"name":|"leadership_state":`,
);

/** Words that any implementation of Raft may print. */
const ROLE_CHANGE = /\b(?:became|entering) (?:follower|candidate|leader)\b|timeout reached/i;

function findProblem(
  text: string,
  fileBuilders: readonly TraceBuilder[],
): UnreadableTraceFile['why'] | null {
  if (text.trim() === '') return 'empty';
  if (fileBuilders.some(({ steps }) => steps.length > 0)) return null;
  if (fileBuilders.length > 0 || PART_OF_RECORD.test(text)) return 'damaged';
  return ROLE_CHANGE.test(text) ? 'unidentified' : 'unknown';
}

type OutputOrigin = Pick<ParsedOutput, 'source' | 'folder'>;

/** The output of each builder. Server names learned from one file apply to all. */
function withUnifiedNames(
  builders: ReadonlyMap<TraceBuilder, OutputOrigin>,
): readonly ParsedOutput[] {
  const names = resolveRenameChains(new Map([...builders.keys()].flatMap((one) => [...one.names])));
  return [...builders].map(([{ steps, recordedFields }, origin]) => ({
    ...origin,
    recordedFields,
    steps: names.size === 0 ? steps : steps.map((step) => renameServersInStep(step, names)),
  }));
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
  hasKnownFormat(text.slice(0, DETECTION_CHARS));

/** True if a text has a line of a trace anywhere, even if that line is damaged. */
export const containsTrace = (text: string): boolean =>
  hasKnownFormat(text) || PART_OF_RECORD.test(text);

const hasKnownFormat = (text: string): boolean =>
  splitOutputByProgram(text).some(
    ({ lines, originals }) => runGeneratorToEnd(detectFormat(lines, originals)) !== undefined,
  );
