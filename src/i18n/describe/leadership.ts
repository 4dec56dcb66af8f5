import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import {
  lastHeardPhrase,
  countOfVotersPhrase,
  withShortCommand,
  jointVoteCountTitle,
} from './phrase-parts.js';

/** The titles of facts about pre-vote, CheckQuorum, leadership transfer and reads. */
export const leadershipTitles = {
  'pre-vote-started': (fact: FactOfKind<'pre-vote-started'>) =>
    phrase(fact.term <= fact.currentTerm ? 'starts-election' : 'asks-first', fact),
  'pre-vote-granted': (fact: FactOfKind<'pre-vote-granted'>) => phrase('would-vote', fact),
  'pre-vote-refused': (fact: FactOfKind<'pre-vote-refused'>) => {
    if (fact.reason === 'stale-term') return phrase('would-not-vote-term', fact);
    if (fact.reason === 'log-behind') return phrase('would-not-vote-log', fact);
    return fact.leader === fact.node
      ? phrase('would-not-vote-leads', fact)
      : phrase('would-not-vote-hears', { ...fact, heard: lastHeardPhrase(fact) });
  },
  'pre-vote-counted': (fact: FactOfKind<'pre-vote-counted'>) =>
    jointVoteCountTitle(fact) ?? phrase(fact.granted ? 'counts-support' : 'hears-no-support', fact),
  'stepped-down': (fact: FactOfKind<'stepped-down'>) =>
    fact.rule === 'members'
      ? phrase('steps-down-removed', fact)
      : phrase('steps-down-alone', {
          ...fact,
          within: Math.round(fact.within),
          share: countOfVotersPhrase(fact.heard, fact.clusterSize, fact),
        }),
  'transfer-by-hand': (fact: FactOfKind<'transfer-by-hand'>) =>
    phrase(fact.by === 'you' ? 'you-transfer' : 'is-to-transfer', fact),
  'transfer-started': (fact: FactOfKind<'transfer-started'>) => phrase('hands-over', fact),
  'timeout-now-sent': (fact: FactOfKind<'timeout-now-sent'>) => phrase('tells-to-start', fact),
  'timeout-now-ignored': (fact: FactOfKind<'timeout-now-ignored'>) =>
    phrase('ignores-transfer', fact),
  'transfer-given-up': (fact: FactOfKind<'transfer-given-up'>) =>
    phrase(fact.stepsDown ? 'ends-transfer' : 'gives-up-transfer', fact),
  'read-taken': (fact: FactOfKind<'read-taken'>) =>
    phrase('notes-read-index', withShortCommand(fact)),
  'read-waits': (fact: FactOfKind<'read-waits'>) =>
    phrase('cannot-read-yet', withShortCommand(fact)),
  'read-confirmed': (fact: FactOfKind<'read-confirmed'>) =>
    phrase('can-read', {
      ...withShortCommand(fact),
      share: countOfVotersPhrase(fact.heard, fact.clusterSize, fact),
    }),
  'read-by-lease': (fact: FactOfKind<'read-by-lease'>) =>
    phrase('reads-by-lease', { ...withShortCommand(fact), left: Math.floor(fact.left) }),
  'read-locally': (fact: FactOfKind<'read-locally'>) =>
    phrase('reads-locally', withShortCommand(fact)),
};
