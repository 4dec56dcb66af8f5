import { expect, it } from 'vitest';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import * as describeLogs from '../../src/i18n/describe/log-answers.js';
import { formatPhrase, type Phrase } from '../../src/i18n/phrases.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/answer-log-question.js';
import { withLogsBefore } from '../../src/teaching/log-questions/term-logs.js';
import { entryRangesOf } from '../../src/teaching/log-questions/entry-ranges.js';
import { roundsToElect } from '../../src/teaching/log-questions/future-rounds.js';
import type { LogAnswer, LogQuestion } from '../../src/teaching/log-questions/log-question.js';
import { questionOf } from '../teaching/log-questions/ask.js';
import {
  everyDrawing,
  grantsVote,
  toTerms,
  toText,
} from '../teaching/log-questions/brute-force.js';
import { replayRounds } from '../teaching/log-questions/compare-with-brute-force.js';

/* Reads the numbers and names out of each English sentence, and checks them against the question. */

const QUESTIONS: readonly LogQuestion[] = [
  ...everyDrawing({ servers: 3, terms: 3, entries: 2 }).map((logs) => ({
    logs: logs.map(toTerms),
  })),
  ...[
    '11322',
    '113335|11223|1166666',
    '12|term 1',
    '12|122|term 2|leader S1',
    '1|12|12|leader S1',
    '113346|113344|113345',
    '112|11|13|term 3',
    '1114|156|1588|11',
    '11|2|-|currentTerms 2 2 1',
    '11|2|-|currentTerms 2 2 1|leader S2',
    '1|1|2|44|45|45|currentTerms 6 7 7 7 7 7',
    '1|114|114|13|222',
    '111244|1112|1112|11|11133|crashed S5',
    '1|1|1|crashed S1 S2',
  ].map(questionOf),
];

function sentencesOf(question: LogQuestion, answer: LogAnswer): readonly Phrase[] {
  const general = [
    ...describeLogs.logHeadlinePhrases(question, answer),
    ...describeLogs.possibilityPhrases(question, answer),
  ];
  if (!answer.possible)
    return [
      ...general,
      ...answer.pairs.flatMap<Phrase>((pair) => describeLogs.logPairPhrases(question, pair)),
    ];
  return [
    ...general,
    describeLogs.electablePhrase(answer),
    ...answer.elections.map((election) => describeLogs.logElectionPhrase(question, election)),
    ...answer.elections.flatMap(({ votes }) =>
      votes.map((vote) => describeLogs.logVotePhrase(question, vote)),
    ),
  ];
}

const canOccur = (question: LogQuestion) => answerLogQuestion(question).possible;

/** A claim gets the sentence's servers and numbers in the order of the English text. */
type Claim = (servers: number[], numbers: number[], text: string) => boolean;

function claimsAbout(question: LogQuestion, answer: LogAnswer): Record<string, Claim> {
  const { logs, crashed = [], currentTerms = Infinity, leader } = question;
  const needed = Math.floor(logs.length / 2) + 1;
  const log = (server = -1) => logs[server]!;
  const at = (server = -1, index = 0) => log(server)[index - 1];
  const last = (server = -1) => log(server).at(-1);
  const grants = (voter = -1, candidate = -1) =>
    !crashed.includes(voter) &&
    !crashed.includes(candidate) &&
    grantsVote(toText(log(voter)), toText(log(candidate)));
  const votes = (candidate = -1) => logs.filter((_, voter) => grants(voter, candidate)).length;
  const winners = [...logs.keys()].filter((server) => votes(server) >= needed);
  const endAlike = (a = -1, b = -1, [term, longer, shorter]: number[] = []) =>
    last(a) === term && last(b) === term && log(a).length === longer && log(b).length === shorter;
  const pairCanOccur: Claim = ([a, b]) => canOccur({ logs: [log(a), log(b), []] });
  const termsOfAll = logs.map((_, server) => [currentTerms].flat()[server] ?? Number(currentTerms));
  return {
    possible: () => answer.possible,
    impossible: () => !answer.possible && answer.isCertain,
    'probably-impossible': () => !answer.possible && !answer.isCertain,
    'search-incomplete': () => logs.length >= 6 && new Set(termsOfAll).size > 1,
    rounds: (_, [count]) => answer.possible && answer.rounds.length === count,
    'no-rounds': () => logs.flat().length === 0,
    'majority-not-safe': (_, [index, term, copies = 0, size]) =>
      copies === logs.filter((__, s) => at(s, index) === term).length &&
      copies >= needed &&
      size === logs.length,
    'terms-fall': ([s], [index = 0, term = 0, previous = 0]) =>
      at(s, index) === term && at(s, index - 1) === previous && term < previous,
    'log-matching': ([a, b], [index = 0, term, earlier = 0]) =>
      at(a, index) === term &&
      at(b, index) === term &&
      earlier < index &&
      at(a, earlier) !== at(b, earlier),
    'two-starts': ([a, b], [term = 0, inA, inB]) =>
      log(a).indexOf(term) + 1 === inA && log(b).indexOf(term) + 1 === inB && inA !== inB,
    'term-ahead': ([s = 0], [term = 0, own = 0]) =>
      log(s).includes(term) && termsOfAll[s] === own && own < term,
    'leader-lacks': ([s, l = 0], [index, term]) =>
      l === leader && termsOfAll[l] === term && at(s, index) === term && at(l, index) !== term,
    'leader-behind': ([l, ...newer], [majority]) =>
      l === leader &&
      majority === needed &&
      newer.every((s) => !grants(s, l)) &&
      logs.length - newer.length < needed,
    'no-majority': (_, [term = 0], text) => {
      const base = logs.find((own) => own.includes(term))!.filter((own) => own < term);
      const newer = [...text.split('But')[1]!.matchAll(/\[(.*?)\]/g)].map((match) =>
        match[1]!.replaceAll(' ', ''),
      );
      return (
        text.includes(base.length > 0 ? `with the log [${base.join(' ')}]` : 'with an empty log') &&
        text.includes(`But ${newer.length} servers`) &&
        logs.length - newer.length < needed &&
        newer.every(
          (own) =>
            !grantsVote(own, toText(base)) && logs.some((full) => toText(full).startsWith(own)),
        )
      );
    },
    'needs-later-term': (_, [term = 0]) =>
      canOccur({ logs, currentTerms: term }) &&
      !canOccur({ logs, currentTerms: term - 1 }) &&
      termsOfAll.filter((own) => own >= term).length < needed,
    'too-few-terms': () => canOccur({ logs: logs.map((own) => own.map((term) => 3 * term)) }),
    'low-term': () => canOccur({ logs }),
    'low-term-with-leader': ([l]) => l === leader && canOccur({ logs }),
    'pair-possible': pairCanOccur,
    'pair-impossible': (...parts) => !pairCanOccur(...parts),
    winners: (servers) => servers.join() === winners.join(),
    'no-winner': () => winners.length === 0 && crashed.length > 0,
    wins: ([s = 0], [count, size]) =>
      winners.includes(s) && votes(s) === count && size === logs.length,
    loses: ([s = 0], [count, , majority]) =>
      !winners.includes(s) && votes(s) === count && majority === needed,
    rival: ([s = 0]) => winners.includes(s),
    'later-rival': ([s = 0]) =>
      !winners.includes(s) && answer.possible && roundsToElect(question, answer, s) !== null,
    'vote-own-vote': ([s]) => grants(s, s),
    'vote-later-term': ([v, c], [later = 0, earlier = 0]) =>
      grants(v, c) && last(c) === later && last(v) === earlier && later > earlier,
    'vote-earlier-term': ([v, c], [later = 0, earlier = 0]) =>
      !grants(v, c) && last(v) === later && last(c) === earlier && later > earlier,
    'vote-longer-log': ([v, c], numbers) =>
      grants(v, c) && !grants(c, v) && endAlike(c, v, numbers),
    'vote-shorter-log': ([v, c], numbers) => !grants(v, c) && endAlike(v, c, numbers),
    'vote-same-log': ([v, c]) => grants(v, c) && log(v).join() === log(c).join(),
    'vote-empty-voter': ([v, c]) => grants(v, c) && log(v).length === 0,
    'vote-empty-candidate': ([v, c]) => log(c).length === 0 && log(v).length > 0,
    'vote-voter-crashed': ([v = 0]) => crashed.includes(v),
    'vote-candidate-crashed': ([c = 0]) => crashed.includes(c),
  };
}

function partsOf(sentence: Phrase): Parameters<Claim> {
  const text = formatPhrase(logAnswerWords.en, sentence);
  const servers = (text.match(/S\d/g) ?? []).map((name) => Number(name[1]) - 1);
  return [servers, (text.match(/\b\d+/g) ?? []).map(Number), text];
}

const ANSWERED = QUESTIONS.map((question) => ({ question, answer: answerLogQuestion(question) }));
const POSSIBLE = ANSWERED.flatMap(({ question, answer }) =>
  answer.possible ? [{ question, answer }] : [],
);

it('Every sentence about possibility and votes is true of its question', () => {
  const unseen = new Set(Object.keys(claimsAbout(QUESTIONS[0]!, ANSWERED[0]!.answer)));
  const untrue = ANSWERED.flatMap(({ question, answer }) => {
    const claims = claimsAbout(question, answer);
    return sentencesOf(question, answer).flatMap((sentence) => {
      unseen.delete(sentence.text);
      const parts = partsOf(sentence);
      return claims[sentence.text]?.(...parts) ? [] : [`${JSON.stringify(question)}: ${parts[2]}`];
    });
  });
  expect(untrue).toEqual([]);
  expect([...unseen]).toEqual([]);
});

it('The sentences about a range of entries are true of each entry in it', () => {
  for (const { question, answer } of POSSIBLE) {
    const described = entryRangesOf(answer.entries).flatMap((range) => {
      const [fate, reason, commit] = describeLogs.entryVerdictPhrases(answer, range);
      const [, numbers] = partsOf(fate);
      const [first = 0, last = 0, term] = [numbers[0], numbers.at(-2), numbers.at(-1)];
      const [rivals] = partsOf(reason);
      expect(rivals).toHaveLength(fate.text === 'may-be-lost' ? 1 : 0);
      for (const rival of rivals) {
        expect(claimsAbout(question, answer)[reason.text]?.(...partsOf(reason))).toBe(true);
        expect(question.logs[rival]?.slice(first - 1, last)).not.toContain(term);
      }
      const mayBeCommitted = commit.text === 'may-be-committed';
      return Array.from({ length: last - first + 1 }, (_, i) => ({
        index: first + i,
        term,
        fate: fate.text,
        mayBeCommitted,
      }));
    });
    expect(answer.entries).toMatchObject(described);
  }
});

it('Following the sentences about the rounds leads to the logs', () => {
  for (const { question, answer } of POSSIBLE) {
    const empty = question.logs.map(() => []);
    const rounds = withLogsBefore(empty.length, answer.rounds).map(([before, round]) => {
      const sentences = describeLogs.roundPhrases(before, round);
      const [won, appends, ...sends] = sentences.map(partsOf);
      const [[leader = 0, ...voters], [term = 0]] = won!;
      const indexes = appends![1];
      const appended = indexes.length === 0 ? 0 : indexes.at(-1)! - indexes[0]! + 1;
      const sentUpTo = empty.map(
        (_, server) => sends.find(([to]) => to.includes(server))?.[1][0] ?? 0,
      );
      return { term, leader, voters, appended, sentUpTo };
    });
    expect(replayRounds(empty.map(toText), rounds)).toEqual(question.logs.map(toText));
  }
});
