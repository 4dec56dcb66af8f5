import type { Subject } from '../../../teaching/scenarios/document.js';
import type { FigureRow, Wording } from '../../../teaching/scenarios/steps.js';
import { questionsIn } from '../../../teaching/scenarios/questions.js';
import type { Result, Solution } from '../../../formats/lesson-result.js';
import type { Submitted } from '../../../formats/parse-results.js';
import { lastingName } from './legacy-progress.js';
import { nameOf } from './progress.js';

/** The lesson or test of a result; undefined for challenges and for lessons made by users. */
export function subjectOf({ about, run }: Result, all: readonly Subject[]): Subject | undefined {
  return run === null ? all.find((one) => nameOf(one) === lastingName(about)) : undefined;
}

/** A result line that could be parsed, and its replayed solution if it is for a challenge. */
export interface Checked extends Submitted {
  readonly result: Result;
  readonly solution: Solution | null;
}

/** The latest attempt of a student at a lesson or challenge, and the number of all attempts. */
export interface Latest extends Checked {
  readonly attempts: number;
  readonly earliest: Result;
}

/** Lines without a date count as the oldest. Ties keep their order. */
export function latestIn(checked: readonly Checked[]): readonly Latest[] {
  const all = groupedBy(checked, ({ result: { who, word, about, version = '' } }) =>
    JSON.stringify([who, word, lastingName(about), version].map(plain)),
  );
  return [...all.values()].map((attempts) => {
    const inOrder = attempts.toSorted((a, b) => (a.result.at ?? 0) - (b.result.at ?? 0));
    return {
      ...(inOrder.at(-1) as Checked),
      attempts: inOrder.length,
      earliest: (inOrder[0] as Checked).result,
    };
  });
}

/** Removes differences in case, spacing and Unicode form. */
const plain = (name: string) => name.normalize('NFKC').trim().replaceAll(/\s+/g, ' ').toLowerCase();

/** The name of another student who submitted the same run for a challenge, or null. */
export function twinOf({ result, solution }: Checked, all: readonly Checked[]): string | null {
  const { about, who, run } = result;
  if (run === null) return null;
  const moves = solution?.moves;
  const twin = all.find(
    (other) =>
      other.result.about === about &&
      (other.result.run === run || (moves !== undefined && other.solution?.moves === moves)) &&
      plain(other.result.who) !== plain(who),
  );
  return twin?.result.who ?? null;
}

/** A question and a student's answer, as text. */
export interface Told {
  /** The same for all students who had this question. */
  readonly key: string;
  readonly ask: string;
  /** Null if the student did not choose an answer. */
  readonly said: string | null;
  /** Null for an answer in the student's own words. */
  readonly isRight: boolean | null;
}

/** Numbered placeholders, used if neither the result line nor the page has the text. */
interface Numbered {
  readonly question: (number: number) => string;
  readonly answer: (number: number) => string;
}

/** All questions of a result with their answers. For custom lessons, the texts come from the result line. */
export function toldIn(
  { about, first, right, version = '', told, wrote = [] }: Result,
  subject: Subject | undefined,
  say: (wording: Wording) => string,
  words: Numbered,
): readonly Told[] {
  const questions = subject?.lesson === undefined ? [] : questionsIn(subject.lesson);
  const choices = right.flatMap((correct, id) => {
    const said = first[id] ?? null;
    if (correct === null && said === null) return [];
    const known = questions.find((one) => one.id === id);
    const [ask = known && `${inText(known.figure)}${say(known.ask)}`, answer] = told?.[id] ?? [];
    const chosen = known?.answers.find((one) => one.id === said);
    return [
      {
        key: JSON.stringify([about, version, id]),
        ask: ask ?? words.question(id + 1),
        said: said === null ? null : answer || (chosen ? say(chosen.say) : words.answer(said + 1)),
        isRight: said !== null && said === correct,
      },
    ];
  });
  const written = wrote.map(([ask, said], i) => ({
    key: JSON.stringify([about, version, 'wrote', i]),
    ask,
    said: said || null,
    isRight: null,
  }));
  return [...choices, ...written];
}

/** The logs drawn for a question, which distinguish it from similar ones: `[S1 1 1 2 4] [S2 1 – 2] `. */
const inText = (figure: readonly FigureRow[]) =>
  figure
    .map(
      ({ name, log }) =>
        `[${[name, ...log.map((term) => (term === null ? '–' : `t${term}`))].join(' ')}] `,
    )
    .join('');

/** The challenge from a file that the teacher has open. */
export interface Original extends Pick<Result, 'about' | 'version'> {
  readonly task: string;
}

/**
 * Marks a run whose starting point or goals differ from the teacher's challenge or, if that is not open, from the other
 * students' runs.
 */
export type OtherTask = 'notYours' | 'otherTask';

const challengeOf = ({ about, version }: Pick<Result, 'about' | 'version'>) =>
  JSON.stringify([about, version]);

/**
 * The mismatches by result line. Without the original, the expected task is the one that the most runs have; a tie
 * marks all of them.
 */
export function otherTasksIn(
  checked: readonly Checked[],
  original: Original | null,
): ReadonlyMap<string, OtherTask> {
  const all = checked.filter(({ solution }) => solution?.task != null);
  return new Map(
    [...groupedBy(all, ({ result }) => challengeOf(result))].flatMap(([key, lines]) => {
      const tasks = groupedBy(lines, ({ solution }) => solution?.task ?? '');
      const [most, next] = [...tasks].toSorted(([, a], [, b]) => b.length - a.length);
      const isKnown = original !== null && challengeOf(original) === key;
      const counts = isKnown ? original.task : most?.[1].length !== next?.[1].length && most?.[0];
      return lines
        .filter(({ solution }) => solution?.task !== counts)
        .map(({ line }) => [line, isKnown ? 'notYours' : 'otherTask'] as const);
    }),
  );
}

/** The items with the same key, in the order in which the keys first appear. */
export function groupedBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return groups;
}
