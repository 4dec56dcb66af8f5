/* Finds where a server rightly does less than a message seems to ask, so that the page can say why. */
import type { NodeId } from '../../core/raft/node.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';

export type Restraint = { readonly node: NodeId } & (
  | {
      /** A follower commits less than leaderCommit, because the request proves a match only up to `end`. */
      readonly kind: 'commit-limited';
      readonly leaderCommit: number;
      readonly end: number;
      /** The number of entries after `end` that the follower has, and that leaderCommit would cover. */
      readonly unproven: number;
    }
  /** A request ends before the follower's log does, and nothing in it conflicts. */
  | { readonly kind: 'entries-kept'; readonly first: number; readonly last: number }
  /** A late request, or one from a new leader, would lead to a lower commitIndex than the follower has. */
  | { readonly kind: 'commit-kept'; readonly commitIndex: number }
  | {
      /** A reply confirms less than the leader already knows. */
      readonly kind: 'match-kept';
      readonly follower: NodeId;
      readonly confirmed: number;
      readonly matchIndex: number;
    }
  | {
      /** A further copy does not commit an entry, because the entry is from an earlier term. */
      readonly kind: 'older-term';
      readonly index: number;
      readonly term: number;
      readonly currentTerm: number;
    }
);

/** Lists the restraints in a world's event, the most surprising first. A bug has none. */
export function findRestraints(world: World): readonly Restraint[] {
  return world.event.facts.flatMap((fact) => {
    if ('despite' in fact) return [];
    if (fact.kind === 'append-accepted') return restraintsOfFollower(fact, world);
    return fact.kind === 'append-acknowledged' ? restraintsOfLeader(fact, world) : [];
  });
}

function restraintsOfFollower(
  fact: FactOfKind<'append-accepted'>,
  world: World,
): readonly Restraint[] {
  const { node, leader, prevLogIndex, entries, stored, kept, leaderCommit, uncompared } = fact;
  const follower = findServer(world, node);
  if (follower?.status !== 'up' || uncompared || prevLogIndex < 0) return [];
  const { commitIndex, log } = follower.node;
  const end = prevLogIndex + entries;
  const restraints: Restraint[] = [];
  if (leaderCommit !== undefined && commitIndex === end && end < leaderCommit) {
    const unproven = Math.min(leaderCommit, log.length) - end;
    restraints.push({ kind: 'commit-limited', node, leaderCommit, end, unproven });
  }
  // Entries beyond the end of the leader's own log have their own sentence.
  const isLateHeartbeat = entries === 0 && end < log.length && restraints.length === 0;
  if (
    (kept !== undefined || isLateHeartbeat) &&
    end < (findServer(world, leader)?.node.log.length ?? 0)
  )
    restraints.push({ kind: 'entries-kept', node, first: end + 1, last: log.length });
  // A bug can raise commitIndex beyond what the request confirms.
  const hasRisen = world.event.facts.some(({ kind }) => kind === 'commit-learned');
  if (stored === 0 && !hasRisen && commitIndex > Math.min(end, leaderCommit ?? end))
    restraints.push({ kind: 'commit-kept', node, commitIndex });
  return restraints;
}

function restraintsOfLeader(
  fact: FactOfKind<'append-acknowledged'>,
  world: World,
): readonly Restraint[] {
  const { node, follower, confirmed, matchIndex, before } = fact;
  if (confirmed !== undefined)
    return [{ kind: 'match-kept', node, follower, confirmed, matchIndex }];
  const leader = findServer(world, node)?.node;
  // The reply that completes a majority has its own fact.
  const isExplained = world.event.facts.some(({ kind }) => kind === 'commit-withheld');
  if (
    isExplained ||
    matchIndex <= Math.max(before, leader?.commitIndex ?? 0) ||
    !leader?.log.has(matchIndex)
  )
    return [];
  const [{ term }, { currentTerm }] = [leader.log.at(matchIndex), leader];
  return term > 0 && term < currentTerm
    ? [{ kind: 'older-term', node, index: matchIndex, term, currentTerm }]
    : [];
}
