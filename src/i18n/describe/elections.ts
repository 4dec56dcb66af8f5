import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import {
  isCountLimitedToVoters,
  lastHeardPhrase,
  countOfVotersPhrase,
  jointVoteCountTitle,
} from './phrase-parts.js';

const NEW_TERM_TITLE_BY_ROLE = {
  follower: 'learns-term',
  candidate: 'gives-up-candidacy',
  leader: 'steps-down',
} as const;

const IGNORED_REPLY_TITLES = {
  'older-term': 'ignores-late-reply',
  'election-over': 'no-longer-needs-vote',
  'asked-already': 'no-longer-asks',
} as const;

function refusalTitle(fact: FactOfKind<'vote-refused'>) {
  switch (fact.reason) {
    case 'not-a-voter':
      return phrase('denies-non-voter', fact);
    case 'has-leader':
      return fact.leader === fact.node
        ? phrase('ignores-as-leader', fact)
        : phrase('ignores-for-leader', { ...fact, heard: lastHeardPhrase(fact) });
    case 'stale-term':
      return phrase('vote-term-over', fact);
    case 'already-voted':
      return phrase(fact.votedFor === fact.node ? 'voted-for-itself' : 'voted-for-another', fact);
    case 'log-behind':
      return phrase(fact.despite === undefined ? 'log-behind' : 'log-up-to-date-wrong', fact);
  }
}

function winTitle(fact: FactOfKind<'became-leader'>) {
  if (isCountLimitedToVoters(fact) && (fact.votes > 0 || fact.despite !== undefined)) {
    const share = countOfVotersPhrase(fact.votes, fact.clusterSize, fact);
    return phrase('wins-among', { ...fact, share });
  }
  if (fact.votes === 0) return phrase('leads', fact);
  return phrase(fact.despite === undefined ? 'wins' : 'wins-wrong', fact);
}

/** The titles of facts about elections. */
export const electionTitles = {
  'election-started': (fact: FactOfKind<'election-started'>) => phrase('starts-election', fact),
  'votes-requested-again': (fact: FactOfKind<'votes-requested-again'>) =>
    phrase(fact.isPreVote ? 'asks-for-support-again' : 'asks-again', fact),
  'vote-granted': (fact: FactOfKind<'vote-granted'>) =>
    phrase(fact.votedFor === fact.candidate ? 'confirms-vote' : 'votes-for', fact),
  'vote-refused': refusalTitle,
  'vote-counted': (fact: FactOfKind<'vote-counted'>) => {
    const isRepeat = fact.again && fact.despite !== 'twice';
    const grant = isRepeat ? 'hears-vote-again' : 'counts-vote';
    return jointVoteCountTitle(fact) ?? phrase(fact.granted ? grant : 'hears-refusal', fact);
  },
  'became-leader': winTitle,
  'term-adopted': (fact: FactOfKind<'term-adopted'>) =>
    phrase(NEW_TERM_TITLE_BY_ROLE[fact.role], fact),
  'leader-recognised': (fact: FactOfKind<'leader-recognised'>) =>
    phrase(fact.rule === 'candidates-3' ? 'concedes-to' : 'follows', fact),
  'reply-ignored': (fact: FactOfKind<'reply-ignored'>) =>
    phrase(IGNORED_REPLY_TITLES[fact.reason], fact),
};
