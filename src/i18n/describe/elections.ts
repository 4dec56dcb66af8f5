import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import {
  jointVoteCountPhrases,
  logComparisonPhrase,
  isCountLimitedToVoters,
  lastHeardPhrase,
  countOfVotersPhrase,
  withLastLogEntryPhrases,
} from './phrase-parts.js';

const electionReason = (fact: FactOfKind<'election-started'>) => {
  if (fact.rule === 'pre-vote') return phrase('has-support', fact);
  if (fact.rule === 'transfer') return phrase('was-asked-to-lead', fact);
  const values = { ...fact, ms: Math.round(fact.waited) };
  return fact.rule === 'candidates-4'
    ? phrase(fact.waited > 0 ? 'no-majority-within' : 'no-majority-so-far', values)
    : phrase(fact.waited > 0 ? 'timer-ran-out' : 'timer-ran-out-at-once', values);
};

const winAmongVoters = (fact: FactOfKind<'became-leader'>) => {
  const title = phrase('wins-among', {
    ...fact,
    share: countOfVotersPhrase(fact.votes, fact.clusterSize, fact),
  });
  if (fact.despite === 'late-vote') return [title, phrase('late-vote-wrong', fact)];
  return fact.old === undefined
    ? [title, phrase(fact.despite ? 'too-few-votes-wrong' : 'is-majority', fact)]
    : [title, phrase(fact.despite ? 'one-majority-wrong' : 'both-majorities', fact)];
};

const rejectionPhrases = (fact: FactOfKind<'vote-refused'>) => {
  if (fact.reason === 'not-a-voter')
    return [phrase('denies-non-voter', fact), phrase('non-voter-wrong', fact)];
  if (fact.reason === 'has-leader') {
    return [
      fact.leader === fact.node
        ? phrase('ignores-as-leader', fact)
        : phrase('ignores-for-leader', { ...fact, heard: lastHeardPhrase(fact) }),
      phrase(fact.despite === undefined ? 'cannot-depose' : 'adopts-term-wrong', fact),
    ];
  }
  if (fact.reason === 'stale-term')
    return [phrase('vote-term-over', fact), phrase('is-in-term', fact)];
  if (fact.reason === 'already-voted') {
    return [
      phrase(fact.votedFor === fact.node ? 'voted-for-itself' : 'voted-for-another', fact),
      phrase('one-vote', fact),
    ];
  }
  const logs = withLastLogEntryPhrases(fact);
  return fact.despite === undefined
    ? [phrase('log-behind', fact), phrase('logs-ended', logs), logComparisonPhrase(fact)]
    : [phrase('log-up-to-date-wrong', fact), phrase('logs-ended-wrong', logs)];
};

const winPhrases = (fact: FactOfKind<'became-leader'>) => {
  if (isCountLimitedToVoters(fact) && (fact.votes > 0 || fact.despite !== undefined))
    return winAmongVoters(fact);
  if (fact.votes === 0) return [phrase('leads', fact)];
  return fact.despite === undefined
    ? [phrase('wins', fact), phrase('is-majority', fact)]
    : [
        phrase('wins-wrong', fact),
        phrase(fact.despite === 'late-vote' ? 'late-vote-wrong' : 'too-few-votes-wrong', fact),
      ];
};

const NEW_TERM_TITLE_BY_ROLE = {
  follower: 'learns-term',
  candidate: 'gives-up-candidacy',
  leader: 'steps-down',
} as const;

/** Phrases about elections: a title for each fact, then its reasons. */
export const electionPhrases = {
  'election-started': (fact: FactOfKind<'election-started'>) => [
    phrase('starts-election', fact),
    electionReason(fact),
    fact.term === fact.before
      ? phrase('same-term', fact)
      : phrase(fact.asked === 0 ? 'new-term-alone' : 'new-term', fact),
  ],
  'votes-requested-again': (fact: FactOfKind<'votes-requested-again'>) =>
    fact.isPreVote
      ? [phrase('asks-for-support-again', fact)]
      : [phrase('asks-again', fact), phrase('no-answer-yet', fact)],
  'vote-granted': (fact: FactOfKind<'vote-granted'>) => {
    const title = phrase(fact.votedFor === fact.candidate ? 'confirms-vote' : 'votes-for', fact);
    if (fact.despite === 'already-voted') {
      return [title, phrase('voted-already-wrong', { ...fact, votedFor: fact.votedFor ?? '' })];
    }
    if (fact.despite === 'log-behind') return [title, phrase('log-behind-wrong', fact)];
    const why = phrase(fact.votedFor === null ? 'vote-was-free' : 'had-asked', fact);
    return fact.restartsTimer ? [title, why, phrase('timer-reset', fact)] : [title, why];
  },
  'vote-refused': (fact: FactOfKind<'vote-refused'>) =>
    fact.resetsTimer === undefined || fact.reason === 'has-leader' || fact.reason === 'not-a-voter'
      ? rejectionPhrases(fact)
      : [...rejectionPhrases(fact), phrase('timer-reset-wrong', fact)],
  'vote-counted': (fact: FactOfKind<'vote-counted'>) => {
    const isRepeat = fact.again && fact.despite !== 'twice';
    const grant = isRepeat ? 'hears-vote-again' : 'counts-vote';
    const title = phrase(fact.granted ? grant : 'hears-refusal', fact);
    const count = jointVoteCountPhrases(fact) ?? [title];
    if (fact.despite === undefined) return count;
    return fact.despite === 'twice'
      ? [...count, phrase('counted-twice-wrong', fact)]
      : [...count, phrase('old-vote-wrong', { ...fact, requestTerm: fact.despite.requestTerm })];
  },
  'became-leader': (fact: FactOfKind<'became-leader'>) => [
    ...winPhrases(fact),
    ...(fact.byTransfer ? [phrase('completes-transfer', fact)] : []),
  ],
  'term-adopted': (fact: FactOfKind<'term-adopted'>) => [
    phrase(NEW_TERM_TITLE_BY_ROLE[fact.role], fact),
    phrase('was-in-term', fact),
    phrase('higher-term-wins', fact),
  ],
  'leader-recognised': (fact: FactOfKind<'leader-recognised'>) => [
    phrase(fact.rule === 'candidates-3' ? 'concedes-to' : 'follows', fact),
    phrase(fact.bySnapshot ? 'sent-snapshot' : 'is-leader', fact),
  ],
  'reply-ignored': (fact: FactOfKind<'reply-ignored'>) => {
    switch (fact.reason) {
      case 'older-term':
        return [phrase('ignores-late-reply', fact), phrase('reply-of-older-term', fact)];
      case 'election-over':
        return [phrase('no-longer-needs-vote', fact), phrase('late-vote', fact)];
      case 'asked-already':
        return [phrase('no-longer-asks', fact), phrase('answer-is-no-vote', fact)];
    }
  },
};
