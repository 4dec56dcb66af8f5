import { loadScenario } from '../teaching/scenarios/load-scenario.js';
import { textInFirstLanguage } from '../teaching/scenarios/lesson-steps.js';
import { isBuiltInChallenge } from '../teaching/scenarios/scenario-names.js';
import { playScenario } from '../teaching/scenarios/play-scenario.js';
import type { Expectation } from '../teaching/scenarios/expectation.js';
import type { ScenarioDocument } from '../teaching/scenarios/scenario-document.js';
import type { RunData } from '../core/history/run.js';
import type { UserCommandAtEvent } from '../core/history/run-source.js';
import {
  integerRangeValidator,
  objectValidator,
  tryValidate,
} from '../core/history/json-validators.js';
import {
  validateTasks,
  type ExerciseTask,
} from '../teaching/log-questions/exercises/exercise-task.js';
import { fromBase64Url, toBase64Url } from './deflate-base64url.js';
import { decodeRunLink } from './run-link.js';

/** A submitted result: a line of text with the student, the lesson and the answers. */
export interface LessonResult {
  /** The stable name of the lesson or challenge. Old lines contain the English title of the lesson instead. */
  readonly about: string;
  readonly studentName: string;
  /** A code word from the teacher. It is empty except in results from earlier releases. */
  readonly word: string;
  /** The id of the first answer to each question, indexed by question id; null if there was none. */
  readonly firstAnswers: readonly (number | null)[];
  /** The ids of the correct answers; null if no question has this id. */
  readonly correctAnswers: readonly (number | null)[];
  readonly minutes: number;
  /** The run that solves a challenge, in the format of a link. */
  readonly run: string | null;
  /**
   * When the line was created, in seconds since 1970. Lines from the first release lack this field and all later
   * fields.
   */
  readonly at?: number;
  /** The version of a teacher's lesson or challenge, or of a built-in lesson that was rewritten. */
  readonly version?: string;
  /** The texts of a teacher's questions and chosen answers; null for unused ids. */
  readonly answerTexts?: readonly (QuestionAndAnswer | null)[];
  /** The lesson's title. `wrote` holds the questions that the student answered in their own words. */
  readonly title?: string;
  readonly wrote?: readonly QuestionAndAnswer[];
  /** How often the student cleared their answers before this attempt; missing if never, and in older lines. */
  readonly restarts?: number;
  /** The submitted tasks of a log exercise. The result's `version` is then the assignment's code. */
  readonly exercise?: SubmittedExercise;
}

/** A submitted log exercise. It includes the logs, so that it can be graded even after the generator has changed. */
export interface SubmittedExercise {
  /** The version of the generator that made the tasks. */
  readonly generator: number;
  readonly tasks: readonly ExerciseTask[];
}

/** The value of `LessonResult.about` for a log exercise. */
export const EXERCISE_RESULT_NAME = 'log-exercise';

export const submittedExerciseValidator = objectValidator<SubmittedExercise>({
  generator: integerRangeValidator(1, Number.MAX_SAFE_INTEGER),
  tasks: validateTasks,
});

/** A question and the chosen answer, in the student's language. The answer is empty if there was none. */
export type QuestionAndAnswer = readonly [ask: string, said: string];

export const RESULT_LINE_PREFIX = 'R1.';

/** Formats a result as a line with a prefix, the content, and a checksum against damage. */
export function formatResultLine(result: LessonResult): string {
  const { about, studentName, word, firstAnswers, correctAnswers, minutes, run } = result;
  const { at, version, answerTexts, title, wrote, restarts, exercise } = result;
  const required = [about, studentName, word, firstAnswers, correctAnswers, minutes, run];
  const optional = [at, version, answerTexts, title, wrote, restarts, exercise];
  const packed = JSON.stringify([
    ...required,
    ...optional.slice(0, optional.findLastIndex((one) => one !== undefined) + 1),
  ]);
  const text = toBase64Url(new TextEncoder().encode(packed));
  return `${RESULT_LINE_PREFIX}${text}.${resultChecksum(text)}`;
}

/** Parses a submitted line. Returns null if it is not a result or its checksum is wrong. */
export function parseResultLine(line: string): LessonResult | null {
  const [prefix, text = '', checksum] = line.trim().split('.');
  if (`${prefix}.` !== RESULT_LINE_PREFIX || checksum !== resultChecksum(text)) return null;
  try {
    const packed: unknown = JSON.parse(new TextDecoder().decode(fromBase64Url(text)));
    if (!Array.isArray(packed)) return null;
    const [about, studentName, word, firstAnswers, correctAnswers, minutes, run, ...optional] =
      packed as unknown[];
    const [at, version, answerTexts, title, wrote, restarts, packedExercise] = optional;
    const isResult =
      [about, studentName, word].every((one) => typeof one === 'string') &&
      isNumberList(firstAnswers) &&
      isNumberList(correctAnswers) &&
      typeof minutes === 'number' &&
      (run === null || typeof run === 'string');
    const exercise = tryValidate((ctx) => submittedExerciseValidator(packedExercise, '', ctx));
    const needsExercise = about === EXERCISE_RESULT_NAME || packedExercise !== undefined;
    if (!isResult || (needsExercise && !exercise.ok)) return null;
    return {
      ...({ about, studentName, word, firstAnswers, correctAnswers, minutes, run } as LessonResult),
      ...(Number.isSafeInteger(at) && { at: at as number }),
      ...(typeof version === 'string' && { version }),
      ...(isAnswerList(answerTexts) && { answerTexts }),
      ...(typeof title === 'string' && { title }),
      ...(isAnswerList(wrote) && { wrote: wrote.filter((one) => one !== null) }),
      ...(Number.isSafeInteger(restarts) && Number(restarts) > 0 && { restarts: Number(restarts) }),
      ...(exercise.ok && { exercise: exercise.value }),
    };
  } catch {
    return null;
  }
}

/** Number of correct answers, and number of questions. */
export function scoreLessonResult({
  firstAnswers,
  correctAnswers,
}: Pick<LessonResult, 'firstAnswers' | 'correctAnswers'>) {
  const questions = correctAnswers.filter((one) => one !== null).length;
  return {
    right: firstAnswers.filter((chosen, i) => chosen !== null && chosen === correctAnswers[i])
      .length,
    questions,
  };
}

const isNumberList = (list: unknown): boolean =>
  Array.isArray(list) && list.every((one) => one === null || Number.isInteger(one));

const isAnswerList = (list: unknown): list is readonly (QuestionAndAnswer | null)[] =>
  Array.isArray(list) &&
  list.every(
    (one: unknown) =>
      one === null ||
      (Array.isArray(one) && one.length === 2 && one.every((text) => typeof text === 'string')),
  );

/** An FNV-1a checksum. It finds typing mistakes and missing parts, but does not prevent cheating. */
export function resultChecksum(text: string): string {
  let sum = 0x811c9dc5;
  for (const character of text) sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (sum >>> 0).toString(36);
}

/** A submitted run that was replayed. */
export interface ReplayedChallengeSolution {
  /** The number of steps with which it solves its challenge; null if it does not. */
  readonly steps: number | null;
  /** Identifies the starting point and goals of a challenge from a file, which the run itself contains. */
  readonly task: string | null;
  /**
   * The solving actions and their times, for detecting copied solutions. Pauses are not included. The field is omitted
   * if the student took every action at the start of the challenge, because independent solutions are then often
   * identical.
   */
  readonly moves?: string;
}

/**
 * Replays a student's submitted run, or returns null if its challenge is unknown. The run counts as a solution only if
 * it has the challenge's starting state and reaches the goal.
 */
export async function replayChallengeSolution({
  about,
  run,
}: Pick<LessonResult, 'about' | 'run'>): Promise<ReplayedChallengeSolution | null> {
  const parsed = run === null ? null : await decodeRunLink(run);
  if (parsed === null || !parsed.ok) return null;
  const { runDescription, run: data, view } = parsed.value;
  const { name = null, title = null, challenge } = runDescription ?? {};
  const builtIn = isBuiltInChallenge(name) ? loadScenario(name) : null;
  if (builtIn === null && challenge === undefined) return null;
  if (about !== (builtIn === null ? textInFirstLanguage(title ?? '') : name)) return null;
  const goals = (builtIn === null ? runDescription : builtIn.runDescription)?.expect ?? [];
  const originJson = JSON.stringify(data.origin);
  if (builtIn !== null && JSON.stringify(builtIn.run.origin) !== originJson) return null;
  const task = builtIn === null ? resultChecksum(`${originJson} ${JSON.stringify(goals)}`) : null;
  const solvedAt = findSolvingEvent(parsed.value, goals);
  if (solvedAt === null) return { steps: null, task };
  const actions = actionsLeadingTo(data, view.branch);
  const steps = actions.filter(({ after }) => after < solvedAt).length;
  const moves = actions.map(({ timed }) => timed);
  const opensAt = (builtIn ?? challenge)?.from ?? 0;
  const isDistinctive = moves.some(({ at }) => at > opensAt);
  return { steps, task, ...(isDistinctive && { moves: JSON.stringify(moves) }) };
}

/** The event at which the last goal is met; null if one is missed, or if the run is too long. */
function findSolvingEvent(
  document: ScenarioDocument,
  goals: readonly Expectation[],
): number | null {
  try {
    const { statuses } = playScenario(document, goals);
    if (statuses.some(({ is }) => is !== 'met')) return null;
    return Math.max(0, ...statuses.map(({ event }) => event ?? 0));
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** A branch's actions, after those that it shares with its ancestors. */
function actionsLeadingTo(run: RunData, branch: number): readonly UserCommandAtEvent[] {
  const { parent, fork, actions } = run.branches[branch]!;
  const inherited = parent === null ? [] : actionsLeadingTo(run, parent);
  return [...inherited.filter(({ after }) => after < fork), ...actions];
}
