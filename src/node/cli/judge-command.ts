import { judgeTrace, type TraceVerdict } from '../../external/judge/judge-trace.js';
import { parseTrace } from '../../external/traces/parse-trace.js';
import { fileProblemWords } from '../../i18n/catalogs/file-problems.js';
import { traceFindingWords } from '../../i18n/catalogs/trace-findings.js';
import { LANGUAGE_NAMES, type Language } from '../../i18n/languages.js';
import { findEtcdDataDirectories } from '../etcd/find-data-directories.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import { judgeEtcdDataFolders } from './judge-etcd-data.js';
import { listRecordings, readRecordings } from './judge-input.js';
import { formatReport, formatSummary, toJsonReport } from './judge-report.js';
import type { CliOutput } from './output.js';
import { parseArguments } from './parse-arguments.js';

/* `raftarium judge PATH…`: compares a recorded run with the paper, and reports where it goes wrong. */

type Outcome = TraceVerdict['outcome'];

const EXIT_CODES: Readonly<Record<Outcome, number>> = { right: 0, wrong: 1, undecided: 2 };

/** The result for the recordings, or for etcd's data directories. */
interface Judgement {
  readonly outcome: Outcome;
  readonly lines: readonly string[];
  readonly json: object;
  /** The lines that explain the outcome `undecided` beside the JSON. */
  readonly reasons: readonly string[];
}

const options = {
  help: { type: 'boolean', short: 'h' },
  json: { type: 'boolean' },
  'no-disk': { type: 'boolean' },
  split: { type: 'boolean' },
  'no-split': { type: 'boolean' },
  values: { type: 'boolean' },
  language: { type: 'string' },
} as const;

/** Runs `raftarium judge` and returns the exit code. */
export async function runJudgeCommand(args: readonly string[], output: CliOutput): Promise<number> {
  try {
    return EXIT_CODES[await judgeArguments(args, output)];
  } catch (error) {
    // Catch every error, because an uncaught error exits with code 1, which here means that the recorded run is wrong.
    output.err(error instanceof Error ? (error.stack ?? error.message) : String(error));
    return EXIT_CODES.undecided;
  }
}

async function judgeArguments(args: readonly string[], output: CliOutput): Promise<Outcome> {
  const refuse = (sentence: string): Outcome => {
    output.err(sentence);
    return 'undecided';
  };
  const parsed = parseArguments(args, options, output.err);
  if (parsed === null) return 'undecided';
  const { values, positionals: paths } = parsed;
  if (values.help) {
    output.out(usage.help);
    return 'right';
  }
  const language = parseLanguage(values.language);
  if (language === null) return refuse(usage.language);
  if (paths.length === 0) return refuse(usage.noFile);
  if (values.split && values['no-split']) return refuse(usage.bothSplits);

  const dataFolders: string[] = [];
  const names = new Set<string>();
  const ignored: string[] = [];
  const unsearched: string[] = [];
  for (const path of paths) {
    const { recordings, others, locked } = await listRecordings(path);
    const folders = findEtcdDataDirectories(path, recordings.length > 0);
    if (folders.length + recordings.length === 0) return refuse(`${path}: ${usage.emptyFolder}`);
    dataFolders.push(...folders);
    for (const name of recordings) if (folders.length === 0 || name !== path) names.add(name);
    if (folders.length > 0) continue;
    for (const name of others) ignored.push(name);
    unsearched.push(...locked);
  }
  const judgements: Judgement[] = [];
  if (dataFolders.length > 0)
    judgements.push({ ...judgeEtcdDataFolders(dataFolders, language, values.values), reasons: [] });
  if (names.size > 0) {
    const split = values['no-split'] ? false : values.split;
    const judgement = await judgeRecordings([...names], language, split, values['no-disk']);
    if ('error' in judgement) return refuse(judgement.error);
    judgements.push(judgement);
  }
  if (unsearched.length > 0) {
    const lines = unsearched.map(traceFindingWords[language].lockedFolder);
    judgements.push({ outcome: 'undecided', lines, json: {}, reasons: lines });
  }
  if (ignored.length > 0) output.err(asOneLine(traceFindingWords[language].ignoredFiles(ignored)));
  return printJudgements(judgements, values.json === true, output);
}

async function judgeRecordings(
  names: readonly string[],
  language: Language,
  split: boolean | undefined,
  noDisk: boolean | undefined,
): Promise<Judgement | { readonly error: string }> {
  const files = await readRecordings(names);
  if ('error' in files) return files;
  const parsed = parseTrace(files, { split });
  if (!parsed.ok) {
    const { file, why } = parsed.problem;
    return { error: `${file}: ${fileProblemWords[language].unreadable[why]}` };
  }
  const { trace } = parsed;
  const verdict = judgeTrace(trace, { noDisk });
  return {
    outcome: verdict.outcome,
    lines: formatReport(trace, verdict, names, language),
    json: toJsonReport(trace, verdict, names),
    reasons: formatSummary(trace, verdict, names, language),
  };
}

/** Prints the judgements, and returns the worst of their outcomes. */
function printJudgements(
  judgements: readonly Judgement[],
  asJson: boolean,
  { out, err }: CliOutput,
): Outcome {
  const outcomes = judgements.map(({ outcome }) => outcome);
  const outcome =
    (['wrong', 'undecided'] as const).find((one) => outcomes.includes(one)) ?? 'right';
  if (!asJson) {
    for (const line of judgements.flatMap(({ lines }) => lines)) out(asOneLine(line));
    return outcome;
  }
  const checked = outcome !== 'undecided';
  out(JSON.stringify(Object.assign({}, ...judgements.map(({ json }) => json), { checked })));
  if (!checked)
    for (const line of judgements.flatMap(({ reasons }) => reasons)) err(asOneLine(line));
  return outcome;
}

/** Escapes line breaks, so that a name from a file cannot look like a line of the report. */
const asOneLine = (text: string) => text.replaceAll('\n', '\\n');

const parseLanguage = (name = 'en'): Language | null =>
  Object.hasOwn(LANGUAGE_NAMES, name) ? (name as Language) : null;

const usage = {
  help: `Checks a run of your own Raft against the paper, and shows where it goes wrong.

  ${formatCliInvocation('judge')} FILE…  [--json] [--language zh] [--no-disk] [--split | --no-split]
  ${formatCliInvocation('judge')} DIR…   [--json] [--language zh] [--values]

FILE is a recording, a folder of recordings with its subfolders, or - for standard input.
DIR is the data directory of an etcd member.

  --no-disk      the servers are meant to forget everything when they restart
  --split        where several servers start again with empty state, a new cluster begins
  --no-split     where several servers start again with empty state, they have lost it
  --values       prints the values in etcd's entries, which can be secret
  --json         prints the report as one object
  --language zh  prints the report in Chinese

The exit code is 0 if the run was checked and is right, 1 if something is wrong, and 2 if there is no verdict.`,
  emptyFolder: 'no file in this folder or its subfolders is a recording.',
  noFile: 'Which run? Name one or more trace files. See --help.',
  bothSplits: '--split and --no-split contradict each other. Pass only one.',
  language: `--language must be one of ${Object.keys(LANGUAGE_NAMES).join(', ')}.`,
};
