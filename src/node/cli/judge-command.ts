import { findEtcdDataDirectories } from '../etcd/find-data-directories.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import { LANGUAGE_NAMES, loadLanguage, loadedWords, type Language } from '../../i18n/languages.js';
import type { FormatTraceLocation } from '../../i18n/en/trace-findings.js';
import {
  formatFindingWithRule,
  formatTraceViolation,
  formatUncheckedLines,
  traceFindingWords,
} from '../../i18n/catalogs/trace-findings.js';
import { fileProblemWords } from '../../i18n/catalogs/file-problems.js';
import { FINDING_SEVERITIES } from '../../external/judge/finding.js';
import {
  hasWrongStep,
  isAnythingChecked,
  mostSevereFinding,
  judgeTrace,
  groupFindingsByKind,
  type TraceVerdict,
} from '../../external/judge/judge-trace.js';
import { parseTrace, type TraceInputFile } from '../../external/traces/parse-trace.js';
import { splitLocationsOf } from '../../external/traces/split-clusters.js';
import {
  countKeptSteps,
  isServerLog,
  type TraceFileLocation,
  type Trace,
} from '../../external/traces/trace.js';
import { listRecordingsInFolder, readInputFile, type InputLimit } from './read-input-file.js';
import { judgeEtcdDataFolders } from './judge-etcd-data.js';
import type { CliOutput } from './output.js';
import { parseArguments } from './parse-arguments.js';

/* `raftarium judge FILE…`: compares a recorded run with the paper, and reports where it goes wrong. */

/** Exit codes: nothing is wrong, something is wrong, or there was nothing to judge. */
const EXIT_CORRECT = 0;
const EXIT_INCORRECT = 1;
const EXIT_UNREADABLE = 2;

const options = {
  help: { type: 'boolean', short: 'h' },
  json: { type: 'boolean' },
  'no-disk': { type: 'boolean' },
  'no-split': { type: 'boolean' },
  values: { type: 'boolean' },
  language: { type: 'string' },
} as const;

/** Node's longest string is a little longer. */
const RECORDING_LIMIT: InputLimit = {
  maxBytes: 500_000_000,
  refusal:
    'this file is too large: at most 500 MB can be read. Record a shorter run, or cut it where it went wrong.',
};

/** Runs `raftarium judge` and returns the exit code. */
export async function runJudgeCommand(args: readonly string[], output: CliOutput): Promise<number> {
  try {
    return await judgeArguments(args, output);
  } catch (error) {
    // Catch every error, because an uncaught error exits with code 1, which here means that the recorded run is wrong.
    output.err(error instanceof Error ? (error.stack ?? error.message) : String(error));
    return EXIT_UNREADABLE;
  }
}

async function judgeArguments(args: readonly string[], { out, err }: CliOutput): Promise<number> {
  const parsed = parseArguments(args, options, err);
  if (parsed === null) return EXIT_UNREADABLE;
  const { values, positionals: names } = parsed;
  if (values.help) {
    out(usage.help);
    return EXIT_CORRECT;
  }
  const language = parseLanguage(values.language);
  if (language === null || names.length === 0) {
    err(language === null ? usage.language : usage.noFile);
    return EXIT_UNREADABLE;
  }
  await loadLanguage(language);
  const etcdFolders = names.map((name) => findEtcdDataDirectories(name));
  if (etcdFolders.some((folders) => folders.length === 0))
    return judgeFiles(names, values, language, { out, err });
  const report = judgeEtcdDataFolders(etcdFolders.flat(), language, values);
  for (const line of report.lines) out(asOneLine(line));
  if (!report.isConsistent) return EXIT_INCORRECT;
  return report.isComplete ? EXIT_CORRECT : EXIT_UNREADABLE;
}

/** Escapes line breaks, so that a name from a file cannot look like a line of the report. */
const asOneLine = (text: string) => text.replaceAll('\n', '\\n');

const parseLanguage = (name = 'en'): Language | null =>
  Object.hasOwn(LANGUAGE_NAMES, name) ? (name as Language) : null;

async function judgeFiles(
  paths: readonly string[],
  flags: { readonly json?: boolean; readonly 'no-disk'?: boolean; readonly 'no-split'?: boolean },
  language: Language,
  { out, err }: CliOutput,
): Promise<number> {
  const names: string[] = [];
  for (const path of paths) {
    const recordings = listRecordingsInFolder(path) ?? [path];
    if (recordings.length === 0) {
      err(`${path}: ${usage.emptyFolder}`);
      return EXIT_UNREADABLE;
    }
    names.push(...recordings);
  }
  const files: TraceInputFile[] = [];
  for (const name of names) {
    const file = await readInputFile(name, RECORDING_LIMIT);
    if ('error' in file) {
      err(`${name}: ${file.error}`);
      return EXIT_UNREADABLE;
    }
    files.push({ name, text: file.text });
  }
  const parsedTrace = parseTrace(files, { noSplit: flags['no-split'] });
  if (!parsedTrace.ok) {
    const { file, why } = parsedTrace.problem;
    err(`${file}: ${fileProblemWords[language].unreadable[why]}`);
    return EXIT_UNREADABLE;
  }
  const { trace } = parsedTrace;
  const verdict = judgeTrace(trace, { noDisk: flags['no-disk'] });
  const checked = isAnythingChecked(trace, verdict);
  if (flags.json) out(JSON.stringify({ ...toJsonReport(trace, verdict, names), checked }));
  else for (const line of formatReport(trace, verdict, names, language)) out(asOneLine(line));
  if (checked) return hasWrongStep(verdict) ? EXIT_INCORRECT : EXIT_CORRECT;
  err(traceFindingWords[language].tooLittleDetail(trace.lines));
  return EXIT_UNREADABLE;
}

/**
 * Lists every wrong step and every split by its line, and counts the lines that were not checked. With several files,
 * each is named.
 */
function toJsonReport(
  trace: Trace,
  { findings, unchecked }: TraceVerdict,
  names: readonly string[],
) {
  const { lines: steps, unread, unused, skipped } = trace;
  const locate = (location: TraceFileLocation) => ({
    ...(names.length > 1 && { file: names[location.file - 1] }),
    line: location.line,
    ...(location.item !== undefined && { item: location.item }),
  });
  const wrong = findings.map(({ step: { place, node }, rule, weight }) => ({
    ...locate(place),
    node,
    rule,
    weight,
  }));
  const words = traceFindingWords.en;
  const splits = splitLocationsOf(trace).map((place) => ({
    ...locate(place),
    warning: words.splits([words.place(place, null)]),
  }));
  return {
    steps,
    unread: unread.length,
    ...(unused.length > 0 && { unused: unused.length }),
    ...(unchecked.length > 0 && {
      unchecked: unchecked.map(({ step, what }) => ({ ...locate(step.place), what })),
    }),
    ...(skipped.length > 0 && { skipped: skipped.length }),
    ...(splits.length > 0 && { splits }),
    wrong,
  };
}

/** The report lists this many further lines with the same problem. */
const MAX_REPEATS_LISTED = 5;

/** Lists the first problem of each kind, starting with those that can break a safety property. */
function formatReport(
  trace: Trace,
  {
    findings,
    violations,
    matchingBugs,
    gaps,
    unchecked,
    comparedSteps,
    noDisk,
    hasEmptyRestart,
  }: TraceVerdict,
  names: readonly string[],
  language: Language,
): readonly string[] {
  const { lines: steps, sources, unread, skipped } = trace;
  const words = traceFindingWords[language];
  const { bugNames: bugTitles } = loadedWords(language);
  const formatLocation = (location: TraceFileLocation) =>
    words.place(location, names.length > 1 ? (names[location.file - 1] ?? null) : null);
  const locateStep: FormatTraceLocation = ({ place: location }) => formatLocation(location);
  const lines: string[] = [];

  for (const weight of FINDING_SEVERITIES) {
    const kinds = groupFindingsByKind(findings, weight);
    if (kinds.length > 0) lines.push(words.heading[weight]);
    for (const [first, ...rest] of kinds) {
      lines.push(
        `  ${formatFindingWithRule(first, language, locateStep, words.at(locateStep(first.step)))}`,
      );
      const repeats = rest.slice(0, MAX_REPEATS_LISTED).map(({ step }) => locateStep(step));
      if (repeats.length > 0)
        lines.push(`    ${words.again(repeats, rest.length - repeats.length)}`);
      if (first === mostSevereFinding(findings) && matchingBugs.length > 0) {
        lines.push(`    ${words.matchingBugs(matchingBugs.map((name) => bugTitles[name]))}`);
      }
    }
  }
  if (violations.length > 0) lines.push(words.consequences);
  for (const violation of violations)
    lines.push(
      `  ${words.at(locateStep(violation.step))}${formatTraceViolation(violation, language, locateStep)}`,
    );

  const wasNotChecked = comparedSteps === 0;
  if (findings.length === 0)
    lines.push(wasNotChecked ? words.tooLittleDetail(steps) : words.nothing(countKeptSteps(trace)));
  lines.push(...formatUncheckedLines(trace, { unchecked }, language, formatLocation));
  const splits = splitLocationsOf(trace).map(formatLocation);
  if (splits.length > 0) lines.push(words.splits(splits));
  const [first] = unread;
  if (first !== undefined) {
    lines.push(words.unread(unread.length, formatLocation(first)));
    if (wasNotChecked && sources.includes('own')) lines.push(words.overwritten);
  }
  const [firstSkipped] = skipped;
  if (firstSkipped !== undefined)
    lines.push(words.skipped(skipped.length, formatLocation(firstSkipped)));
  if (trace.recordings.some((one) => isServerLog(one.steps))) lines.push(words.excerpt);
  if (noDisk) lines.push(words.noDisk);
  else if (hasEmptyRestart && findings.length > 0) lines.push(words.suggestNoDisk);
  for (const { aspect, record } of gaps) lines.push(words.gap(aspect, record, sources));
  return lines;
}

const usage = {
  help: `Checks a run of your own Raft against the paper, and shows where it goes wrong.

  ${formatCliInvocation('judge')} FILE…  [--json] [--language zh] [--no-disk] [--no-split]
  ${formatCliInvocation('judge')} DIR…   [--json] [--language zh] [--values]

FILE is a trace of the run (docs/reference/recordings.md), or - for standard input. If each process wrote its own,
name them all, or their folder.
--no-disk is for servers that are meant to forget everything when they restart.
--no-split checks the files as one cluster. Otherwise, a new cluster is assumed to begin where several servers start
again with empty state, as they do between tests. Servers that lose their state look the same, so use it for grading.
--json prints one object: the number of steps, the number of lines that could not be read, and the line, node, rule and
weight of each wrong step. The weight is "promise" if the step can break a safety property, "time" if it only costs time,
and "remark" if it is allowed but odd. "checked" is false if the run has too little detail for any check.
"splits" lists where new clusters begin, and "skipped" counts the steps that servers recorded after they had stopped.
"unused" counts the lines about Raft that could not be used, and "unchecked" lists the steps that a log cannot decide.
--language zh prints the report in Chinese.
DIR is the data directory of an etcd member, running or stopped, or a copy. The report says whether the logs of all named
members agree, where they first differ, and what each member lacks. Values can be secret: they appear only with --values.
A directory that is unreadable or damaged gives exit code 2, unless the rest shows that something is wrong.

The exit code is 0 if nothing is wrong, 1 if something is, and 2 if nothing could be checked.`,
  emptyFolder: 'this folder has no recordings. Their names must end with .ndjson, .jsonl or .log.',
  noFile: 'Which run? Name one or more trace files. See --help.',
  language: `--language must be one of ${Object.keys(LANGUAGE_NAMES).join(', ')}.`,
};
