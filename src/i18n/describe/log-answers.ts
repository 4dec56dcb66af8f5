import type {
  EntryVerdict,
  ImpossibleLogs,
  ImpossibleReason,
  LOG_QUESTION_LIMITS,
  LogAnswer,
  LogElection,
  LogNote,
  LogPair,
  LogProblem,
  LogQuestion,
  LogVote,
  PossibleLogs,
  Round,
  TermLog,
} from '../../teaching/log-questions/log-question.js';
import type { TermLogs } from '../../teaching/log-questions/term-logs.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';

/* Each function returns phrases for `logAnswerWords`. Of several, the first is the answer and the others are reasons. */

const serverName = (server: number) => `S${server + 1}`;

const majorityOf = (logs: TermLogs) => Math.floor(logs.length / 2) + 1;

const logPhrase = (log: TermLog) =>
  log.length === 0 ? phrase('empty-log') : phrase('log', { terms: log.join(' ') });

const indexesPhrase = (first: number, last: number) =>
  first === last ? phrase('one-entry', { first }) : phrase('entries', { first, last });

function impossibleReasonPhrase(question: LogQuestion, reason: ImpossibleReason) {
  const [server = '', other = ''] = reason.servers.map(serverName);
  const [index = 0, otherIndex = 0] = reason.cells.map((cell) => cell.index);
  const votes = { needed: majorityOf(question.logs), size: question.logs.length };
  switch (reason.kind) {
    case 'terms-fall':
      return phrase('terms-fall', {
        term: reason.term,
        previousTerm: reason.previousTerm,
        server,
        index: otherIndex,
      });
    case 'log-matching':
      return phrase('log-matching', {
        term: reason.term,
        differsAt: reason.differsAt,
        index,
        server,
        other,
      });
    case 'two-starts':
      return phrase('two-starts', { term: reason.term, server, other, index, otherIndex });
    case 'term-ahead':
      return phrase('term-ahead', { term: reason.term, currentTerm: reason.currentTerm, server });
    case 'leader-lacks':
      return phrase('leader-lacks', { term: reason.term, server, other, index });
    case 'leader-behind': {
      const newer = reason.servers.map(serverName);
      return phrase('leader-behind', { ...votes, leader: serverName(reason.leader), newer });
    }
    case 'no-majority': {
      const newer = reason.newerLogs.map((log) => `[${log.join(' ')}]`);
      const { term, log } = reason;
      return phrase('no-majority', {
        ...votes,
        term,
        log: logPhrase(log),
        newer,
        count: newer.length,
      });
    }
    case 'later-term':
      return phrase('needs-later-term', { term: reason.term });
    case 'too-few-terms':
      return phrase('too-few-terms');
    case 'low-term':
      return question.leader === undefined
        ? phrase('low-term')
        : phrase('low-term-with-leader', { leader: serverName(question.leader) });
  }
}

const impossiblePhrases = (question: LogQuestion, answer: ImpossibleLogs) =>
  answer.isCertain
    ? [phrase('impossible'), impossibleReasonPhrase(question, answer.reason)]
    : [phrase('probably-impossible'), phrase('search-incomplete')];

/** Answers "Can these logs occur?" */
export function possibilityPhrases(question: LogQuestion, answer: LogAnswer) {
  if (!answer.possible) return impossiblePhrases(question, answer);
  const count = answer.rounds.length;
  return [phrase('possible'), count === 0 ? phrase('no-rounds') : phrase('rounds', { count })];
}

export function logPairPhrases(question: LogQuestion, { servers, reason }: LogPair) {
  const names = { server: serverName(servers[1]), other: serverName(servers[0]) };
  return reason
    ? [phrase('pair-impossible', names), impossibleReasonPhrase(question, reason)]
    : [phrase('pair-possible', names)];
}

export function roundPhrases(before: TermLogs, round: Round) {
  const { term, appended, sentUpTo } = round;
  const leader = serverName(round.leader);
  const { length } = before[round.leader] ?? [];
  const lastIndexes = [...new Set(sentUpTo)].filter((index) => index > 0);
  const receiversOf = (index: number) =>
    sentUpTo.flatMap((sent, server) => (sent === index ? [serverName(server)] : []));
  return [
    phrase('round-won', { leader, term, voters: round.voters.map(serverName) }),
    appended === 0
      ? phrase('appends-nothing')
      : phrase('appends', { entries: indexesPhrase(length + 1, length + appended) }),
    ...lastIndexes.map((index) => phrase('sends', { index, followers: receiversOf(index) })),
  ];
}

export function logVotePhrase({ logs }: LogQuestion, vote: LogVote) {
  const [offered, own] = [logs[vote.candidate] ?? [], logs[vote.voter] ?? []];
  const names = { candidate: serverName(vote.candidate), voter: serverName(vote.voter) };
  // An empty log has no last entry whose term could be named.
  if (vote.reason === 'later-term' && own.length === 0) return phrase('vote-empty-voter', names);
  if (vote.reason === 'earlier-term' && offered.length === 0)
    return phrase('vote-empty-candidate', names);
  return phrase(`vote-${vote.reason}`, {
    ...names,
    candidateTerm: offered.at(-1) ?? 0,
    voterTerm: own.at(-1) ?? 0,
    candidateLength: offered.length,
    voterLength: own.length,
  });
}

export function logElectionPhrase({ logs, crashed }: LogQuestion, election: LogElection) {
  const candidate = serverName(election.candidate);
  if (crashed?.includes(election.candidate)) return phrase('vote-candidate-crashed', { candidate });
  const votes = { granted: election.granted, size: logs.length, needed: majorityOf(logs) };
  return phrase(election.wins ? 'wins' : 'loses', { candidate, ...votes });
}

/** Answers "Who can be elected?" */
export function electablePhrase({ elections }: PossibleLogs) {
  const winners = elections
    .filter(({ wins }) => wins)
    .map(({ candidate }) => serverName(candidate));
  return winners.length === 0 ? phrase('no-winner') : phrase('winners', { winners });
}

function rivalPhrase({ elections }: PossibleLogs, { rivals }: EntryVerdict, count: number) {
  const winner = rivals.findLast((server) => elections[server]?.wins);
  const rival = serverName(winner ?? rivals[0] ?? 0);
  return phrase(winner === undefined ? 'later-rival' : 'rival', { rival, count });
}

/** The fate of an entry or of a range of entries, its reason, and whether a leader may have committed it. */
export function entryVerdictPhrases(
  answer: PossibleLogs,
  entry: EntryVerdict & { readonly lastIndex?: number },
) {
  const { index, lastIndex = index, term, fate } = entry;
  const count = lastIndex - index + 1;
  return [
    phrase(fate, { entries: indexesPhrase(index, lastIndex), term, count }),
    fate === 'may-be-lost'
      ? rivalPhrase(answer, entry, count)
      : phrase(fate === 'safe' ? 'all-leaders-have' : 'no-leader-has', { count }),
    phrase(entry.mayBeCommitted ? 'may-be-committed' : 'not-committed', { count }),
  ] as const;
}

/** Show it beside the fates of the entries. */
export const fateAssumptionPhrase = () => phrase('assumption');

/** The most surprising thing about the logs. */
export function logHeadlinePhrases(question: LogQuestion, answer: LogAnswer) {
  if (!answer.possible) return impossiblePhrases(question, answer);
  const { logs } = question;
  const entry = answer.entries.find(
    ({ fate, holders }) => fate !== 'safe' && holders.length >= majorityOf(logs),
  );
  if (!entry) return [phrase('possible'), electablePhrase(answer)];
  const { index, term, holders } = entry;
  return [
    phrase('majority-not-safe', { index, term, copies: holders.length, size: logs.length }),
    rivalPhrase(answer, entry, 1),
  ];
}

export function logProblemPhrase(problem: LogProblem, limits: typeof LOG_QUESTION_LIMITS) {
  const server = 'server' in problem ? serverName(problem.server) : '';
  return phrase(problem.kind, {
    ...limits,
    server,
    index: 'index' in problem ? problem.index : 0,
    count: 'count' in problem ? problem.count : 0,
    written: 'text' in problem ? shorten(problem.text) : '',
  });
}

export function logNotePhrase(note: LogNote) {
  const written = 'text' in note ? shorten(note.text) : '';
  return phrase(note.kind, {
    written,
    spaced: written.split('').join(' '),
    server: 'server' in note ? serverName(note.server) : '',
    given: 'given' in note ? note.given : 0,
  });
}

const shorten = (text: string) => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

export type LogAnswerPhrase = PhrasesReturnedBy<{
  possibility: typeof possibilityPhrases;
  pair: typeof logPairPhrases;
  rounds: typeof roundPhrases;
  vote: typeof logVotePhrase;
  election: typeof logElectionPhrase;
  verdict: typeof entryVerdictPhrases;
  assumption: typeof fateAssumptionPhrase;
  headline: typeof logHeadlinePhrases;
  problem: typeof logProblemPhrase;
  note: typeof logNotePhrase;
}>;
