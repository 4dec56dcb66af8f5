import { statSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { bounds } from '../../core/history/run-schema.js';
import type { Moment } from '../../core/history/moment.js';
import type { Problem, Read } from '../../core/history/schema.js';
import { calledAs } from '../http/called-as.js';
import { notesSentences, problemSentence, problemWords } from '../../i18n/catalogs/problems.js';
import { countOf } from '../../teaching/scenarios/claim.js';
import {
  readScenario,
  type Lesson,
  type ScenarioDocument,
} from '../../teaching/scenarios/document.js';
import type { Expectation, Standing } from '../../teaching/scenarios/expectation.js';
import { faultsIn } from '../../teaching/scenarios/validate-lesson.js';
import { expectedOf, scenarioCalled } from '../../teaching/scenarios/library.js';
import { lessons, questions, tests } from '../../teaching/scenarios/lessons.js';
import { scenarioNames } from '../../teaching/scenarios/names.js';
import type { Notes } from '../../teaching/scenarios/notes.js';
import { play, type Ending } from '../../teaching/scenarios/play.js';
import { stretchesOf } from '../../teaching/scenarios/step-ranges.js';
import { messageRef } from '../../core/simulation/world-draft.js';
import { fromFile, isMeantAsRun } from '../../formats/run-file.js';
import { garbledIn } from '../../formats/json-errors.js';
import { TraceWriter } from '../../external/traces/writing.js';
import { open, placeOf, STANDARD_INPUT } from './input-files.js';
import type { CliOutput } from './output.js';

/*
 * `raftarium scenario FILE`: plays a scenario without a page. Prints its events as lines of JSON, and the results of
 * its expectations.
 */

/** Exit codes: all expectations were met, some were not, or there was nothing to play. */
const MET = 0;
const MISSED = 1;
const WRONG = 2;

/** Returns the exit code. */
export async function scenario(args: readonly string[], { out, err }: CliOutput): Promise<number> {
  let parsed;
  try {
    parsed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    err(`${error instanceof Error ? error.message : String(error)}\n${words.seeHelp}`);
    return WRONG;
  }
  const { values, positionals } = parsed;
  const until = Number(values.until ?? 0);
  if (values.help === true) out(words.help);
  else if (values.list === true) out(scenarioNames.join('\n'));
  else if (positionals.length !== 1) err(words.oneFile);
  else if (!(Number.isInteger(until) && until >= 0 && until <= LONGEST)) err(words.until);
  else return playOne(positionals[0] ?? '', until, values.trace === true, { out, err });
  return values.help === true || values.list === true ? MET : WRONG;
}

const options = {
  help: { type: 'boolean', short: 'h' },
  list: { type: 'boolean' },
  until: { type: 'string' },
  trace: { type: 'boolean' },
} as const;

const LONGEST = 600_000;

async function playOne(
  name: string,
  until: number,
  asTrace: boolean,
  { out, err }: CliOutput,
): Promise<number> {
  const read = await find(name);
  if ('errors' in read) {
    for (const error of read.errors) err(`${name}: ${error}`);
    return WRONG;
  }
  const { document, ignored = [], garbled = null } = read;
  say(name, { ignored, difference: null, garbled }, err);
  const { subject } = document;
  if (subject?.lesson === undefined) {
    const expectations = subject === undefined ? [] : expectedOf(subject);
    return playRun(name, document, expectations, until, asTrace, { out, err });
  }
  const { lesson } = subject;
  const codes = lesson.parts.map((part, i) => {
    const which = lesson.parts.length === 1 ? name : `${name}, run ${i + 1}`;
    const code = playRun(which, part, part.expect, until, asTrace, { out, err });
    if (code !== WRONG && !asTrace) {
      stretchesOf(part).forEach((stretch, j) => out(JSON.stringify({ step: j + 1, ...stretch })));
    }
    return code;
  });
  const code = Math.max(...codes);
  return code === WRONG || asTrace
    ? code
    : Math.max(code, checkSteps(name, lesson, garbled !== null, err));
}

/** Reports problems with the steps of a lesson. Garbled letters count as one, since students would see them. */
function checkSteps(
  name: string,
  lesson: Lesson,
  isGarbled: boolean,
  err: CliOutput['err'],
): number {
  const faults = faultsIn(lesson);
  say(name, { ignored: [], difference: null, faults }, err);
  const steps = lesson.parts.reduce((sum, part) => sum + part.steps.length, 0);
  const problems = faults.length + Number(isGarbled);
  err(words.steps(name, steps, problems));
  return problems === 0 ? MET : MISSED;
}

function playRun(
  name: string,
  document: ScenarioDocument,
  expectations: readonly Expectation[],
  until: number,
  asTrace: boolean,
  { out, err }: CliOutput,
): number {
  const writer = new TraceWriter();
  const linesOf = (moment: Moment) =>
    asTrace ? writer.linesOf(moment.world) : [JSON.stringify(told(moment))];
  let ending: Ending;
  try {
    ending = play(document, expectations, (moment) => linesOf(moment).forEach(out), until);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    err(`${name}: ${said({ kind: 'too-far', most: bounds.events })}`);
    return WRONG;
  }
  const { standings, last, time, difference } = ending;
  say(name, { ignored: [], difference }, err);
  if (!asTrace) {
    standings.forEach((standing, i) => out(JSON.stringify(outcome(expectations[i]!, standing))));
  }
  const met = standings.filter(({ is }) => is === 'met').length;
  err(words.ending(name, met, standings.length, last.world.events, time));
  return met === standings.length ? MET : MISSED;
}

function say(name: string, notes: Notes, err: CliOutput['err']): void {
  for (const sentence of notesSentences(notes, problemWords.en)) err(`${name}: ${sentence}`);
}

/** A run, or the reasons why there is none. */
type Found =
  | ({ readonly document: ScenarioDocument } & Partial<Notes>)
  | { readonly errors: readonly string[] };

/** Finds a file, or a lesson or scenario by its name. */
async function find(name: string): Promise<Found> {
  const isFile = statSync(placeOf(name), { throwIfNoEntry: false })?.isFile() === true;
  if (!isFile && name !== STANDARD_INPUT) {
    const known = scenarioNames.find((one) => one === name);
    if (known !== undefined) return { document: scenarioCalled(known) };
    const lesson = Object.entries({ ...lessons, ...tests, ...questions }).find(
      ([one]) => one === name,
    );
    return lesson === undefined
      ? { errors: [words.noFile] }
      : documentOf(readScenario((await lesson[1]()).default));
  }
  const opened = await open(name);
  if ('error' in opened) return { errors: [opened.error] };
  const { text, size } = opened;
  if (!isMeantAsRun(text)) {
    const why = text.trim() === '' ? 'empty' : 'unknown';
    return { errors: [problemWords.en.unreadable[why]] };
  }
  return { ...documentOf(fromFile(text, size)), garbled: garbledIn(text) };
}

const documentOf = (read: Read<ScenarioDocument>): Found =>
  read.ok
    ? { document: read.value, ...(read.ignored && { ignored: read.ignored }) }
    : { errors: read.problems.map(said) };

const said = (problem: Problem) => problemSentence(problem, problemWords.en);

function told({ world: { time, events, event } }: Moment) {
  const { facts, ...rest } = event;
  const { exchange, ...kind } = { exchange: null, ...rest };
  return {
    event: events,
    at: time,
    ...kind,
    ...(exchange !== null && { message: messageRef(exchange) }),
    facts,
  };
}

function outcome(expect: Expectation, { is, event, at, count }: Standing) {
  return { expect, outcome: is, event, at, ...(countOf(expect) !== null && { count }) };
}

const counted = (count: number, what: string) => `${count} ${what}${count === 1 ? '' : 's'}`;

const words = {
  help: `Plays a scenario without the page.

  ${calledAs('scenario')} FILE [--until MS] [--trace]
  ${calledAs('scenario')} --list

FILE is a scenario file (docs/scenarios.md), - for standard input, or the name of a scenario or lesson that comes with
Raftarium; --list lists the scenarios.
Each event is printed as a line of JSON, followed by the result of each expectation. For a lesson (docs/lessons.md), each
run is played and each step is checked. The run ends after its last action or expectation, or at MS, whichever is later.
--trace prints the nodes' own records instead, which ${calledAs('judge')} can read (docs/your-own-run.md).

The exit code is 0 if everything is as expected, 1 if not, and 2 if there was nothing to play.`,
  seeHelp: 'See --help.',
  oneFile: 'Which scenario? Name one file, or one scenario from --list. See --help.',
  until: `--until must be a whole number of ms, at most ${LONGEST}.`,
  noFile: 'there is no file or scenario with this name. --list lists the scenarios.',
  ending: (name: string, met: number, of: number, events: number, ms: number) =>
    `${name}: ${of === 0 ? '' : `${met} of ${counted(of, 'expectation')} met, in `}${counted(events, 'event')} up to ${ms} ms.`,
  steps: (name: string, steps: number, faults: number) =>
    `${name}: ${counted(steps, 'step')}, ${faults === 0 ? 'no problems' : counted(faults, 'problem')}.`,
};
