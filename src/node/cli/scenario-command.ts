import { RUN_FILE_DEFAULTS } from '../../core/history/run-validators.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import type { Moment } from '../../core/history/moment.js';
import { contentOfItem, kindOfItem } from '../../formats/class-document.js';
import { findDoc } from '../terminal/find-doc.js';
import { formatCliInvocation } from '../terminal/format-cli-invocation.js';
import { formatFileWarnings, fileProblemWords } from '../../i18n/catalogs/file-problems.js';
import { counterNameOf } from '../../teaching/scenarios/claim.js';
import type { Lesson } from '../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import type { Expectation, ExpectationStatus } from '../../teaching/scenarios/expectation.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { commandLabel } from '../../i18n/command-labels.js';
import { enCommandLabels } from '../../i18n/en/command-labels.js';
import { zhCommandLabels } from '../../i18n/zh/command-labels.js';
import { findMislabelledStepButtons } from '../../teaching/scenarios/button-warnings.js';
import {
  findIneffectiveSettings,
  validateLesson,
  type LessonStepProblem,
} from '../../teaching/scenarios/validate-lesson.js';
import { expectationsFromMetadata } from '../../teaching/scenarios/load-scenario.js';
import { actionsLeadingTo } from '../../core/history/run-commands.js';
import { CHALLENGE_GOALS } from '../../teaching/scenarios/challenge-goals.js';
import { judgeChallengeAttempt } from '../../teaching/scenarios/challenge-verdict.js';
import { isBuiltInChallenge } from '../../teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES } from '../../teaching/scenarios/scenario-names.js';
import { expectationsOfStops } from '../../teaching/scenarios/scenario-stops.js';
import type { LoadWarnings } from '../../teaching/scenarios/load-warnings.js';
import { playScenario, type ScenarioOutcome } from '../../teaching/scenarios/play-scenario.js';
import { computeStepRanges } from '../../teaching/scenarios/lesson-step-ranges.js';
import { toMessageRef } from '../../core/simulation/world-draft.js';
import { SimulationTraceWriter } from '../../external/traces/trace-writer.js';
import type { CliOutput } from './output.js';
import { parseArguments } from './parse-arguments.js';
import { findDiskProblems } from '../../core/safety/disk-problems.js';
import { findScenario, formatProblem } from './find-scenario.js';

/*
 * `raftarium scenario FILE`: plays a scenario without a page. Prints its events as lines of JSON, and the results of
 * its expectations.
 */

/** Exit codes: all expectations were met, some were not, or the file could not be read whole. */
const EXIT_MET = 0;
const EXIT_MISSED = 1;
const EXIT_UNUSABLE = 2;

/** Runs `raftarium scenario` and returns the exit code. */
export async function runScenarioCommand(
  args: readonly string[],
  { out, err }: CliOutput,
): Promise<number> {
  const parsed = parseArguments(args, options, err);
  if (parsed === null) return EXIT_UNUSABLE;
  const { values, positionals } = parsed;
  if (values.help || values.list) {
    out(values.help ? words.help : SCENARIO_NAMES.join('\n'));
    return EXIT_MET;
  }
  const until = Number(values.until ?? 0);
  const isValidUntil = Number.isInteger(until) && until >= 0 && until <= MAX_UNTIL_MS;
  if (positionals.length !== 1) err(words.oneFile);
  else if (!isValidUntil) err(words.until);
  else return playOne(positionals[0] ?? '', until, values.trace === true, { out, err });
  return EXIT_UNUSABLE;
}

const options = {
  help: { type: 'boolean', short: 'h' },
  list: { type: 'boolean' },
  until: { type: 'string' },
  trace: { type: 'boolean' },
} as const;

const MAX_UNTIL_MS = 600_000;

async function playOne(
  name: string,
  until: number,
  asTrace: boolean,
  { out, err }: CliOutput,
): Promise<number> {
  const found = await findScenario(name);
  if ('errors' in found) {
    for (const error of found.errors) err(`${name}: ${error}`);
    return EXIT_UNUSABLE;
  }
  const { ignored = [], garbled = null, doubleTitles } = found;
  printNotes(name, { ignored, garbled, doubleTitles, difference: null }, err);
  // The page can open such a file, but a misspelt field may be the very thing that was to be checked.
  if (garbled !== null || ignored.length > 0) {
    err(words.notPlayed(name));
    return EXIT_UNUSABLE;
  }
  if (!('items' in found)) return playDocument(name, found.document, until, asTrace, { out, err });
  const { items } = found;
  const codes = items.map((item, i) => {
    if (!asTrace) out(JSON.stringify({ item: i + 1, kind: kindOfItem(item), title: item.title }));
    const { document } = contentOfItem(item);
    return document
      ? playDocument(`${name}, item ${i + 1}`, document, until, asTrace, { out, err })
      : EXIT_MET;
  });
  const problems = codes.filter((code) => code !== EXIT_MET).length;
  err(words.classSummary(name, items.length, problems));
  return items.length === 0 ? EXIT_UNUSABLE : Math.max(...codes);
}

function playDocument(
  name: string,
  document: ScenarioDocument,
  until: number,
  asTrace: boolean,
  { out, err }: CliOutput,
): number {
  const disks = findDiskProblems(document.run.origin);
  printNotes(name, { ignored: [], difference: null, disks }, err);
  const { runDescription } = document;
  if (runDescription?.lesson === undefined) {
    const expectations =
      runDescription === undefined ? [] : expectationsFromMetadata(runDescription);
    const code = playRun(name, document, expectations, until, asTrace, { out, err });
    if (code === EXIT_UNUSABLE) return code;
    return (
      checkBuiltInChallenge(name, document, until, err) ??
      Math.max(code, checkStops(name, document, err))
    );
  }
  const { lesson } = runDescription;
  const codes = lesson.parts.map((part, i) => {
    const runName = lesson.parts.length === 1 ? name : `${name}, run ${i + 1}`;
    const code = playRun(runName, part, part.expect, until, asTrace, { out, err });
    if (code !== EXIT_UNUSABLE && !asTrace) {
      computeStepRanges(part).forEach(({ begins, acts, ends, at, lacks }, j) =>
        out(JSON.stringify({ step: j + 1, begins, acts, ends, at, lacks })),
      );
    }
    return code;
  });
  const code = Math.max(...codes);
  if (code === EXIT_UNUSABLE || asTrace) return code;
  return Math.max(code, checkLessonSteps(name, lesson, err));
}

/** Judges an attempt at a built-in challenge as the page does. Returns null for any other scenario. */
function checkBuiltInChallenge(
  name: string,
  document: ScenarioDocument,
  until: number,
  err: CliOutput['err'],
): number | null {
  const challenge = document.runDescription?.name ?? null;
  if (!isBuiltInChallenge(challenge)) return null;
  const { statuses } = playScenario(document, CHALLENGE_GOALS[challenge], undefined, until);
  const actions = actionsLeadingTo(document.run, document.view.branch);
  const { solvedAt, voidedBy } = judgeChallengeAttempt(challenge, statuses, actions);
  if (solvedAt !== null) err(words.solved(name));
  else
    err(voidedBy === null ? words.unsolved(name) : words.voided(name, words.voidReasons[voidedBy]));
  return solvedAt === null ? EXIT_MISSED : EXIT_MET;
}

/** Checks the expectations of the scenario's stops in a separate run, so that they do not change the printed events. */
function checkStops(name: string, document: ScenarioDocument, err: CliOutput['err']): number {
  const expectations = expectationsOfStops(document.runDescription ?? {});
  if (expectations.length === 0) return EXIT_MET;
  const firstBranch = { ...document, view: RUN_FILE_DEFAULTS.view };
  let statuses: readonly ExpectationStatus[];
  try {
    ({ statuses } = playScenario(firstBranch, expectations));
  } catch (error) {
    return reportTooLong(name, error, err);
  }
  const missed = expectations.filter((_, i) => statuses[i]?.is !== 'met');
  for (const expectation of missed) err(words.missedAtStop(name, JSON.stringify(expectation)));
  return missed.length === 0 ? EXIT_MET : EXIT_MISSED;
}

function reportTooLong(name: string, error: unknown, err: CliOutput['err']): number {
  if (!(error instanceof RangeError)) throw error;
  err(`${name}: ${formatProblem({ kind: 'too-far', most: RUN_FILE_LIMITS.events })}`);
  return EXIT_UNUSABLE;
}

/** Reports problems with the steps of a lesson. */
function checkLessonSteps(name: string, lesson: Lesson, err: CliOutput['err']): number {
  const problemsInSteps = validateLesson(lesson);
  const warnings = [...buttonWarningsOf(lesson), ...findIneffectiveSettings(lesson)];
  printNotes(
    name,
    { ignored: [], difference: null, faults: [...warnings, ...problemsInSteps] },
    err,
  );
  const steps = lesson.parts.reduce((sum, part) => sum + part.steps.length, 0);
  const problems = problemsInSteps.length;
  err(words.stepSummary(name, steps, problems, warnings.length));
  return problems === 0 ? EXIT_MET : EXIT_MISSED;
}

const labelsOf = (command: SimulationCommand): readonly string[] =>
  [enCommandLabels, zhCommandLabels].map((labels) => commandLabel(labels, command));

function buttonWarningsOf({ parts }: Lesson): readonly LessonStepProblem[] {
  return parts.flatMap((part, i) => {
    const run = parts.length === 1 ? null : i + 1;
    return computeStepRanges(part).flatMap((range, j) =>
      findMislabelledStepButtons(part.steps[j]!, range, part.run, labelsOf).map((fault) => ({
        fault,
        run,
        step: j + 1,
      })),
    );
  });
}

function playRun(
  name: string,
  document: ScenarioDocument,
  expectations: readonly Expectation[],
  until: number,
  asTrace: boolean,
  { out, err }: CliOutput,
): number {
  const writer = new SimulationTraceWriter();
  const linesOf = (moment: Moment) =>
    asTrace ? writer.linesOf(moment.world) : [JSON.stringify(toEventJson(moment))];
  let ending: ScenarioOutcome;
  try {
    ending = playScenario(document, expectations, (moment) => linesOf(moment).forEach(out), until);
  } catch (error) {
    return reportTooLong(name, error, err);
  }
  const { statuses, last, time, difference } = ending;
  printNotes(name, { ignored: [], difference }, err);
  if (!asTrace) {
    statuses.forEach((status, i) =>
      out(JSON.stringify(toExpectationJson(expectations[i]!, status))),
    );
  }
  const met = statuses.filter(({ is }) => is === 'met').length;
  err(words.summary(name, met, statuses.length, last.world.events, time));
  return met === statuses.length ? EXIT_MET : EXIT_MISSED;
}

function printNotes(name: string, notes: LoadWarnings, err: CliOutput['err']): void {
  for (const sentence of formatFileWarnings(notes, fileProblemWords.en))
    err(`${name}: ${sentence}`);
}

function toEventJson({ world: { time, events, event } }: Moment) {
  const { facts, ...rest } = event;
  const { exchange, ...kind } = { exchange: null, ...rest };
  return {
    event: events,
    at: time,
    ...kind,
    ...(exchange !== null && { message: toMessageRef(exchange) }),
    facts,
  };
}

function toExpectationJson(expect: Expectation, { is, event, at, count }: ExpectationStatus) {
  return { expect, outcome: is, event, at, ...(counterNameOf(expect) !== null && { count }) };
}

const pluralize = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

const words = {
  help: `Plays a scenario without the page.

  ${formatCliInvocation('scenario')} FILE [--until MS] [--trace]
  ${formatCliInvocation('scenario')} --list

FILE is a scenario file, - for standard input, or the name of a scenario or lesson
that comes with Raftarium; --list lists the scenarios.
Each event is printed as a line of JSON, followed by the result of each expectation. For a lesson,
each run is played and each step is checked. For a class, each item is checked,
and its own runs are played.
The run ends after its last action or expectation, or at MS, whichever is later.
The expectations of a scenario's stops are checked too; those that fail are listed on standard error.
--trace prints the nodes' own records instead, which ${formatCliInvocation('judge')} can read.

The formats are described in:
  ${findDoc('docs/reference/scenarios.md')}
  ${findDoc('docs/reference/lessons.md')}
  ${findDoc('docs/reference/recordings.md')}

The exit code is 0 if everything is as expected, 1 if not, and 2 if the file cannot be read whole, for example
because a field is misspelt.`,
  oneFile: 'Which scenario? Name one file, or one scenario from --list. See --help.',
  until: `--until must be a whole number of ms, at most ${MAX_UNTIL_MS}.`,
  notPlayed: (name: string) =>
    `${name}: nothing was checked, because part of the file would be lost. Correct it, and try again.`,
  summary: (name: string, met: number, of: number, events: number, ms: number) =>
    `${name}: ${of === 0 ? '' : `${met} of ${pluralize(of, 'expectation')} met, in `}${pluralize(events, 'event')} up to ${ms} ms.`,
  classSummary: (name: string, items: number, problems: number) =>
    `${name}: a class of ${pluralize(items, 'item')}, ${problems === 0 ? 'no problems' : pluralize(problems, 'problem')}.`,
  solved: (name: string) => `${name}: the challenge is solved.`,
  unsolved: (name: string) => `${name}: the challenge is not solved.`,
  voided: (name: string, reason: string) =>
    `${name}: this attempt does not count, because it ${reason}.`,
  voidReasons: {
    bug: 'changes the bug',
    rules: 'edits a rule',
    cluster: 'starts a new cluster',
    disk: 'loses data from a disk',
    steps: 'takes too many steps',
  },
  missedAtStop: (name: string, claim: string) =>
    `${name}: a stop expects ${claim}, but that does not hold.`,
  stepSummary(name: string, steps: number, problems: number, warnings: number): string {
    const found = [
      ...(problems > 0 ? [pluralize(problems, 'problem')] : []),
      ...(warnings > 0 ? [pluralize(warnings, 'warning')] : []),
    ];
    return `${name}: ${pluralize(steps, 'step')}, ${found.join(', ') || 'no problems'}.`;
  },
};
