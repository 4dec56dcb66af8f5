import type { FactOfKind } from '../../core/simulation/facts.js';
import type { Moment } from '../../core/history/moment.js';
import { nodesWithEntry, voterSetsOf } from '../../core/raft/quorum.js';
import type { NodeId } from '../../core/raft/node.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { holdersOf, isEntryCommitted } from '../explain/entry-status.js';
import type { Restraint } from '../explain/restraints.js';
import { annotateTermMismatch, hasEntry } from './election-annotations.js';
import type { Annotation, WorldsAroundEvent } from './annotation-types.js';

/** Annotates the AppendEntries consistency check. Returns nothing if there is no entry to compare. */
export function consistencyCheckAnnotations(
  fact: FactOfKind<'append-accepted' | 'append-refused'>,
  { after, exchange }: WorldsAroundEvent,
): readonly Annotation[] {
  const { node, leader } = fact;
  if (!('prevLogIndex' in fact)) return [annotateTermMismatch(after, node, leader, fact.term)];
  const { prevLogIndex: index } = fact;
  const passes = fact.kind === 'append-accepted';
  const sentTerm = exchange?.path === '/append_entries' ? exchange.request.prevLogTerm : 0;
  // Recordings use negative numbers for unknown terms and indexes, so those comparisons are skipped below.
  const term = passes ? sentTerm : fact.prevLogTerm;
  const isUnchecked = passes && (fact.uncompared === true || fact.snapshot !== undefined);
  if (term <= 0 || index <= 0 || isUnchecked) return [];
  const other = hasEntry(after, leader, { index, term }) ? { node: leader, column: index } : null;
  return [{ kind: 'compare', node, column: index, other, passes }];
}

/** Annotates the copies that a leader counted. Returns nothing if their number differs from the fact's. */
export function countedCopiesAnnotations(
  fact: FactOfKind<'committed' | 'commit-withheld'>,
  { after }: WorldsAroundEvent,
): readonly Annotation[] {
  const leader = findServer(after, fact.node)?.node;
  if (leader === undefined) return [];
  const isEnough = fact.kind === 'committed';
  const column = isEnough ? fact.to : fact.index;
  const voters = voterSetsOf(leader);
  const counted = nodesWithEntry(leader, column).filter((id) => voters.flat().includes(id));
  if (counted.filter((id) => voters.at(-1)?.includes(id)).length !== fact.copies) return [];
  return [{ kind: 'count', node: fact.node, column, counted, isEnough }];
}

/** Annotates the copies that a leader knows of, after a reply confirms a new copy. */
export function acknowledgedCopiesAnnotations(
  { node, matchIndex: column, before }: FactOfKind<'append-acknowledged'>,
  { after }: WorldsAroundEvent,
): readonly Annotation[] {
  const leader = findServer(after, node)?.node;
  if (column <= before || leader?.leadership == null || !leader.log.has(column)) return [];
  const voters = voterSetsOf(leader).flat();
  const counted = nodesWithEntry(leader, column).filter((id) => voters.includes(id));
  return [{ kind: 'count', node, column, counted, isEnough: column <= leader.commitIndex }];
}

/** More spots than this would not be read as single entries. */
const MAX_SPOTS = 12;

/** Marks the entries that a restraint is about. Counted copies have their own marks. */
export function restraintAnnotations(restraint: Restraint, world: World): readonly Annotation[] {
  switch (restraint.kind) {
    case 'commit-limited':
      return spotsOn(world, restraint.node, restraint.end + 1, restraint.end + restraint.unproven);
    case 'entries-kept':
      return spotsOn(world, restraint.node, restraint.first, restraint.last);
    case 'commit-kept':
      return spotsOn(world, restraint.node, restraint.commitIndex);
    case 'match-kept':
      return spotsOn(world, restraint.follower, restraint.matchIndex);
    case 'older-term':
      return [];
  }
}

/** Marks those of some entries that a server has in its log. */
export function spotsOn(
  world: World,
  node: NodeId,
  first: number,
  last: number = first,
): readonly Annotation[] {
  const log = findServer(world, node)?.node.log;
  return Array.from({ length: Math.min(MAX_SPOTS, last - first + 1) }, (_, i) => first + i)
    .filter((column) => log?.has(column))
    .map((column) => ({ kind: 'spot', node, column }));
}

export function deletionAnnotations(
  { node, from: index, leaderTerm }: FactOfKind<'entries-deleted'>,
  { before, after, exchange }: WorldsAroundEvent,
  moment: Moment,
): readonly Annotation[] {
  const follower = findServer(before, node)?.node;
  if (follower?.log.has(index) !== true) return [];
  const entry = follower.log.at(index);
  const sender = exchange?.from ?? null;
  const ownLog = findServer(after, node)?.node.log;
  const holders = ownLog?.has(index) ? holdersOf(after, index, ownLog.at(index)) : [];
  const isReplaced = sender !== null && leaderTerm !== null && holders.includes(sender);
  const oldHolders = holdersOf(before, index, entry);
  const copies = { before: oldHolders.length, after: holdersOf(after, index, entry).length };
  const tail = follower.log.slice(index + 1);
  // Check which later entries are still in the log, because a bug can keep the entries after a conflict.
  const firstKept = tail.findIndex((one, i) => holdersOf(after, index + 1 + i, one).includes(node));
  const wasCommitted = isEntryCommitted({ ...moment, world: before }, index, entry);
  return [
    {
      kind: 'strike',
      node,
      index,
      entry,
      following: firstKept < 0 ? tail : tail.slice(0, firstKept),
      wasCommitted,
      copies,
      leader: isReplaced ? sender : null,
    },
  ];
}
