import { ageOf } from '../../core/history/event-age.js';
import { factTrait } from '../../core/history/fact-traits.js';
import { crashedNodeOf, restoresContactWith } from '../../core/history/fault-facts.js';
import type { Moment, TimedFact } from '../../core/history/moment.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS } from '../../core/simulation/command.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import { isEntryCommitted } from '../explain/entry-status.js';
import { nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import { isClientTimeout } from './client-disagreement.js';
import { findWritesMissingFromLeader, type IndexedEntry } from './missing-writes.js';
import { hasWholeLog, isClientEntry } from '../explain/leader-log.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';

/** Something that has followed the latest action, and that still holds. */
export type SideEffect = { readonly node: NodeId } & (
  | { readonly kind: 'won'; readonly term: number; readonly hasLaterTerm: boolean }
  | {
      readonly kind: 'committed' | 'retry-skipped';
      readonly index: number;
      readonly command: string;
    }
  | { readonly kind: 'stepped-down'; readonly cause: 'higher-term' | 'no-contact' | null }
  /** `first` is the first of `count` entries. */
  | {
      readonly kind: 'deleted';
      readonly first: IndexedEntry;
      readonly count: number;
      readonly isUncommitted: boolean;
    }
  /** A leader's first commit determines which writes from earlier terms are committed or lost. */
  | {
      readonly kind: 'older-writes';
      readonly committed: readonly IndexedEntry[];
      readonly lost: readonly IndexedEntry[];
    }
  | { readonly kind: 'client-gave-up'; readonly command: string }
  | { readonly kind: 'searching' }
  | { readonly kind: 'caught-up' }
);

/** The number of recent facts searched. Older side effects are not worth reporting. */
const MAX_FACTS = 200;

/**
 * Yields the side effects of `action`, newest first. If `action` is null, yields all recent side effects. If the user
 * acted while an event was being animated, that event's side effects are included, unless the action is a request.
 */
export function* findSideEffects(moment: Moment, action: TimedFact | null): Generator<SideEffect> {
  let count = 0;
  const crashedSince = new Set<NodeId | null>();
  for (const timed of recentFacts(moment)) {
    if ((action !== null && isBefore(moment, timed, action)) || ++count > MAX_FACTS) return;
    const server = 'rule' in timed.fact ? findServer(moment.world, timed.fact.node) : undefined;
    crashedSince.add(crashedNodeOf(timed.fact));
    if (server?.status === 'up' && !crashedSince.has(server.id))
      yield* sideEffectsOf(moment, timed, server.node);
    const { fact } = timed;
    if (fact.kind === 'client-answered' && isClientTimeout(fact) && moment.world.stream === null)
      yield { kind: 'client-gave-up', node: fact.node, command: fact.command };
    // Report a commit even if its leader has since crashed, because the entries stay committed.
    if (fact.kind === 'committed') yield* commitOf(moment, fact, timed.event);
  }
}

const isBefore = (moment: Moment, timed: TimedFact, action: TimedFact): boolean =>
  timed.event < action.event &&
  (action.fact.kind === 'client-asked' ||
    isAction(timed) ||
    ageOf(timed, moment) > ageOf(action, moment));

function sideEffectsOf(moment: Moment, timed: TimedFact, node: RaftNode): readonly SideEffect[] {
  const { fact } = timed;
  if (node.leadership !== null) return effectsAtLeader(moment, timed, node);
  if (factTrait(fact, 'story') === 'step-down' && node.candidacy === null)
    return [{ kind: 'stepped-down', node: node.id, cause: stepDownCauseOf(fact) }];
  if (fact.kind === 'entries-deleted') return deletionOf(moment, fact);
  return hasCaughtUp(moment, timed, node) ? [{ kind: 'caught-up', node: node.id }] : [];
}

function stepDownCauseOf(fact: Fact): 'higher-term' | 'no-contact' | null {
  if (fact.kind === 'term-adopted') return 'higher-term';
  return fact.kind === 'stepped-down' && fact.rule === 'check-quorum' ? 'no-contact' : null;
}

function effectsAtLeader(
  moment: Moment,
  { fact, event }: TimedFact,
  leader: RaftNode,
): readonly SideEffect[] {
  const { id: node, currentTerm: term } = leader;
  switch (fact.kind) {
    case 'became-leader': {
      const hasLaterTerm = moment.world.servers.some((server) => server.node.currentTerm > term);
      return fact.term === term ? [{ kind: 'won', node, term, hasLaterTerm }] : [];
    }
    case 'committed':
      return olderWritesOf(moment, fact, leader);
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

function olderWritesOf(
  moment: Moment,
  { node, from, to }: FactOfKind<'committed'>,
  leader: RaftNode,
): readonly SideEffect[] {
  const marked = moment.safety.committed;
  const termAt = (index: number): number => (index > 0 ? marked.at(index).entry.term : 0);
  const { currentTerm } = leader;
  if (to > marked.length || from >= to || termAt(from) === currentTerm) return [];
  if (termAt(to) !== currentTerm) return [];
  let known = to;
  while (known > 0 && marked.at(known).term === currentTerm) known--;
  const committed = marked
    .slice(known + 1, to)
    .map(({ entry }, i) => ({ ...entry, index: known + 1 + i }))
    .filter((entry) => entry.term < currentTerm && isClientEntry(entry));
  const lost = findWritesMissingFromLeader(moment, leader, { index: known, term: termAt(known) });
  return committed.length + lost.length > 0
    ? [{ kind: 'older-writes', node, committed, lost }]
    : [];
}

function deletionOf(moment: Moment, fact: FactOfKind<'entries-deleted'>): readonly SideEffect[] {
  const { node, from: index, to, ownTerm } = fact;
  const { stored } = moment.safety;
  const seen = index <= stored.length ? stored.at(index) : [];
  const entry = seen.find((one) => one.entry.term === ownTerm)?.entry;
  if (entry === undefined) return [];
  const isUncommitted = isEntryCommitted(moment, index, entry) === false;
  return [
    { kind: 'deleted', node, first: { ...entry, index }, count: to - index + 1, isUncommitted },
  ];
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
 * Returns true if a follower stores entries that it had missed, and now has the leader's whole log. Returns false if
 * the same event deleted entries, which is more important to report.
 */
function hasCaughtUp(moment: Moment, { fact, event, at }: TimedFact, { log }: RaftNode): boolean {
  const leader = findLeader(moment.world)?.node;
  if (!storesEntries(fact) || leader === undefined || moment.world.stream !== null) return false;
  if (!hasWholeLog(log, leader) || moment.safety.violations.length > 0) return false;
  // Report nothing during a membership change, because the leader appends the next entry before the user could read
  // that the follower caught up.
  if (leader.log.last()?.configuration !== undefined) return false;
  // A recent entry does not count as missed, because it may just have waited for the reply to the previous entry.
  // By hand, every entry is recent, so the search also ends where the follower came back.
  const onTimeFrom = at - 3 * moment.world.settings.latency[1];
  for (const { fact: other, ...when } of recentFacts(moment)) {
    if (when.at < onTimeFrom || fact.kind !== 'append-accepted') break;
    if (when.event < event && restoresContactWith(other, fact.node)) break;
    if (other.kind === 'entry-stored' && other.index === fact.from) return false;
    if (other.kind === 'entries-deleted' && when.event === event) return false;
  }
  return true;
}
