import { factTrait } from '../../core/history/fact-traits.js';
import { startsElection } from '../../core/history/news.js';
import { crashedNodeOf, isFaultOrRepair } from '../../core/history/fault-facts.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import { missingMajorityOf, type MissingMajority } from '../../core/history/majority-outlook.js';
import type { RunOutcome, StepDown } from '../../core/history/record/outcome-types.js';
import {
  lacksMajority,
  outcomesSince,
  repairsSince,
} from '../../core/history/record/run-record.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS } from '../../core/simulation/command.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import { isEntryCommitted } from '../explain/entry-status.js';
import { isConnectedToMajority, nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import type { IndexedEntry } from './cluster-result.js';
import { hasWholeLog, isClientEntry } from '../explain/leader-log.js';
import { recentFacts } from '../explain/recent-facts.js';

/** Something that has followed the latest action, and that still holds. */
export type SideEffect = { readonly node: NodeId } & (
  | { readonly kind: 'won'; readonly term: number }
  | { readonly kind: 'committed'; readonly index: number; readonly command: string }
  | { readonly kind: 'retry-skipped'; readonly index: number; readonly command: string }
  | { readonly kind: 'stepped-down'; readonly cause: StepDown['reason'] }
  /** One or more servers have deleted entries in the same repair. */
  | { readonly kind: 'deleted'; readonly deletions: readonly Deletion[] }
  /** A leader's first commit determines which writes from earlier terms are committed or lost. */
  | {
      readonly kind: 'older-writes';
      readonly committed: readonly IndexedEntry[];
      readonly lost: readonly IndexedEntry[];
    }
  | { readonly kind: 'searching' }
  /** A candidate cannot win while its majority is missing. */
  | {
      readonly kind: 'no-majority';
      readonly reason: MissingMajority;
      readonly isCandidate: boolean;
    }
  | { readonly kind: 'caught-up'; readonly nodes: readonly NodeId[] }
);

/** A side effect that can be a headline's title. The others are reasons. */
export type News = Exclude<SideEffect, { kind: 'retry-skipped' | 'older-writes' | 'searching' }>;

export interface Deletion {
  readonly node: NodeId;
  /** The first of `count` entries. */
  readonly first: IndexedEntry;
  readonly count: number;
  readonly isUncommitted: boolean;
  /** False if a bug deleted entries that did not conflict with the leader's. */
  readonly hadConflict: boolean;
}

/** The number of recent facts searched. Older side effects are not worth reporting. */
const MAX_FACTS = 200;

/** Yields the side effects of `action`, newest first. If `action` is null, yields all recent side effects. */
export function* findSideEffects(
  moment: Moment,
  action: Pick<TimedFact, 'event'> | null,
): Generator<SideEffect> {
  let count = 0;
  const crashedSince = new Set<NodeId | null>();
  for (const timed of recentFacts(moment)) {
    if ((action !== null && timed.event < action.event) || ++count > MAX_FACTS) return;
    const server = 'rule' in timed.fact ? findServer(moment.world, timed.fact.node) : undefined;
    crashedSince.add(crashedNodeOf(timed.fact));
    if (server?.status === 'up' && !crashedSince.has(server.id))
      yield* sideEffectsOf(moment, timed, server.node);
    const { fact } = timed;
    if (startsElection(fact) || isFaultOrRepair(fact))
      yield* candidatesWithoutMajority(moment, timed.event);
    // Report a commit even if its leader has since crashed, because the entries stay committed.
    if (fact.kind === 'committed') yield* commitOf(moment, fact, timed.event);
  }
}

const outcomesIn = ({ record }: Moment, event: number): readonly RunOutcome[] =>
  [...outcomesSince(record, event - 1)].filter((outcome) => outcome.event === event);

/** Lists the candidates that an event left without a majority, and that still lack it for the same reason. */
function candidatesWithoutMajority(moment: Moment, event: number): readonly SideEffect[] {
  const { world } = moment;
  return outcomesIn(moment, event).flatMap((outcome) => {
    if (outcome.kind !== 'lost-election' || !lacksMajority(outcome)) return [];
    const { candidate: node, reason } = outcome;
    const server = findServer(world, node);
    const stillHolds =
      server?.status === 'up' &&
      !isConnectedToMajority(world, node) &&
      missingMajorityOf(world, server.node) === reason;
    const isCandidate = server?.node.candidacy != null;
    return stillHolds ? { kind: 'no-majority', node, reason, isCandidate } : [];
  });
}

function sideEffectsOf(moment: Moment, timed: TimedFact, node: RaftNode): readonly SideEffect[] {
  const { fact } = timed;
  if (node.leadership !== null) return effectsAtLeader(moment, timed, node);
  if (factTrait(fact, 'story') === 'step-down' && node.candidacy === null)
    return outcomesIn(moment, timed.event).flatMap((outcome) =>
      outcome.kind === 'step-down'
        ? { kind: 'stepped-down', node: outcome.leader, cause: outcome.reason }
        : [],
    );
  if (fact.kind === 'entries-deleted') {
    const deletions = findDeletionsOfRepair(moment, fact, timed.event).flatMap(
      (one) => findDeletion(moment, one) ?? [],
    );
    return deletions.length === 0 ? [] : [{ kind: 'deleted', node: node.id, deletions }];
  }
  const nodes = storesEntries(fact) ? findFollowersRepairedIn(moment, timed.event) : [];
  return nodes.length === 0 ? [] : [{ kind: 'caught-up', node: node.id, nodes }];
}

function effectsAtLeader(
  moment: Moment,
  { fact, event }: TimedFact,
  leader: RaftNode,
): readonly SideEffect[] {
  const node = leader.id;
  switch (fact.kind) {
    case 'committed': {
      const committed = olderWritesCommittedBy(moment, fact, leader);
      const lost = outcomesIn(moment, event).flatMap((one) =>
        one.kind === 'lost-write' ? one.writes : [],
      );
      return committed.length + lost.length > 0
        ? [{ kind: 'older-writes', node, committed, lost }]
        : [];
    }
    case 'duplicate-skipped':
      return fact.first === null
        ? []
        : [{ kind: 'retry-skipped', node, index: fact.index, command: fact.command }];
    case 'next-index-lowered':
      return isSearching(moment, leader, fact.follower, event) ? [{ kind: 'searching', node }] : [];
    default:
      return [];
  }
}

/** Returns a side effect for the last write that a commit covers, ignoring automatic requests. */
function commitOf(
  moment: Moment,
  { node, from, to }: FactOfKind<'committed'>,
  commitEvent: number,
): readonly SideEffect[] {
  // Report nothing if automatic requests go to a follower. Once forwarded to the leader, they cannot be distinguished
  // from the user's requests.
  if (![CURRENT_LEADER_ALIAS, node].includes(moment.world.stream?.to ?? node)) return [];
  for (const { fact, event, isAutomatic } of recentFacts(moment)) {
    if (event > commitEvent || !('rule' in fact) || fact.node !== node) continue;
    if (fact.kind === 'became-leader') break;
    if (fact.kind !== 'entry-stored' || fact.index > to) continue;
    if (fact.index <= from) break;
    if (!isAutomatic && fact.rule === 'leaders-2')
      return [{ kind: 'committed', node, index: fact.index, command: fact.command }];
  }
  return [];
}

/** Lists the clients' entries from earlier terms that a leader's first commit includes. */
function olderWritesCommittedBy(
  moment: Moment,
  { from, to }: FactOfKind<'committed'>,
  leader: RaftNode,
): readonly IndexedEntry[] {
  const marked = moment.safety.committed;
  const termAt = (index: number): number => (index > 0 ? marked.at(index).entry.term : 0);
  const { currentTerm } = leader;
  if (to > marked.length || from >= to || termAt(from) === currentTerm) return [];
  if (termAt(to) !== currentTerm) return [];
  let known = to;
  while (known > 0 && marked.at(known).term === currentTerm) known--;
  return marked
    .slice(known + 1, to)
    .map(({ entry }, i) => ({ ...entry, index: known + 1 + i }))
    .filter((entry) => entry.term < currentTerm && isClientEntry(entry));
}

/** Returns a deletion together with the others of the same repair, which may still be under way. */
function findDeletionsOfRepair(
  { record }: Moment,
  deletion: FactOfKind<'entries-deleted'>,
  event: number,
): readonly FactOfKind<'entries-deleted'>[] {
  const repairs = [
    record.repairs.flatMap(({ deletions }) => deletions),
    ...repairsSince(record, event - 1).map(({ deletions }) => deletions),
  ];
  // A replay may reuse an equal fact, so facts are compared by value.
  const isSame = ({ node, from, ownTerm }: typeof deletion): boolean =>
    node === deletion.node && from === deletion.from && ownTerm === deletion.ownTerm;
  return repairs.find((deletions) => deletions.some(isSame)) ?? [deletion];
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

const storesEntries = (fact: Fact): boolean =>
  fact.kind === 'snapshot-installed' || factTrait(fact, 'story') === 'store';

function isSearching(moment: Moment, leader: RaftNode, id: NodeId, event: number): boolean {
  const follower = findServer(moment.world, id)?.node;
  return (
    follower !== undefined &&
    follower.currentTerm === leader.currentTerm &&
    !hasWholeLog(follower.log, leader) &&
    nodesConnectedTo(moment.world, leader.id).includes(id) &&
    ![...recentFacts(moment, event)].some(
      ({ fact }) => storesEntries(fact) && 'node' in fact && fact.node === id,
    )
  );
}

/**
 * Returns the followers whose repair ended in an event, and that still have the leader's whole log. Returns none if the
 * repair deleted entries, which is more important to report.
 */
function findFollowersRepairedIn(moment: Moment, event: number): readonly NodeId[] {
  const { world, record, safety } = moment;
  const leader = findLeader(world)?.node;
  if (leader === undefined || world.stream !== null || safety.violations.length > 0) return [];
  // Report nothing during a membership change, because the leader appends the next entry before the user could read
  // that the follower caught up.
  if (leader.log.last()?.configuration !== undefined) return [];
  const repair = repairsSince(record, event - 1).at(-1);
  if (repair?.event !== event || repair.deletions.length > 0) return [];
  return world.servers
    .filter(({ id, node }) => repair.followers.includes(id) && hasWholeLog(node.log, leader))
    .map(({ id }) => id);
}
