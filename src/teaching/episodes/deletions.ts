import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { isEntryCommitted } from '../explain/entry-status.js';
import type { IndexedEntry } from './cluster-result.js';

export interface Deletion {
  readonly node: NodeId;
  /** The first of `count` entries. */
  readonly first: IndexedEntry;
  readonly count: number;
  readonly isUncommitted: boolean;
  /** False if a bug deleted entries that did not conflict with the leader's. */
  readonly hadConflict: boolean;
}

/** Returns what a follower has deleted, or null if the run has never seen that entry. */
export function findDeletion(moment: Moment, fact: FactOfKind<'entries-deleted'>): Deletion | null {
  const { node, from: index, to, ownTerm } = fact;
  const { stored } = moment.safety;
  const seen = index <= stored.length ? stored.at(index) : [];
  const entry = seen.find((one) => one.entry.term === ownTerm)?.entry;
  if (entry === undefined) return null;
  const isUncommitted = isEntryCommitted(moment, index, entry) === false;
  return {
    node,
    first: { ...entry, index },
    count: to - index + 1,
    isUncommitted,
    hadConflict: fact.despite === undefined,
  };
}
