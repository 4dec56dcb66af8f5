import type { FactOfKind } from '../../core/simulation/facts.js';
import { phrase } from '../phrases.js';
import { deviationPhrases } from './deviations.js';
import { loggedPhrases } from './server-logs.js';

/** Phrases about nodes with edited rules, nodes with bugs, and real nodes. */
export const bugAndRealNodePhrases = {
  deviated: deviationPhrases,
  'lines-edited': (fact: FactOfKind<'lines-edited'>) => {
    const count = Object.keys(fact.edits).length;
    if (count === 0) return [phrase('no-line-edited', fact)];
    return [count === 1 ? phrase('line-edited', fact) : phrase('lines-edited', { ...fact, count })];
  },
  'mistake-set': (fact: FactOfKind<'mistake-set'>) => {
    if (fact.mistake === null) {
      return fact.node === null
        ? [phrase('no-bugs', fact)]
        : [phrase('no-bug-in', { ...fact, node: fact.node })];
    }
    const values = { ...fact, mistake: phrase(fact.mistake) };
    return fact.node === null
      ? [phrase('bug-in-all', values)]
      : [phrase('bug-in', { ...values, node: fact.node })];
  },
  logged: loggedPhrases,
  'node-seen': (fact: FactOfKind<'node-seen'>) => {
    const log = phrase(fact.entries === 0 ? 'empty-log' : 'so-many-entries', fact);
    const values = { ...fact, log };
    if (fact.how === 'restarted') {
      const title = phrase('seen-restarted', values);
      return fact.term === 0 && fact.entries === 0
        ? [title, phrase('begins-empty', fact)]
        : [title];
    }
    return [phrase(fact.how === 'first' ? 'seen' : 'seen-again', values)];
  },
  'node-out-of-reach': (fact: FactOfKind<'node-out-of-reach'>) => [
    phrase('out-of-reach', fact),
    phrase('process-or-way-gone', fact),
    phrase('shown-as-last-seen', fact),
  ],
  'fault-used': (fact: FactOfKind<'fault-used'>) => {
    const action = phrase(fact.fault);
    return fact.peer === null
      ? [phrase('fault-requested', { ...fact, action })]
      : [phrase('link-fault-requested', { ...fact, action, peer: fact.peer })];
  },
};
