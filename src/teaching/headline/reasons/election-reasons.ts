/*
 * The reasons for a timeout, a vote or a change of term, which follow from the fact alone. For example, "S3 refuses to vote
 * for S1" gets "S1's last entry is from term 1, but S3 has one from term 2. The later term counts as more up to date."
 */
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';

export function listElectionReasons(fact: Fact) {
  switch (fact.kind) {
    case 'election-started': {
      const wait = { ...fact, ms: Math.round(fact.waited) };
      return [
        fact.rule === 'pre-vote' && because('has-support', fact),
        fact.rule === 'transfer' && because('was-asked-to-lead', fact),
        fact.asked === 0 && because('new-term-alone', fact),
        fact.waited === 0 && because('candidate-rule'),
        because(fact.rule === 'candidates-4' ? 'no-majority-within' : 'timer-ran-out', wait),
      ];
    }
    case 'pre-vote-started':
      return [because('stays-in-term', fact)];
    case 'vote-granted':
      return [because(fact.votedFor === null ? 'vote-was-free' : 'had-asked', fact)];
    case 'pre-vote-granted':
      return [because('would-vote-because', fact)];
    case 'vote-refused':
    case 'pre-vote-refused':
      return listRefusalReasons(fact, [fact.node]);
    case 'vote-counted':
    case 'pre-vote-counted':
      return [
        fact.old &&
          because('yes-in-both', { ...fact, oldCount: fact.old.count, oldNeeded: fact.old.needed }),
        because(fact.kind === 'vote-counted' ? 'count-rule' : 'support-rule'),
      ];
    case 'became-leader':
      return [
        fact.byTransfer && because('completes-transfer', fact),
        fact.old && because('joint-rule'),
        fact.votes > 0 && because('is-majority', fact),
      ];
    case 'term-adopted':
      return [because('higher-term-wins', fact)];
    case 'leader-recognised':
      return [because(fact.bySnapshot ? 'sent-snapshot' : 'is-leader', fact)];
    case 'reply-ignored':
      return [
        fact.reason === 'older-term' && because('reply-of-older-term', fact),
        fact.reason === 'election-over' && because('late-vote', fact),
        fact.reason === 'asked-already' && because('answer-is-no-vote', fact),
      ];
    default:
      return [];
  }
}

/** Says why `nodes` refuse their votes. Each of them has compared the same values as the server in `fact`. */
export function listRefusalReasons(
  fact: FactOfKind<'vote-refused' | 'pre-vote-refused'>,
  nodes: readonly NodeId[],
) {
  const who = { nodes, count: nodes.length };
  switch (fact.reason) {
    case 'stale-term':
      return [
        fact.kind === 'pre-vote-refused' && because('pre-vote-term-rule', { ...fact, ...who }),
        because('is-in-term', { ...fact, ...who }),
      ];
    case 'already-voted':
      return [
        nodes.length === 1 && because('one-vote', fact),
        because('all-have-voted', { ...fact, ...who }),
      ];
    case 'has-leader':
      return [
        nodes.length > 1 && because('all-have-leader', who),
        because(fact.leader === fact.node ? 'leader-is-active' : 'because-heard', fact),
      ];
    case 'log-behind':
      return [
        fact.lastLogIndex === 0 && because('empty-log-is-behind', { ...fact, ...who }),
        because(fact.lastLogTerm === fact.ownLastLogTerm ? 'longer-log' : 'later-log', {
          ...fact,
          ...who,
        }),
        because('logs-ended', fact),
      ];
    default:
      return [];
  }
}
