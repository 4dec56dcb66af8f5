import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { deviationTitle } from './deviations.js';

/** The titles of facts about nodes with edited rules, nodes with bugs, and real nodes. */
export const bugAndRealNodeTitles = {
  deviated: deviationTitle,
  'lines-edited': (fact: FactOfKind<'lines-edited'>) => {
    const count = Object.keys(fact.edits).length;
    if (count === 0) return phrase('no-line-edited', fact);
    return count === 1 ? phrase('line-edited', fact) : phrase('lines-edited', { ...fact, count });
  },
  'mistake-set': (fact: FactOfKind<'mistake-set'>) => {
    if (fact.mistake === null)
      return fact.node === null
        ? phrase('no-bugs', fact)
        : phrase('no-bug-in', { ...fact, node: fact.node });
    const values = { ...fact, mistake: phrase(fact.mistake) };
    return fact.node === null
      ? phrase('bug-in-all', values)
      : phrase('bug-in', { ...values, node: fact.node });
  },
  logged: ({ node, peer, act, term, isPreVote }: FactOfKind<'logged'>) => {
    const vote = phrase(isPreVote ? 'logged-pre-vote' : 'logged-vote');
    const inTerm = term === undefined ? '' : phrase('logged-in-term', { term });
    return phrase(`logged-${act}`, { node, peer, vote, inTerm });
  },
  'node-seen': (fact: FactOfKind<'node-seen'>) => {
    const values = {
      ...fact,
      log: phrase(fact.entries === 0 ? 'empty-log' : 'so-many-entries', fact),
    };
    if (fact.how === 'restarted') return phrase('seen-restarted', values);
    return phrase(fact.how === 'first' ? 'seen' : 'seen-again', values);
  },
  'node-out-of-reach': (fact: FactOfKind<'node-out-of-reach'>) => phrase('out-of-reach', fact),
  'fault-used': (fact: FactOfKind<'fault-used'>) => {
    const action = phrase(fact.fault);
    return fact.peer === null
      ? phrase('fault-requested', { ...fact, action })
      : phrase('link-fault-requested', { ...fact, action, peer: fact.peer });
  },
};
