import type {
  EntryVerdict,
  ImpossibleLogs,
  ImpossibleReason,
  LOG_QUESTION_LIMITS,
  LogAnswer,
  LogElection,
  LogParseNote,
  LogPairCheckResult,
  LogInputProblem,
  LogQuestion,
  LogVote,
  LostElection,
  PossibleLogs,
  LeaderTenure,
  TermLog,
  UnreadText,
} from '../../teaching/log-questions/log-question.js';
import type { TermLogs } from '../../teaching/log-questions/term-logs.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';

/*
 * Each function returns phrases for `logAnswerWords`. If it returns several, the first is the answer and the others are
 * reasons.
 */

type Named = Pick<LogQuestion, 'names' | 'firstIndex'>;

const nameOf = ({ names }: Named, server: number) => names?.[server] ?? `S${server + 1}`;

const namesOf = (question: Named, servers: readonly number[]) =>
  servers.map((server) => nameOf(question, server));

const majorityOf = (logs: TermLogs) => Math.floor(logs.length / 2) + 1;

/** Returns the user's number for an index of the question. */
const shownIndex = ({ firstIndex = 1 }: Named, index: number) => index + firstIndex - 1;

const hasEarlierEntries = ({ firstIndex = 1 }: Named) => firstIndex > 1;

const indexesPhrase = (first: number, last: number) =>
  first === last ? phrase('one-entry', { first }) : phrase('entries', { first, last });

const shownIndexesPhrase = (question: Named, first: number, last: number) =>
  indexesPhrase(shownIndex(question, first), shownIndex(question, last));

const earlierEntriesPhrase = (question: Named) => indexesPhrase(1, shownIndex(question, 0));

const termsOf = (question: Named, log: TermLog) =>
  [...(hasEarlierEntries(question) ? ['…'] : []), ...log].join(' ');

function logPhrase(question: Named, log: TermLog) {
  if (log.length > 0) return phrase('log', { terms: termsOf(question, log) });
  return hasEarlierEntries(question)
    ? phrase('only-earlier', { earlier: earlierEntriesPhrase(question) })
    : phrase('empty-log');
}

/** True if the servers may differ before the first index. If all have one entry there, Log Matching rules that out. */
const mayDifferEarlier = (question: LogQuestion) =>
  hasEarlierEntries(question) &&
  question.logs.some(([term]) => term === undefined || term !== question.logs[0]?.[0]);

const votesNeeded = (logs: TermLogs) => ({ needed: majorityOf(logs), size: logs.length });

const lostElectionValues = (question: LogQuestion, { term, log, newerLogs }: LostElection) => ({
  ...votesNeeded(question.logs),
  term,
  log: logPhrase(question, log),
  newer: newerLogs.map((newer) => `[${termsOf(question, newer)}]`),
  count: newerLogs.length,
});

function laterTermReasonPhrase(
  question: LogQuestion,
  laterTerm: number,
  election: LostElection | null,
) {
  const { logs } = question;
  if (election !== null)
    return phrase('sent-after-election', { ...lostElectionValues(question, election), laterTerm });
  const holder = logs.findIndex((log) => log.includes(laterTerm));
  return holder === -1
    ? phrase('too-few-earlier-terms', { term: laterTerm })
    : phrase('entry-needs-votes', {
        ...votesNeeded(logs),
        server: nameOf(question, holder),
        term: laterTerm,
      });
}

function impossibleReasonPhrase(question: LogQuestion, reason: ImpossibleReason) {
  const [server = '', other = ''] = namesOf(question, reason.servers);
  const [index = 0, otherIndex = 0] = reason.cells.map((cell) => shownIndex(question, cell.index));
  const votes = votesNeeded(question.logs);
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
        differsAt: shownIndex(question, reason.differsAt),
        index,
        server,
        other,
      });
    case 'different-commands':
      return phrase('different-commands', { term: reason.term, server, other, index });
    case 'two-starts':
      return phrase('two-starts', { term: reason.term, server, other, index, otherIndex });
    case 'term-ahead':
      return phrase('term-ahead', { term: reason.term, currentTerm: reason.currentTerm, server });
    case 'leader-lacks':
      return phrase('leader-lacks', { term: reason.term, server, other, index });
    case 'leader-behind': {
      const newer = namesOf(question, reason.servers);
      return phrase('leader-behind', { ...votes, leader: nameOf(question, reason.leader), newer });
    }
    case 'no-majority':
      return phrase('no-majority', lostElectionValues(question, reason));
    case 'later-term':
      return phrase('needs-later-term', { term: reason.term });
    case 'too-few-terms':
      return phrase('too-few-terms');
    case 'low-term':
      return question.leader === undefined
        ? phrase('low-term')
        : phrase('low-term-with-leader', { leader: nameOf(question, question.leader) });
  }
}

/** These reasons do not depend on the earlier entries. */
const IN_GIVEN_ENTRIES = /terms-fall|log-matching|different-commands|term-ahead|leader-lacks/;

function impossiblePhrases(question: LogQuestion, { isCertain, reason }: ImpossibleLogs) {
  if (!isCertain) return [phrase('probably-impossible'), phrase('search-incomplete')];
  const verdict =
    mayDifferEarlier(question) && !IN_GIVEN_ENTRIES.test(reason.kind)
      ? phrase('impossible-if-shared', { earlier: earlierEntriesPhrase(question) })
      : phrase('impossible');
  return [verdict, impossibleReasonPhrase(question, reason)];
}

/** States the assumption about the earlier entries, unless the given entries prove it. */
export const earlierEntriesPhrases = (question: LogQuestion) =>
  mayDifferEarlier(question)
    ? [phrase('assumes-shared', { earlier: earlierEntriesPhrase(question) })]
    : [];

/** Answers "Can these logs occur?" `tenures` are those that the answer lists, which include any earlier entries. */
export function possibilityPhrases(
  question: LogQuestion,
  answer: LogAnswer,
  tenures = answer.possible ? answer.tenures : [],
) {
  if (!answer.possible) {
    const { reason } = answer;
    const details =
      reason.kind === 'later-term'
        ? [laterTermReasonPhrase(question, reason.term, reason.election)]
        : [];
    return [...impossiblePhrases(question, answer), ...details];
  }
  const [first] = tenures;
  if (first === undefined) return [phrase('possible'), phrase('no-tenures')];
  const earlier = hasEarlierEntries(question)
    ? [phrase('earlier-term', { earlier: earlierEntriesPhrase(question), term: first.term })]
    : [];
  return [phrase('possible'), phrase('tenures', { count: tenures.length }), ...earlier];
}

export function logPairPhrases(question: LogQuestion, { servers, reason }: LogPairCheckResult) {
  const names = { server: nameOf(question, servers[1]), other: nameOf(question, servers[0]) };
  return reason
    ? [phrase('pair-impossible', names), impossibleReasonPhrase(question, reason)]
    : [phrase('pair-possible', names)];
}

export function tenurePhrases(before: TermLogs, tenure: LeaderTenure, question: Named = {}) {
  const { term, appended, sentUpTo } = tenure;
  const leader = nameOf(question, tenure.leader);
  const { length } = before[tenure.leader] ?? [];
  const lastIndexes = [...new Set(sentUpTo)].filter((index) => index > 0);
  const receiversOf = (index: number) =>
    sentUpTo.flatMap((sent, server) => (sent === index ? [nameOf(question, server)] : []));
  return [
    phrase('tenure-won', { leader, term, voters: namesOf(question, tenure.voters) }),
    appended === 0
      ? phrase('appends-nothing')
      : phrase('appends', { entries: shownIndexesPhrase(question, length + 1, length + appended) }),
    ...lastIndexes.map((index) =>
      phrase('sends', { index: shownIndex(question, index), followers: receiversOf(index) }),
    ),
  ];
}

export function logVotePhrase(question: LogQuestion, vote: LogVote) {
  const { logs } = question;
  const [offered, own] = [logs[vote.candidate] ?? [], logs[vote.voter] ?? []];
  const names = {
    candidate: nameOf(question, vote.candidate),
    voter: nameOf(question, vote.voter),
  };
  // Use separate phrases for an empty log, because it has no last entry whose term could be named.
  const none = hasEarlierEntries(question) ? 'earlier' : 'empty';
  const earlier = earlierEntriesPhrase(question);
  if (vote.reason === 'later-term' && own.length === 0)
    return phrase(`vote-${none}-voter`, { ...names, earlier });
  if (vote.reason === 'earlier-term' && offered.length === 0)
    return phrase(`vote-${none}-candidate`, { ...names, earlier });
  const lengthOf = ({ length }: TermLog) => Math.max(length, shownIndex(question, length));
  return phrase(`vote-${vote.reason}`, {
    ...names,
    candidateTerm: offered.at(-1) ?? 0,
    voterTerm: own.at(-1) ?? 0,
    candidateLength: lengthOf(offered),
    voterLength: lengthOf(own),
  });
}

/**
 * Names the candidates that can win only after raising their term further. In such a candidate's next term, the voters
 * would still reject it.
 */
function termToReachPhrases(question: Named, elections: readonly LogElection[]) {
  const terms = new Set(elections.flatMap(({ termToReach }) => termToReach ?? []));
  return [...terms].map((term) => {
    const late = elections.filter(({ termToReach }) => termToReach === term);
    return phrase('must-reach-term', {
      term,
      late: late.map((one) => nameOf(question, one.candidate)),
    });
  });
}

export function logElectionPhrases(question: LogQuestion, election: LogElection) {
  const { logs, crashed } = question;
  const candidate = nameOf(question, election.candidate);
  if (crashed?.includes(election.candidate))
    return [phrase('vote-candidate-crashed', { candidate })];
  const votes = { granted: election.granted, ...votesNeeded(logs) };
  return [
    phrase(election.wins ? 'wins' : 'loses', { candidate, ...votes }),
    ...termToReachPhrases(question, [election]),
  ];
}

/**
 * States which election term the displayed votes assume, because a voter in a later term would reject the candidate.
 * Returns no phrase if all servers have the same term, or if a term is unknown.
 */
export function electionTermPhrases({ currentTerms }: LogQuestion, { nextTerm }: PossibleLogs) {
  const terms = new Set([currentTerms].flat());
  return terms.size > 1 && !terms.has(null) ? [phrase('votes-in-term', { term: nextTerm })] : [];
}

/** Answers "Who can be elected?" */
export function electablePhrases(question: LogQuestion, { elections }: PossibleLogs) {
  const winners = elections
    .filter(({ wins }) => wins)
    .map(({ candidate }) => nameOf(question, candidate));
  if (winners.length === 0) return [phrase('no-winner')];
  return [phrase('winners', { winners }), ...termToReachPhrases(question, elections)];
}

function rivalPhrases(
  question: Named,
  { elections }: PossibleLogs,
  { rivals }: EntryVerdict,
  count: number,
) {
  const election = elections.findLast(({ candidate, wins }) => wins && rivals.includes(candidate));
  if (election === undefined)
    return [phrase('later-rival', { rival: nameOf(question, rivals[0] ?? 0), count })];
  return [
    phrase('rival', { rival: nameOf(question, election.candidate), count }),
    ...termToReachPhrases(question, [election]),
  ];
}

function safetyReasonPhrases(
  question: LogQuestion,
  answer: PossibleLogs,
  entry: EntryVerdict,
  count: number,
) {
  const { logs } = question;
  const { safety, holders, index, term } = entry;
  const lastIndex = index + count - 1;
  const isInEveryLog = logs.every((log) => log[lastIndex - 1] === term);
  const leaders = namesOf(question, answer.futureLeaders);
  if (safety === 'may-be-lost') return rivalPhrases(question, answer, entry, count);
  if (safety === 'safe')
    return isInEveryLog
      ? [phrase('all-servers-have', { count })]
      : [phrase('all-winners-have', { leaders, count })];
  const values = { holders: namesOf(question, holders), copies: holders.length, leaders, count };
  return [phrase('holders-cannot-win', { ...values, ...votesNeeded(logs) })];
}

function commitPhrase(logs: TermLogs, entry: EntryVerdict, count: number) {
  const { mayBeCommitted, holders, term, termWonWithout } = entry;
  if (mayBeCommitted) return phrase('may-be-committed', { count });
  return termWonWithout !== null && holders.length >= majorityOf(logs)
    ? phrase('late-majority', { count, term, laterTerm: termWonWithout })
    : phrase('on-no-majority', { count });
}

/**
 * Describes whether an entry or a range of entries is safe, why, and whether a leader may have marked it as committed.
 */
export function entryVerdictPhrases(
  question: LogQuestion,
  answer: PossibleLogs,
  entry: EntryVerdict & { readonly lastIndex?: number },
) {
  const { index, lastIndex = index, term, safety } = entry;
  const count = lastIndex - index + 1;
  return [
    phrase(safety, { entries: shownIndexesPhrase(question, index, lastIndex), term, count }),
    ...safetyReasonPhrases(question, answer, entry, count),
    commitPhrase(question.logs, entry, count),
  ] as const;
}

/**
 * Returns the note beside the answers about which entries are safe. It names the servers that cannot become leader and
 * so do not affect the answers, and then states the answers' assumption.
 */
export function safetyNotePhrases(question: LogQuestion, { futureLeaders }: PossibleLogs) {
  const others = namesOf(
    question,
    [...question.logs.keys()].filter((one) => !futureLeaders.includes(one)),
  );
  const behind =
    others.length > 0 ? [phrase('others-behind', { others, count: others.length })] : [];
  return [...behind, phrase('assumption')];
}

/**
 * Returns the headline for the logs that the user entered. It reports impossible logs first. Otherwise it reports an
 * entry that is unsafe although a majority has it. If there is no such entry, it says who can be elected.
 */
export function logHeadlinePhrases(question: LogQuestion, answer: LogAnswer) {
  if (!answer.possible) return impossiblePhrases(question, answer);
  const { logs } = question;
  const entry = answer.entries.find(
    ({ safety, holders }) => safety !== 'safe' && holders.length >= majorityOf(logs),
  );
  const assumed = earlierEntriesPhrases(question);
  if (question.added) return [phrase('possible'), ...addedLogsPhrases(question), ...assumed];
  if (!entry) return [phrase('possible'), ...electablePhrases(question, answer), ...assumed];
  const { term, holders } = entry;
  const index = shownIndex(question, entry.index);
  return [
    phrase('majority-not-safe', { index, term, copies: holders.length, size: logs.length }),
    ...rivalPhrases(question, answer, entry, 1),
    ...assumed,
  ];
}

/** Describes an error in the entered logs: its location, its cause and a valid example. */
export function logProblemPhrase(problem: LogInputProblem, limits: typeof LOG_QUESTION_LIMITS) {
  const { kind, line, name, text = '', count = 0 } = problem;
  const advice = phrase(kind, { ...limits, count, written: shorten(text.replaceAll(/\s+/g, ' ')) });
  // Text among the entries is often a remark, which must not be lost by following the advice.
  const mayHaveRemark = /not-a-term|unclear-commands/.test(kind) && /\D/.test(text);
  const cause = mayHaveRemark ? phrase('or-remark', { advice }) : advice;
  if (name !== undefined) return phrase('in-log', { server: name, cause });
  return line === undefined ? cause : phrase('in-line', { line, cause });
}

const quote = (text: string): string => `“${shorten(text)}”`;

export function logParseNotePhrase(note: LogParseNote) {
  const written = 'text' in note ? shorten(note.text) : '';
  const columns = 'columns' in note ? note.columns : [];
  return phrase(note.kind, {
    written,
    spaced: written.split('').join(' '),
    first: 'first' in note ? note.first : 0,
    columns: columns.map(quote),
    count: columns.length,
  });
}

/** Quotes text that was not read, with its column and its server. */
export function unreadTextPhrase(question: Named, { text, column, server }: UnreadText) {
  const written = column === undefined ? text : `${column}: ${text}`;
  if (server === undefined) return phrase('unread-line', { written });
  return written === question.names?.[server]
    ? phrase('unread-name', { written })
    : phrase('unread-in-row', { written, server: nameOf(question, server) });
}

/** Says which logs the user has not given, and which answers are withheld for that reason. */
export function addedLogsPhrases(question: LogQuestion) {
  const { added } = question;
  return added
    ? [phrase('logs-added', { servers: namesOf(question, added), count: added.length })]
    : [];
}

/** Says how a simulated run differs from the user's logs: it calls the servers S1, S2, …, and has no index 0. */
export const namesInRunPhrases = ({ names, firstIndex }: LogQuestion) => [
  ...(names ? [phrase('names-in-run', { servers: namesOf({}, [...names.keys()]) })] : []),
  ...(firstIndex === 0 ? [phrase('indexes-in-run')] : []),
];

const shorten = (text: string) => (text.length > 40 ? `${text.slice(0, 40)}…` : text);

export type LogAnswerPhrase = PhrasesReturnedBy<{
  possibility: typeof possibilityPhrases;
  unread: typeof unreadTextPhrase;
  added: typeof addedLogsPhrases;
  pair: typeof logPairPhrases;
  tenures: typeof tenurePhrases;
  vote: typeof logVotePhrase;
  election: typeof logElectionPhrases;
  electionTerm: typeof electionTermPhrases;
  verdict: typeof entryVerdictPhrases;
  safetyNote: typeof safetyNotePhrases;
  headline: typeof logHeadlinePhrases;
  problem: typeof logProblemPhrase;
  note: typeof logParseNotePhrase;
  runNames: typeof namesInRunPhrases;
}>;
