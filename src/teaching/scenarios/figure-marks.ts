/* What the feedback in the built-in lessons points at, if the question's picture is a table of logs. */

/** Maps the name of a row to the indexes of its marked entries. */
export type FigureMarks = Readonly<Record<string, readonly number[]>>;

/** Stands among a row's indexes for the server's name. */
export const NAME = 0;

type MarksByAnswer = Readonly<Record<number, FigureMarks>>;

/**
 * Maps a `lessonVersionKey` to its questions and their answers, by id. The right answer's marks are always shown, so a
 * wrong answer lists only what its feedback adds.
 */
// oxfmt-ignore
export const FIGURE_MARKS: Readonly<Record<string, Readonly<Record<number, MarksByAnswer>>>> = {
  '30-minutes': {
    27: { 0: { S1: [NAME, 4], S3: [3] }, 1: { S5: [5] }, 2: { S2: [3] } },
    28: { 2: { S1: [NAME], S2: [NAME], S3: [NAME], S4: [5], S5: [2] } },
    29: { 2: { S1: [3], S2: [3], S3: [3] }, 3: { S1: [4], S2: [4], S5: [4] } },
    30: { 1: { S1: [1, 2, 3], S2: [1, 2, 3] } },
  },
  'leader-dies@2': {
    5: { 0: { S4: [3], S5: [4] } },
  },
  'five-logs@3': {
    17: { 0: { S1: [2, 3] }, 1: { S2: [1] }, 2: { S3: [NAME, 2, 3] }, 3: { S4: [1, 2, 3, 4, 5] } },
    4: { 0: { S2: [1], '?': [1] } },
    18: { 0: { S1: [5, 6] }, 1: { S2: [3] }, 2: { S3: [1, 2], S5: [1, 2] }, 3: { S4: [NAME, 2, 3], S5: [2, 3] } },
  },
  'own-term@2': {
    2: { 0: { S2: [2], S3: [2], S5: [NAME, 2] } },
    10: { 0: { S1: [2], S3: [NAME], S4: [NAME], S5: [NAME] } },
    11: { 1: { S1: [3, 4, 5], S3: [NAME], S4: [NAME], S5: [NAME, 3] }, 3: { S2: [5] } },
    12: { 0: { S3: [NAME, 5] }, 2: { S1: [4], S2: [4], S4: [4] }, 3: { S1: [5] } },
  },
  'figure-2@3': {
    9: { 1: { S1: [3], S2: [3] }, 2: { S1: [5], S2: [5] }, 3: { S1: [5] } },
  },
};
