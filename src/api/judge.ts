import {
  booleanValidator,
  listValidator,
  objectValidator,
  boundedStringValidator,
} from '../core/history/json-validators.js';
import type { Validator } from '../core/history/validation.js';
import { fileProblemWords } from '../i18n/catalogs/file-problems.js';
import { formatFinding, traceFindingWords } from '../i18n/catalogs/trace-findings.js';
import { judgeTrace } from '../external/judge/judge-trace.js';
import { parseTrace } from '../external/traces/parse-trace.js';
import { MAX_RECORDING_BYTES } from '../external/traces/trace-format.js';
import { splitLocationsOf } from '../external/traces/split-clusters.js';
import type { TraceFileLocation } from '../external/traces/trace.js';
import { parseArgument } from './parse-argument.js';

/** A recorded run, or the part of it that one server wrote. */
export interface TraceFile {
  readonly name: string;
  readonly text: string;
}

/** A recorded step in which a server did something other than what Figure 2 prescribes. */
export interface WrongStep {
  readonly file: string;
  /** The line number, counted from 1. */
  readonly line: number;
  readonly node: string;
  /** The rule in Figure 2, such as `request-vote-2`. */
  readonly rule: string;
  /** The severity: `promise` can break a safety property, `time` only costs time, `remark` is allowed but unusual. */
  readonly weight: 'promise' | 'time' | 'remark';
  /** A description of the step, with the values that the rule compares. */
  readonly sentence: string;
}

export interface Report {
  /** The number of recorded steps. */
  readonly steps: number;
  /** The number of lines that could not be read. */
  readonly unread: number;
  /** The number of lines about Raft in a log file that could not be used. It is absent if there are none. */
  readonly unused?: number;
  /**
   * The places that could hide two leaders or a lost commit. It is absent if there are none, as it is whenever `checked`
   * is true and nothing is wrong.
   */
  readonly unchecked?: readonly {
    readonly file: string;
    readonly line: number;
    readonly what:
      | 'cluster'
      | 'life'
      | 'damage'
      | 'gap'
      | 'server'
      | 'state'
      | 'commit'
      | 'stopped'
      | 'unused'
      | 'leader'
      | 'restart'
      | 'vote';
  }[];
  /** The number of steps that were not checked because their server had stopped. It is absent if there are none. */
  readonly skipped?: number;
  /** The lines at which a new cluster begins. It is absent if there are none. */
  readonly splits?: readonly {
    readonly file: string;
    readonly line: number;
    readonly warning: string;
  }[];
  /** The wrong steps, in the order in which they happened. */
  readonly wrong: readonly WrongStep[];
  /** False if there is no verdict: no error was proved, but no check could run, or something is `unchecked`. */
  readonly checked: boolean;
}

/** What it means if several servers start again with empty state. Without either option, only the recording decides. */
interface SplitOptions {
  /** A new cluster begins there. */
  readonly split?: boolean;
  /** They have lost their state. */
  readonly noSplit?: boolean;
}

const anyText = boundedStringValidator(Infinity);
const fileListValidator = listValidator(
  Infinity,
  objectValidator({ name: anyText, text: anyText }),
);
const traceFilesValidator: Validator<readonly TraceFile[]> = (value, path, ctx) => {
  if (typeof value === 'string') return [{ name: path, text: value }];
  if (Array.isArray(value) && value.length > 0) return fileListValidator(value, path, ctx);
  throw new TypeError('judge takes the text of a recorded run, or a list of { name, text }.');
};

/**
 * Compares each step of a recorded run with what Figure 2 would do. It reads the formats of
 * docs/reference/recordings.md, and takes the text of one file or several files of the same run. Throws a TypeError if
 * a file holds no trace, or if the recording exceeds a limit. It can be a callback, as in `texts.map(judge)`.
 */
export function judge(trace: string | readonly TraceFile[]): Report;
export function judge(trace: string | readonly TraceFile[], options?: SplitOptions): Report;
export function judge(trace: string | readonly TraceFile[], options: SplitOptions = {}): Report {
  const traceFiles = parseArgument('trace', traceFilesValidator, trace);
  const noSplit = parseArgument('options.noSplit', booleanValidator, options.noSplit ?? false);
  const split = parseArgument('options.split', booleanValidator, options.split ?? false);
  if (split && noSplit)
    throw new TypeError('options.split and options.noSplit contradict each other.');
  if (traceFiles.reduce((sum, { text }) => sum + text.length, 0) > MAX_RECORDING_BYTES)
    throw new TypeError(`judge takes at most ${MAX_RECORDING_BYTES / 1e6} million characters.`);
  const parsed = parseTrace(traceFiles, { split: split || noSplit ? split : undefined });
  if (!parsed.ok) {
    const { file, why } = parsed.problem;
    throw new TypeError(`${file}: ${fileProblemWords.en.unreadable[why]}`);
  }
  const { lines: steps, unread, unused, skipped } = parsed.trace;
  const fileNameOf = ({ file }: TraceFileLocation) => traceFiles[file - 1]?.name ?? '';
  const formatLocation = ({ place }: { readonly place: TraceFileLocation }) =>
    traceFindingWords.en.place(place, traceFiles.length > 1 ? fileNameOf(place) : null);
  const verdict = judgeTrace(parsed.trace);
  const wrong = verdict.findings.map((finding) => ({
    file: fileNameOf(finding.step.place),
    line: finding.step.place.line,
    node: finding.step.node,
    rule: finding.rule,
    weight: finding.weight,
    sentence: formatFinding(finding, 'en', formatLocation),
  }));
  const splits = splitLocationsOf(parsed.trace).map((place) => ({
    file: fileNameOf(place),
    line: place.line,
    warning: traceFindingWords.en.splits([formatLocation({ place })]),
  }));
  const unchecked = verdict.unchecked.map(({ place, what }) => ({
    file: fileNameOf(place),
    line: place.line,
    what,
  }));
  return {
    steps,
    unread: unread.length,
    ...(unused.length > 0 && { unused: unused.length }),
    ...(unchecked.length > 0 && { unchecked }),
    ...(skipped.length > 0 && { skipped: skipped.length }),
    ...(splits.length > 0 && { splits }),
    wrong,
    checked: verdict.outcome !== 'undecided',
  };
}
