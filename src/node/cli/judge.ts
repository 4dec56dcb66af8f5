import { parseArgs } from 'node:util';
import { membersIn } from '../etcd/comparison.js';
import { calledAs } from '../http/called-as.js';
import { LANGUAGES, loadLanguage, sentencesIn, type Language } from '../../i18n/languages.js';
import type { Where } from '../../i18n/en/judge.js';
import { citedSentence, judgeWords } from '../../i18n/catalogs/judge.js';
import { problemWords } from '../../i18n/catalogs/problems.js';
import { WEIGHTS } from '../../external/judge/finding.js';
import { gravestOf, judge, kindsIn, type Verdict } from '../../external/judge/judge.js';
import { readTrace, type TraceFile } from '../../external/traces/reading.js';
import type { Place, Trace } from '../../external/traces/trace.js';
import { open, placeOf } from './input-files.js';
import { judgeFolders } from './saved-logs.js';
import type { CliOutput } from './output.js';

/* `raftarium judge FILE…`: compares a recorded run with the paper, and reports where it goes wrong. */

/** Exit codes: nothing is wrong, something is wrong, or there was nothing to judge. */
const RIGHT = 0;
const WRONG = 1;
const UNREADABLE = 2;

const options = {
  help: { type: 'boolean', short: 'h' },
  json: { type: 'boolean' },
  values: { type: 'boolean' },
  language: { type: 'string' },
} as const;

/** Returns the exit code. */
export async function judged(args: readonly string[], output: CliOutput): Promise<number> {
  try {
    return await judgeArguments(args, output);
  } catch (error) {
    // Uncaught, it would exit with 1, which means that the run is wrong.
    output.err(error instanceof Error ? (error.stack ?? error.message) : String(error));
    return UNREADABLE;
  }
}

async function judgeArguments(args: readonly string[], { out, err }: CliOutput): Promise<number> {
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    err(`${error instanceof Error ? error.message : String(error)}\n${usage.seeHelp}`);
    return UNREADABLE;
  }
  const { values, positionals: names } = parsed;
  const language = languageOf(values.language);
  if (values.help === true) out(usage.help);
  else if (language === null) err(usage.language);
  else if (names.length === 0) err(usage.noFile);
  else {
    await loadLanguage(language);
    const folders = names.flatMap((name) => membersIn(placeOf(name)));
    if (folders.length > 0 && names.every((name) => membersIn(placeOf(name)).length > 0)) {
      const { lines, isRight } = judgeFolders(folders, language, values);
      for (const line of lines) out(line.replaceAll('\n', '\\n'));
      return isRight ? RIGHT : WRONG;
    }
    return judgeFiles(names, values.json === true, language, { out, err });
  }
  return values.help === true ? RIGHT : UNREADABLE;
}

const languageOf = (name = 'en'): Language | null =>
  Object.hasOwn(LANGUAGES, name) ? (name as Language) : null;

async function judgeFiles(
  names: readonly string[],
  asJson: boolean,
  language: Language,
  { out, err }: CliOutput,
): Promise<number> {
  const files: TraceFile[] = [];
  for (const name of names) {
    // oxlint-disable-next-line no-await-in-loop
    const opened = await open(name);
    if ('error' in opened) {
      err(`${name}: ${opened.error}`);
      return UNREADABLE;
    }
    files.push({ name, text: opened.text });
  }
  const reading = readTrace(files);
  if (!reading.ok) {
    const { file, why } = reading.problem;
    err(`${file}: ${problemWords[language].unreadable[why]}`);
    return UNREADABLE;
  }
  const { trace } = reading;
  const verdict = judge(trace);
  if (asJson) out(JSON.stringify(inJson(trace, verdict, names)));
  // A name in the file must not look like a line of the report.
  else
    for (const line of report(trace, verdict, names, language)) out(line.replaceAll('\n', '\\n'));
  return verdict.findings.some(({ weight }) => weight !== 'remark') ? WRONG : RIGHT;
}

/**
 * Lists every wrong step by its line, and the number of unreadable lines. With several files, each
 * is named.
 */
function inJson({ lines: steps, unread }: Trace, { findings }: Verdict, names: readonly string[]) {
  const wrong = findings.map(({ step: { place, node }, rule, weight }) => ({
    ...(names.length > 1 && { file: names[place.file - 1] }),
    line: place.line,
    ...(place.item !== undefined && { item: place.item }),
    node,
    rule,
    weight,
  }));
  return { steps, unread: unread.length, wrong };
}

/** The report lists this many further lines with the same problem. */
const NAMED = 5;

/** Lists the first problem of each kind, starting with those that can break a safety property. */
function report(
  { lines: steps, sources, unread }: Trace,
  { findings, harms, mistakes, gaps }: Verdict,
  names: readonly string[],
  language: Language,
): readonly string[] {
  const words = judgeWords[language];
  const { mistakes: called } = sentencesIn(language);
  const placed = (place: Place) =>
    words.place(place, names.length > 1 ? (names[place.file - 1] ?? null) : null);
  const where: Where = ({ place }) => placed(place);
  const lines: string[] = [];

  for (const weight of WEIGHTS) {
    const kinds = kindsIn(findings, weight);
    if (kinds.length > 0) lines.push(words.heading[weight]);
    for (const [first, ...more] of kinds) {
      lines.push(`  ${citedSentence(first, language, where, words.at(where(first.step)))}`);
      const again = more.slice(0, NAMED).map(({ step }) => where(step));
      if (again.length > 0) lines.push(`    ${words.again(again, more.length - again.length)}`);
      if (first === gravestOf(findings) && mistakes.length > 0) {
        lines.push(`    ${words.mistakes(mistakes.map((name) => called[name]))}`);
      }
    }
  }
  if (harms.length > 0) lines.push(words.whatCameOfIt);
  for (const harm of harms) lines.push(`  ${words.at(where(harm.step))}${words.harm(harm, where)}`);

  const isUnjudged = gaps.some(({ of }) => of === 'everything');
  if (findings.length === 0) lines.push(isUnjudged ? words.unjudged(steps) : words.nothing(steps));
  const [first] = unread;
  if (first !== undefined) lines.push(words.unread(unread.length, placed(first)));
  for (const { of, record } of gaps) lines.push(words.gap(of, record, sources));
  return lines;
}

const usage = {
  help: `Checks a run of your own Raft against the paper, and shows where it goes wrong.

  ${calledAs('judge')} FILE…  [--json] [--language zh]
  ${calledAs('judge')} DIR…   [--json] [--language zh] [--values]

FILE is a trace of the run (docs/your-own-run.md), or - for standard input. If each machine wrote its own, name them all.
--json prints one object: the number of steps, the number of lines that could not be read, and the line, node, rule and
weight of each wrong step. The weight is "promise" if the step can break a safety property, "time" if it only costs time,
and "remark" if it is allowed but odd.
--language zh prints the report in Chinese.
DIR is the data directory of an etcd member, running or stopped, or a copy. The report says whether the logs of all named
members agree, where they first differ, and what each member lacks. Values can be secret: they appear only with --values.

The exit code is 0 if nothing is wrong, 1 if something is, and 2 if a file cannot be read.`,
  seeHelp: 'See --help.',
  noFile: 'Which run? Name one or more trace files. See --help.',
  language: `--language must be one of ${Object.keys(LANGUAGES).join(', ')}.`,
};
