import { configurationOf, type NodeId } from '../../core/raft/node.js';
import { findServer } from '../../core/simulation/world.js';
import type { Highlight } from './annotation-types.js';
import type { NodeIds } from '../explain/members/node-sets.js';

/** The copies that a leader had counted in each of its voter sets when it committed an entry. */
export interface CountedCommit {
  readonly by: NodeId;
  readonly sets: readonly { readonly voters: NodeIds; readonly count: number }[];
}

/** Returns the counts behind the last commit in a highlight, or null if the highlight shows no leader's commit. */
export function findHighlightedCommit(highlight: Highlight | null): CountedCommit | null {
  const event = highlight?.events.findLast(({ fact }) => fact.kind === 'committed');
  if (event?.fact.kind !== 'committed' || event.hasDoubtfulCopies === true) return null;
  const { node: by, old, copies, clusterSize } = event.fact;
  const tallies = [...(old === undefined ? [] : [old]), { count: copies, size: clusterSize }];
  // The leader can append a configuration in the same event, either before or after the commit.
  const used = [event.before, event.after]
    .flatMap((world) => findServer(world, by) ?? [])
    .map(({ node }) => configurationOf(node).voters)
    .find(
      (sets) => sets.map(({ length }) => length).join() === tallies.map(({ size }) => size).join(),
    );
  return { by, sets: (used ?? []).map((voters, i) => ({ voters, count: tallies[i]?.count ?? 0 })) };
}
