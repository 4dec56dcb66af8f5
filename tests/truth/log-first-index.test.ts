/* Logs that start at a later index are compared with the same logs written out from index 1. */
import { expect, it } from 'vitest';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import * as describeLogs from '../../src/i18n/describe/log-answers.js';
import { formatPhrases, type Phrase } from '../../src/i18n/phrases.js';
import { withEarlierEntries } from '../../src/teaching/log-questions/earlier-entries.js';
import type { LogQuestion } from '../../src/teaching/log-questions/log-question.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { LeaderTenureSimulator } from '../../src/teaching/log-questions/witness/witness-player.js';
import { possibleAnswer, questionOf } from '../teaching/log-questions/ask.js';
import { everyDrawing, toTerms } from '../teaching/log-questions/solver/brute-force.js';

const say = (phrases: readonly Phrase[]): string => formatPhrases(logAnswerWords.en, phrases);
const headlineOf = (question: LogQuestion): string =>
  say(describeLogs.logHeadlinePhrases(question, answerLogQuestion(question)));

/** Returns the sentences with an index or a length, except those about the first `skipped` entries. */
function sentencesOf(question: LogQuestion, skipped: number): readonly string[] {
  const answer = answerLogQuestion(question);
  if (!answer.possible) return ['impossible'];
  const votes = answer.elections.flatMap((election) => election.votes);
  return [
    ...votes.map((vote) => say([describeLogs.logVotePhrase(question, vote)])),
    ...answer.entries
      .filter(({ index }) => index > skipped)
      .map((entry) => say(describeLogs.entryVerdictPhrases(question, answer, entry))),
  ];
}

it('The answers from index 4 are those of the whole logs, if the servers share three earlier entries', () => {
  const drawings = everyDrawing({ servers: 3, terms: 3, entries: 2 })
    .map((logs) => logs.map((log) => toTerms(log).map((term) => term + 1)))
    .filter((logs) => logs.every(({ length }) => length > 0));
  expect(drawings.length).toBeGreaterThan(100);
  for (const logs of drawings) {
    const whole = { logs: logs.map((log) => [1, 1, 1, ...log]) };
    expect(sentencesOf({ logs, firstIndex: 4 }, 0)).toEqual(sentencesOf(whole, 3));
  }
});

it.each([
  ['3 4 | 3 2 | 3', 'In S2’s log, entry 11 is from term 2'],
  ['3 4 | 2 4 | 3', 'both have entry 11 from term 4, but differ at index 10'],
  ['3 4 | 3 5 | 3 6', 'started with the log [… 3]'],
  ['1 2 4 | 1 2 | 1 2 | 1 | 1 3', 'Entry 11 from term 2 is on 3 of 5 servers'],
])('The headline for %s from index 10 says %j', (text, sentence) => {
  expect(headlineOf({ ...questionOf(text), firstIndex: 10 })).toContain(sentence);
});

it('Logs are impossible only on a condition if other earlier entries make them possible', () => {
  const headline = headlineOf({ logs: [[3], [4], [5]], firstIndex: 2 });
  expect(headline).toContain('These logs cannot occur if all servers share entry 1.');
  expect(headline).toContain('started with only entry 1');
  expect(answerLogQuestion(questionOf('3 3 | 4 4 | 4 5')).possible).toBe(true);
});

it.each([
  ['3 3 | 3 | 3 4', false],
  ['3 3 | 3 | 4', true],
  ['3 3 | 3 | -', true],
])('The answers for %s state an assumption unless Log Matching proves it', (text, isStated) => {
  const headline = headlineOf({ ...questionOf(text), firstIndex: 10 });
  expect(headline.includes('assume that all servers share entries 1 to 9')).toBe(isStated);
});

it('A log without a given entry is not called empty', () => {
  const sentences = sentencesOf({ logs: [[3], [3], []], firstIndex: 10 }, 0);
  expect(sentences).toContain('S3 votes for S1: S3 has only entries 1 to 9.');
  expect(sentences).toContain('S1 rejects S3: S3 has only entries 1 to 9, and S1 has more.');
});

it('Logs from index 0 keep their numbers and their lengths, and say that a run has others', () => {
  const question = questionOf('index: 0 1\nS1: 1 1\nS2: 1\nS3: 1');
  expect(sentencesOf(question, 0).join()).toMatch(
    /2 entries against 1.*Entry 0 from term 1 is safe/,
  );
  expect(say(describeLogs.namesInRunPhrases(question))).toContain('your entry 0 is its entry 1');
});

it.each([
  '3 3 4 | 3 3 4 4 | 3',
  '3 | 4 | -',
  '3 | 3 | - | currentTerm: 3 3 2',
  '- | - | -',
  '- | - | - | currentTerm: 5 | leader: S2',
  '2 | 2 3 | 2 3 | currentTerm: 2 3 3 | leader: S1',
])(
  'The way to %s from index 4 works in the simulation, and uses the term that it names',
  (text) => {
    const [question, answer] = [{ ...questionOf(text), firstIndex: 4 }, possibleAnswer(text)];
    const whole = withEarlierEntries(question, answer);
    const sentence = say(describeLogs.possibilityPhrases(question, answer, whole.tenures));
    const term = Number(
      /No term is given for entries 1 to 3, so it uses term (\d+)/.exec(sentence)?.[1],
    );
    const player = new LeaderTenureSimulator(whole.question);
    player.playPast(whole.tenures);
    expect(player.logs).toEqual(question.logs.map((log) => [term, term, term, ...log]));
    expect(whole.nextTerm).toBeGreaterThan(term);
  },
);
