/*
 * The reasons for what a server does with its log, which follow from the fact alone. For example, "S1 commits entry 3" gets
 * "Entry 3 is from S1's own term, and 2 of 3 servers have confirmed it."
 */
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { because } from '../reason.js';

export function listLogReasons(fact: Fact) {
  switch (fact.kind) {
    case 'heartbeat-sent':
      return [because('heartbeat-rule')];
    case 'entry-stored':
      return listNewEntryReasons(fact);
    case 'append-refused':
      return listRejectionReasons(fact, [fact.node]);
    case 'entries-deleted':
      return [fact.leaderTerm !== null && because('conflict', fact)];
    case 'append-accepted':
      // The heartbeats of etcd compare no logs (src/external/trace-replay/etcd-heartbeats.ts).
      if (fact.uncompared) return [];
      return [
        fact.snapshot !== undefined &&
          because(fact.prevLogIndex === fact.snapshot ? 'snapshot-matches' : 'snapshot-covers', {
            ...fact,
            snapshot: fact.snapshot,
          }),
        fact.entries > 0 && fact.stored === 0 && because('nothing-new', fact),
        because(fact.prevLogIndex === 0 ? 'first-entry-rule' : 'logs-agree', fact),
      ];
    case 'append-acknowledged':
      return [
        because(fact.matchIndex > fact.before ? 'follower-said-so' : 'confirmation-rule', fact),
      ];
    case 'next-index-lowered': {
      const hinted = { ...fact, conflictTerm: fact.conflictTerm ?? 0, last: fact.nextIndex - 1 };
      return [
        fact.snapshot !== undefined && because('entry-is-gone', fact),
        fact.hint === 'length' && hinted.last === 0 && because('hint-empty', hinted),
        fact.hint && because(`hint-${fact.hint}`, hinted),
        because('follower-rejected', fact),
      ];
    }
    case 'rejection-ignored':
      return [because('rejection-is-old', fact)];
    case 'commit-withheld':
      return [because('own-term-rule', fact)];
    case 'committed':
      return [
        fact.old && because('joint-rule'),
        fact.clusterSize === 1 && !fact.ofVoters && because('is-own-majority', fact),
        fact.copies > 0 &&
          because(fact.to > fact.from + 1 ? 'commits-earlier' : 'majority-of-own-term', fact),
        fact.copies > 0 && because('counted-copies', fact),
      ];
    case 'commit-learned':
      return [because('apply-rule', fact)];
    default:
      return [];
  }
}

function listNewEntryReasons(fact: FactOfKind<'entry-stored'>) {
  if (fact.rule === 'no-op') return [because('no-op-commits', fact)];
  // Other implementations also append internal entries, which no client has asked for.
  if (fact.rule === 'members' || !/^(SET|GET|DEL|ADD) /.test(fact.command)) return [];
  const left = fact.others - fact.sent + (fact.fullRequests ?? 0);
  return [
    fact.others === 0 && because('appends-alone', fact),
    left === 0 && because('appends-and-sends', fact),
    because(left === fact.others ? 'waits-for-all' : 'waits-for-some', { ...fact, left }),
  ];
}

/** Says why `nodes` reject an AppendEntries. Each of them has compared the same values as the server in `fact`. */
export function listRejectionReasons(fact: FactOfKind<'append-refused'>, nodes: readonly NodeId[]) {
  const who = { nodes, count: nodes.length };
  if (fact.reason === 'stale-term') return [because('is-in-term', { ...fact, ...who })];
  const { prevLogTerm, ownTerm, conflictIndex, lastLogIndex } = fact;
  return [
    nodes.length === 1 &&
      fact.reportsLength &&
      because(lastLogIndex === 0 ? 'tells-empty' : 'tells-length', fact),
    nodes.length === 1 && conflictIndex !== undefined && because('tells-conflict', fact),
    fact.reason === 'no-entry' && because('lacks-previous', { ...fact, ...who }),
    // In a recording, a negative term is unknown.
    ownTerm !== null &&
      Math.min(prevLogTerm, ownTerm) >= 0 &&
      because('previous-differs', { ...fact, ...who }),
  ];
}
