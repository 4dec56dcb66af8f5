import { scenarioCalled } from '../teaching/scenarios/library.js';
import { firstText } from '../teaching/scenarios/steps.js';
import { isChallenge } from '../teaching/scenarios/names.js';
import { play } from '../teaching/scenarios/play.js';
import type { Timed } from '../core/simulation/command.js';
import { fromBase64Url, toBase64Url } from './deflate.js';
import { fromLink } from './link.js';

/** A submitted result: a line of text with the student, the lesson and the answers. */
export interface Result {
  /** The stable name of the lesson or challenge. Old lines contain the English title of the lesson instead. */
  readonly about: string;
  readonly who: string;
  /** The code that the teacher gave to the class. */
  readonly word: string;
  /** The id of the first answer to each question, indexed by question id; null if there was none. */
  readonly first: readonly (number | null)[];
  /** The ids of the correct answers; null if no question has this id. */
  readonly right: readonly (number | null)[];
  readonly minutes: number;
  /** The run that solves a challenge, in the format of a link. */
  readonly run: string | null;
  /** When the line was made, in seconds since 1970. Lines of the first version lack this and the following. */
  readonly at?: number;
  /** The version of a lesson or challenge that is not part of the page. */
  readonly version?: string;
  /** The texts of such a lesson's questions and chosen answers; null for unused ids. */
  readonly told?: readonly (ToldAnswer | null)[];
  /** Its title, and the questions that the student answered in their own words. */
  readonly title?: string;
  readonly wrote?: readonly ToldAnswer[];
  /** How often the student cleared their answers before this attempt; missing if never, and in older lines. */
  readonly restarts?: number;
}

/** A question and the chosen answer, in the student's language. The answer is empty if there was none. */
export type ToldAnswer = readonly [ask: string, said: string];

export const MARK = 'R1.';

/** Formats a result as a line with a prefix, the content, and a checksum against damage. */
export function toLine(result: Result): string {
  const { about, who, word, first, right, minutes, run, at, version, told, title, wrote } = result;
  const known = [about, who, word, first, right, minutes, run];
  const more = [at, version, told, title, wrote, result.restarts];
  const packed = JSON.stringify([
    ...known,
    ...more.slice(0, more.findLastIndex((one) => one !== undefined) + 1),
  ]);
  const text = toBase64Url(new TextEncoder().encode(packed));
  return `${MARK}${text}.${sumOf(text)}`;
}

/** Null if the line is not a result, or if it was changed. */
export function fromLine(line: string): Result | null {
  const [mark, text = '', sum] = line.trim().split('.');
  if (`${mark}.` !== MARK || sum !== sumOf(text)) return null;
  try {
    const packed: unknown = JSON.parse(new TextDecoder().decode(fromBase64Url(text)));
    if (!Array.isArray(packed)) return null;
    const [
      about,
      who,
      word,
      first,
      right,
      minutes,
      run,
      at,
      version,
      told,
      title,
      wrote,
      restarts,
    ] = packed as unknown[];
    const isResult =
      [about, who, word].every((one) => typeof one === 'string') &&
      areNumbers(first) &&
      areNumbers(right) &&
      typeof minutes === 'number' &&
      (run === null || typeof run === 'string');
    if (!isResult) return null;
    return {
      ...({ about, who, word, first, right, minutes, run } as Result),
      ...(Number.isSafeInteger(at) && { at: at as number }),
      ...(typeof version === 'string' && { version }),
      ...(areTold(told) && { told }),
      ...(typeof title === 'string' && { title }),
      ...(areTold(wrote) && { wrote: wrote.filter((one) => one !== null) }),
      ...(Number.isSafeInteger(restarts) && Number(restarts) > 0 && { restarts: Number(restarts) }),
    };
  } catch {
    return null;
  }
}

/** Number of correct answers, and number of questions. */
export function scoreOf({ first, right }: Pick<Result, 'first' | 'right'>) {
  const questions = right.filter((one) => one !== null).length;
  return { right: first.filter((said, i) => said !== null && said === right[i]).length, questions };
}

const areNumbers = (list: unknown): boolean =>
  Array.isArray(list) && list.every((one) => one === null || Number.isInteger(one));

const areTold = (list: unknown): list is readonly (ToldAnswer | null)[] =>
  Array.isArray(list) &&
  list.every(
    (one: unknown) =>
      one === null ||
      (Array.isArray(one) && one.length === 2 && one.every((text) => typeof text === 'string')),
  );

/** An FNV-1a checksum. It finds typing mistakes and missing parts, but does not prevent cheating. */
export function sumOf(text: string): string {
  let sum = 0x811c9dc5;
  for (const character of text) sum = Math.imul(sum ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (sum >>> 0).toString(36);
}

/** A submitted run that was replayed. */
export interface Solution {
  /** The number of steps with which it solves its challenge; null if it does not. */
  readonly steps: number | null;
  /** Identifies the starting point and goals of a challenge from a file, which the run itself contains. */
  readonly task: string | null;
  /**
   * The actions that solve it and their times, without the moment at which the student paused. Missing if all of them
   * were taken at the opening moment, where students often do the same without copying.
   */
  readonly moves?: string;
}

/**
 * Replays a submitted run. It only counts if it starts like its challenge and reaches the goal. Null if there is no such
 * challenge.
 */
export async function solutionOf({
  about,
  run,
}: Pick<Result, 'about' | 'run'>): Promise<Solution | null> {
  const read = run === null ? null : await fromLink(run);
  if (read === null || !read.ok) return null;
  const { subject, run: data, view } = read.value;
  const { name = null, title = null, challenge } = subject ?? {};
  const known = isChallenge(name) ? scenarioCalled(name) : null;
  if (known === null && challenge === undefined) return null;
  if (about !== (known === null ? firstText(title ?? '') : name)) return null;
  const goals = (known === null ? subject : known.subject)?.expect ?? [];
  const begun = JSON.stringify(data.origin);
  if (known !== null && JSON.stringify(known.run.origin) !== begun) return null;
  const task = known === null ? sumOf(`${begun} ${JSON.stringify(goals)}`) : null;
  try {
    const { standings } = play(read.value, goals);
    if (standings.some(({ is }) => is !== 'met')) return { steps: null, task };
  } catch (error) {
    if (error instanceof RangeError) return { steps: null, task };
    throw error;
  }
  let steps = 0;
  const moves: Timed[] = [];
  let until = Infinity;
  for (let at: number | null = view.branch; at !== null; at = data.branches[at]?.parent ?? null) {
    const { actions = [], fork = 0 } = data.branches[at] ?? {};
    steps += actions.length;
    moves.unshift(...actions.filter(({ after }) => after < until).map(({ timed }) => timed));
    until = Math.min(until, fork);
  }
  const opens = (known ?? challenge)?.from ?? 0;
  const isTelling = moves.some(({ at }) => at > opens);
  return { steps, task, ...(isTelling && { moves: JSON.stringify(moves) }) };
}

/** The number of steps with which a submitted run solves its challenge, or null. */
export const stepsOf = async (result: Result): Promise<number | null> =>
  (await solutionOf(result))?.steps ?? null;
