import { expect, it } from 'vitest';
import { logAnswerWords } from '../../src/i18n/catalogs/log-answers.js';
import * as describeLogs from '../../src/i18n/describe/log-answers.js';
import { formatPhrase, type Phrase } from '../../src/i18n/phrases.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { pairTenuresWithPriorLogs } from '../../src/teaching/log-questions/term-logs.js';
import { entryRangesOf } from '../../src/teaching/log-questions/entry-ranges.js';
import { tenuresToElect } from '../../src/teaching/log-questions/solver/future-tenures.js';
import type {
  LogAnswer,
  LogQuestion,
  PossibleLogs,
} from '../../src/teaching/log-questions/log-question.js';
import { questionOf } from '../teaching/log-questions/ask.js';
import {
  canLead,
  everyDrawing,
  everyPicture,
  futurePictures,
  grantsVote,
  pictureKey,
  toTerms,
  toText,
} from '../teaching/log-questions/solver/brute-force.js';
import { replayTenures } from '../teaching/log-questions/solver/compare-with-brute-force.js';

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
    '12|12|13|term 3',
    '1|2|3|2|1|term 3',
    '12|1|1|currentTerms 2 1 1',
    '1|1|1|currentTerms 1 5 9',
    '12|13|1|currentTerms 9 3 9',
    '1|1|12|12|1|currentTerms 30 30 18 18 18|crashed S5',
    '124|12|12|1|13',
    '1|1|12|13|currentTerms 4 4 4 3',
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
    ...describeLogs.electablePhrases(question, answer),
    ...describeLogs.electionTermPhrases(question, answer),
    ...answer.elections.flatMap<Phrase>((election) =>
      describeLogs.logElectionPhrases(question, election),
    ),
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
  /** Checks the election in a sentence, and returns the logs that are too up to date for its winner. */
  function blockingLogs(term: number, text: string): string[] | null {
    const base = logs.find((own) => own.includes(term))!.filter((own) => own < term);
    const newer = [...text.split('votes.')[1]!.matchAll(/\[(.*?)\]/g)].map((match) =>
      match[1]!.replaceAll(' ', ''),
    );
    const isTrue =
      text.includes(base.length > 0 ? `with the log [${base.join(' ')}]` : 'with an empty log') &&
      text.includes(`${needed} of ${logs.length} votes`) &&
      logs.length - newer.length < needed &&
      newer.every(
        (own) =>
          !grantsVote(own, toText(base)) && logs.some((full) => toText(full).startsWith(own)),
      );
    return isTrue ? newer : null;
  }
  const votesInTerm = (candidate: number, term: number) =>
    termsOfAll.filter((own, voter) => own <= term && grants(voter, candidate)).length;
  return {
    possible: () => answer.possible,
    impossible: () => !answer.possible && answer.isCertain,
    'probably-impossible': () => !answer.possible && !answer.isCertain,
    'search-incomplete': () => logs.length >= 6 && new Set(termsOfAll).size > 1,
    tenures: (_, [count]) => answer.possible && answer.tenures.length === count,
    'no-tenures': () => logs.flat().length === 0,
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
    'no-majority': (_, [term = 0], text) =>
      text.includes(`But ${blockingLogs(term, text)?.length} servers`),
    'needs-later-term': (_, [term = 0]) =>
      canOccur({ logs, currentTerms: term }) &&
      !canOccur({ logs, currentTerms: term - 1 }) &&
      termsOfAll.filter((own) => own >= term).length < needed,
    'sent-after-election': (_, [term = 0, ...numbers], text) =>
      blockingLogs(term, text) !== null &&
      canOccur({ logs, currentTerms: numbers.at(-1)! }) &&
      !canOccur({ logs, currentTerms: numbers.at(-1)! - 1 }),
    'entry-needs-votes': ([s], [term = 0, majority, size]) =>
      log(s).includes(term) && majority === needed && size === logs.length,
    'too-few-earlier-terms': (_, [term = 0]) =>
      !canOccur({ logs, currentTerms: term - 1 }) &&
      canOccur({ logs: logs.map((own) => own.map((t) => 3 * t)), currentTerms: 3 * term - 1 }),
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
    'must-reach-term': (late, [term = 0]) =>
      late.every(
        (s) =>
          termsOfAll[s]! + 1 < term &&
          votesInTerm(s, term - 1) < needed &&
          votesInTerm(s, term) >= needed,
      ),
    'votes-in-term': (_, [term = 0]) => termsOfAll.every((own) => own < term),
    rival: ([s = 0]) => winners.includes(s),
    'later-rival': ([s = 0]) =>
      !winners.includes(s) && answer.possible && tenuresToElect(question, answer, s) !== null,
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

const serversIn = (text: string) => (text.match(/S\d/g) ?? []).map((name) => Number(name[1]) - 1);

function partsOf(sentence: Phrase): Parameters<Claim> {
  const text = formatPhrase(logAnswerWords.en, sentence);
  return [serversIn(text), (text.match(/\b\d+/g) ?? []).map(Number), text];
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

it('The answer says which term a winner must reach if its voters have much higher terms', () => {
  const question = questionOf('1|1|1|12|12|currentTerms 30 30 18 18 18|crashed S3');
  const phrases = describeLogs.logHeadlinePhrases(question, answerLogQuestion(question));
  expect(phrases.at(-1)).toEqual({
    text: 'must-reach-term',
    values: { late: ['S4', 'S5'], term: 30 },
  });
});

const PASTS = everyPicture({ servers: 3, terms: 5, entries: 2 });

/** Claims about one entry. Those about the future are checked in all that the next tenures can lead to. */
function claimsAboutEntry(
  question: LogQuestion,
  answer: PossibleLogs,
  futures: readonly (readonly string[])[],
  index: number,
  term: number,
): Record<string, Claim> {
  const logs = question.logs.map(toText);
  const needed = Math.floor(logs.length / 2) + 1;
  const has = (log = '') => toTerms(log)[index - 1] === term;
  const holders = [...logs.keys()].filter((server) => has(logs[server]));
  const winsWithPresentLog = (server: number) =>
    futures.some((future) => future[server] === logs[server] && canLead(future, logs[server]!));
  const winnersHaveIt = () =>
    futures.every((future) => future.every((log) => has(log) || !canLead(future, log)));
  const verdict = answer.entries.find((entry) => entry.index === index && entry.term === term)!;
  const isUncommitted = !verdict.mayBeCommitted && !has(PASTS.get(pictureKey(logs))?.committed);
  const {
    rival,
    'later-rival': laterRival,
    'must-reach-term': late,
  } = claimsAbout(question, answer);
  return {
    safe: () => verdict.safety === 'safe' && winnersHaveIt(),
    'may-be-lost': () => verdict.safety === 'may-be-lost',
    'will-be-lost': () => verdict.safety === 'will-be-lost',
    'all-servers-have': () => holders.length === logs.length && winnersHaveIt(),
    'all-winners-have': (named) =>
      named.every((s) => has(logs[s]) && tenuresToElect(question, answer, s) !== null) &&
      logs.every((_, s) => named.includes(s) || !winsWithPresentLog(s)),
    'holders-cannot-win': (_, [majority, size], text) => {
      const [named = [], ahead = []] = text.split('Such').map(serversIn);
      const staysBehind = (future: readonly string[], log: string) =>
        !canLead(future, log) && ahead.every((s) => !grantsVote(future[s]!, log));
      return (
        holders.every((s) => named.includes(s)) &&
        named.every((s) => toTerms(logs[s]!).includes(term)) &&
        [majority, size].join() === [needed, logs.length].join() &&
        logs.length - ahead.length < needed &&
        futures.every((future) => future.filter(has).every((log) => staysBehind(future, log)))
      );
    },
    rival: (...parts) => rival!(...parts) && !has(logs[parts[0][0]!]),
    'later-rival': (...parts) => laterRival!(...parts) && !has(logs[parts[0][0]!]),
    'must-reach-term': late!,
    'may-be-committed': () => verdict.mayBeCommitted,
    'on-no-majority': () => holders.length < needed && isUncommitted,
    'late-majority': (_, [later = 0, own]) => {
      const winner = pairTenuresWithPriorLogs(logs.length, answer.tenures).find(
        ([, tenure]) => tenure.term === later,
      );
      const [before, { leader }] = winner!;
      return own === term && later > term && !has(toText(before[leader]!)) && isUncommitted;
    },
    'others-behind': (others) =>
      !others.some(winsWithPresentLog) && (verdict.safety !== 'safe' || winnersHaveIt()),
    // The futures are made under this assumption.
    assumption: () => true,
  };
}

it('The sentences about a range of entries are true of each entry in it', { tags: 'slow' }, () => {
  const seen = new Set<string>();
  const known = new Set<string>();
  const untrue: string[] = [];
  for (const { question, answer } of POSSIBLE) {
    const tenures = question.logs.length === 3 ? 2 : 1;
    const futures = futurePictures(question.logs.map(toText), answer.nextTerm, tenures, true);
    const described = entryRangesOf(answer.entries).flatMap((range) => {
      const sentences = [
        ...describeLogs.entryVerdictPhrases(question, answer, range),
        ...describeLogs.safetyNotePhrases(question, answer),
      ];
      const [, numbers] = partsOf(sentences[0]!);
      const [first = 0, last = 0, term = 0] = [numbers[0], numbers.at(-2), numbers.at(-1)];
      return Array.from({ length: last - first + 1 }, (_, i) => {
        const claims = claimsAboutEntry(question, answer, futures, first + i, term);
        for (const key of Object.keys(claims)) known.add(key);
        for (const sentence of sentences) {
          seen.add(sentence.text);
          const parts = partsOf(sentence);
          if (!claims[sentence.text]?.(...parts))
            untrue.push(`${JSON.stringify(question)}: ${parts[2]}`);
        }
        return { index: first + i, term };
      });
    });
    expect(answer.entries).toMatchObject(described);
  }
  expect(untrue).toEqual([]);
  expect(seen).toEqual(known);
});

it('Replaying the described tenures produces the given logs', () => {
  for (const { question, answer } of POSSIBLE) {
    const empty = question.logs.map(() => []);
    const tenures = pairTenuresWithPriorLogs(empty.length, answer.tenures).map(
      ([before, tenure]) => {
        const sentences = describeLogs.tenurePhrases(before, tenure);
        const [won, appends, ...sends] = sentences.map(partsOf);
        const [[leader = 0, ...voters], [term = 0]] = won!;
        const indexes = appends![1];
        const appended = indexes.length === 0 ? 0 : indexes.at(-1)! - indexes[0]! + 1;
        const sentUpTo = empty.map(
          (_, server) => sends.find(([to]) => to.includes(server))?.[1][0] ?? 0,
        );
        return { term, leader, voters, appended, sentUpTo };
      },
    );
    expect(replayTenures(empty.map(toText), tenures)).toEqual(question.logs.map(toText));
  }
});
