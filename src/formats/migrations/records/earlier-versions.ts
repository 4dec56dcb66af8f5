/*
 * The released versions of built-in lessons that have been replaced. A lesson needs a new version only if a question or
 * an answer changes its meaning. See "Add or change a lesson" in docs/recipes.md.
 */

export interface EarlierVersion {
  readonly name: string;
  /** A lesson's first version has none. */
  readonly version?: string;
  readonly steps: number;
  /** The id of each question's correct answer, indexed by the question's id; null if no question has this id. */
  readonly correctAnswers: readonly (number | null)[];
  /** The ids that a later version gave to a question with another meaning, or with other answers. */
  readonly reusedIds?: readonly number[];
  /** A later version that asks exactly the same questions, so that the results of both are comparable. */
  readonly sameAs?: string;
}

/** The versions of one lesson are listed oldest first. */
const EARLIER_VERSIONS: readonly EarlierVersion[] = [
  { name: 'one-two', steps: 13, correctAnswers: [1, 1, 2, 1], sameAs: '2' },
  { name: 'leader', steps: 12, correctAnswers: [1, 1, 0, 0, 1, 0, 0, 1, 0, 0], reusedIds: [7] },
  { name: 'leader-dies', steps: 10, correctAnswers: [0, 1, 0, 0, 1, 0], reusedIds: [2] },
  { name: 'two-leaders', steps: 12, correctAnswers: [1, 0, 1, 1, 0, 1, 0], sameAs: '2' },
  { name: 'two-leaders', version: '2', steps: 12, correctAnswers: [1, 0, 1, 1, 0, 1, 0] },
  { name: 'five-logs', steps: 13, correctAnswers: [1, 1, 0, 1, 0, 2, 0, 1, 0, 1, 0] },
  {
    name: 'five-logs',
    version: '2',
    steps: 13,
    correctAnswers: [1, null, null, 1, 0, 2, 0, 1, 0, 1, 0, 1, 0, 1],
  },
  { name: 'disk', steps: 12, correctAnswers: [0, 1, 1, 1, 2, 0, 1] },
  { name: 'own-term', steps: 14, correctAnswers: [0, 1, 0, 1, 0, 0, 1] },
  { name: 'figure-2', steps: 8, correctAnswers: [1, 0, 2, 0, 1, 2, 1] },
  { name: 'figure-2', version: '2', steps: 8, correctAnswers: [1, 0, null, 0, 1, 2, 1, 0] },
  {
    name: 'came-back',
    steps: 9,
    correctAnswers: [1, 1, 0, 1, 0, 1],
    reusedIds: [0, 1, 2, 3, 4, 5],
  },
  { name: 'still-true', steps: 11, correctAnswers: [1, 0, 1, 1, 0], reusedIds: [0, 1, 2, 3, 4] },
  { name: 'handing-over', steps: 10, correctAnswers: [1, 0, 1, 0, 1], reusedIds: [0, 1, 2, 3, 4] },
  {
    name: 'log-grows',
    steps: 10,
    correctAnswers: [1, 1, 0, 1, 0, 1, 1],
    reusedIds: [0, 1, 2, 3, 4, 5, 6],
  },
  {
    name: 'only-once',
    steps: 9,
    correctAnswers: [1, 1, 0, 0, 1, 0],
    reusedIds: [0, 1, 2, 3, 4, 5],
  },
  {
    name: 'fourth-server',
    steps: 13,
    correctAnswers: [1, 0, 0, 0, 1, 1],
    reusedIds: [0, 1, 2, 3, 4, 5],
  },
  { name: 'test-b', steps: 14, correctAnswers: [1, 0, 2, 1, 0, 1, 2, 2, 0, 2, 1, 0, 1, 2] },
];

/** Lists the versions that came before a version of a lesson, oldest first. An old link can hold any version. */
export function versionsBefore(
  name: string,
  version: string | undefined,
): readonly EarlierVersion[] {
  const all = EARLIER_VERSIONS.filter((one) => one.name === name);
  const index = all.findIndex((one) => one.version === version);
  return index === -1 ? all : all.slice(0, index);
}

/** Returns the version with whose results a result is marked. That is its own, unless a later one asks the same. */
export const versionForMarking = (name: string, version: string | undefined): string | undefined =>
  EARLIER_VERSIONS.find((one) => one.name === name && one.version === version)?.sameAs ?? version;
