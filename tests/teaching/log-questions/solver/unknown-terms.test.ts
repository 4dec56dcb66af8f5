import { expect, it } from 'vitest';
import { formatLogSheetHash } from '../../../../src/app/urls/log-sheet-hash.js';
import { parseLogSheetHash } from '../../../../src/formats/parse-logs-link.js';
import { electionTermPhrases } from '../../../../src/i18n/describe/log-answers.js';
import type { LogQuestion } from '../../../../src/teaching/log-questions/log-question.js';
import { answerLogQuestion } from '../../../../src/teaching/log-questions/solver/answer-log-question.js';
import { createRandom } from '../../../truth/runs.js';
import { impossibleAnswer, possibleAnswer, questionOf } from '../ask.js';

const canOccur = (question: LogQuestion): boolean => answerLogQuestion(question).possible;

it('still checks the terms that are known', () => {
  expect(impossibleAnswer('1 2 | 1 | 1 | currentTerm: 1 2 -').reason.kind).toBe('term-ahead');
});

it('lets a leader of unknown term be one that others have left behind', () => {
  const { tenures } = possibleAnswer('1 | 1 2 | 1 2 | currentTerm: - 2 2 | leader: S1');
  expect(tenures.find(({ leader }) => leader === 0)?.term).toBe(1);
});

it.each([
  ['1 | 1 | - | currentTerm: 1 - 0', true],
  ['1 | - | - | currentTerm: - 0 0', false],
  ['- | - | - | currentTerm: - 1 0 | leader: S1', true],
  ['- | - | - | currentTerm: - 0 0 | leader: S1', false],
  ['1 | 1 | 1 | currentTerm: 3 - 1 | leader: S1', true],
  ['1 | 1 | 1 | currentTerm: - 1 1 | leader: S2', true],
])('needs a majority that may have reached the leader’s term: %s', (text, isPossible) => {
  expect(canOccur(questionOf(text))).toBe(isPossible);
});

it('gives a leader of unknown term the lowest term that it can have won', () => {
  const { tenures } = possibleAnswer('1 2 | 1 2 | 1 | currentTerm: - 5 5 | leader: S1');
  expect(tenures.findLast(({ leader }) => leader === 0)?.term).toBe(2);
});

it('names no term for an election if a voter’s term is unknown', () => {
  const text = '1 | 1 | 1 | currentTerm: 1 5 -';
  const answer = possibleAnswer(text);
  expect(answer.elections.map(({ termToReach }) => termToReach)).toEqual([null, null, null]);
  expect(electionTermPhrases(questionOf(text), answer)).toEqual([]);
});

it('keeps an unknown term in a link', () => {
  const sheet = { question: questionOf('1 | 1 | - | currentTerm: 1 - 0'), hidden: [] };
  expect(parseLogSheetHash(formatLogSheetHash(sheet))).toEqual(sheet);
});

it(
  'finds logs possible exactly if they are so with some values of the unknown terms',
  { tags: 'slow' },
  () => {
    const { pick } = createRandom(1);
    const terms = [0, 1, 2, 3, 4, 5, 6, 7, 8];
    const verdicts = Array.from({ length: 300 }, () => {
      const logs = [0, 1, 2].map(() => pick([[], [1], [1, 1], [1, 2], [1, 3], [2], [3]]));
      const currentTerms = [null, pick([1, 2, 3, 4]), pick([null, 1, 2, 3, 4])];
      const leader = pick([undefined, 0, 1]);
      const question = { logs, currentTerms, ...(leader !== undefined && { leader }) };
      const canBeFilled = terms.some((first) =>
        terms.some((last) =>
          canOccur({
            ...question,
            currentTerms: [first, currentTerms[1]!, currentTerms[2] ?? last],
          }),
        ),
      );
      expect([question, canOccur(question)]).toEqual([question, canBeFilled]);
      return canBeFilled;
    });
    expect(new Set(verdicts).size).toBe(2);
  },
);
