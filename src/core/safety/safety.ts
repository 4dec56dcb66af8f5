import { sameEntry, type Log } from '../raft/log.js';
import { emptied, termAt, type RaftNode } from '../raft/node.js';
import { Sequence } from '../util/persistent-list.js';
import type { FirstDisk, World } from '../simulation/world.js';
import { checkApply } from './applied.js';
import { checkReads, checkState } from './clients.js';
import {
  broken,
  holds,
  nothingSeen,
  UNSEEN,
  type Elected,
  type Safety,
  type Settled,
  type Sight,
} from './safety-state.js';

export {
  hasCommitted,
  nothingSeen,
  PROPERTIES,
  type Property,
  type Safety,
  type Sight,
  type Violation,
} from './safety-state.js';

/**
 * The initial state of the check: entries on the nodes' disks, which of them were already committed, and what has been
 * applied if the run continues a recorded one.
 */
export function seenIn(world: World, disks: readonly Pick<FirstDisk, 'committed'>[] = []): Safety {
  return world.servers.reduce((seen, { node }, i) => {
    if (node.log.length === 0 || isOutOfReach(seen, node)) return seen;
    const stored = checkLogMatching(upToSnapshot(seen, node), emptied(node), node, world);
    const committed = withSettled(stored.committed, node, disks[i]?.committed ?? 0);
    const applied = withSettled(stored.applied, node, node.lastApplied);
    return { ...stored, committed, applied };
  }, nothingSeen);
}

/**
 * Marks the first entries of a node's log as committed, by its current term at the latest, so that all later leaders
 * must have them.
 */
function withSettled(
  known: Sequence<Settled>,
  { id: node, currentTerm: term, log }: RaftNode,
  count: number,
): Sequence<Settled> {
  return log
    .slice(known.length + 1, count)
    .reduce((all, entry) => all.append({ entry, node, term }), known);
}

/** Checks an event, given the worlds before and after it and everything earlier. */
export function observe(safety: Safety, before: Sight, after: Sight): Safety {
  const { capabilities } = after;
  const isBeyond = capabilities !== undefined && capabilities.length > 0;
  let seen = safety;
  for (let i = 0; i < after.servers.length; i++) {
    const was = before.servers[i];
    const is = after.servers[i];
    if (was === is || was === undefined || is === undefined) continue;
    const earlier = seen;
    seen = observeNode(seen, was.node, is.node, after);
    if (isBeyond && is.node.lastApplied > was.node.lastApplied)
      seen = checkState(seen, earlier, is, after);
  }
  if (isBeyond && capabilities.includes('read-index')) {
    for (const fact of after.event?.facts ?? []) seen = checkReads(seen, fact, after);
  }
  return seen;
}

/** Each placeholder takes memory, so a log that starts further than this after the known entries is not checked. */
const MOST_UNSEEN = 2_000_000;

const isOutOfReach = ({ applied }: Safety, { log }: RaftNode) =>
  log.start - applied.length > MOST_UNSEEN;

/** Adds placeholders for the entries of a node's snapshot that the check has never seen. */
function upToSnapshot(safety: Safety, { log }: RaftNode): Safety {
  const filled = <T>(known: Sequence<T>, unseen: T): Sequence<T> => {
    let all = known;
    while (all.length < log.start) all = all.append(unseen);
    return all;
  };
  const { stored, committed, applied } = safety;
  return {
    ...safety,
    stored: filled(stored, []),
    committed: filled(committed, UNSEEN),
    applied: filled(applied, UNSEEN),
  };
}

function observeNode(safety: Safety, was: RaftNode, is: RaftNode, world: Sight): Safety {
  const leads = is.leadership !== null;
  const ledBefore = was.leadership !== null && was.currentTerm === is.currentTerm;
  const rewritten = is.log !== was.log;
  let seen = safety;
  if (is.log.snapshot !== null) {
    if (isOutOfReach(seen, is)) return leads && !ledBefore ? checkElection(seen, is, world) : seen;
    seen = upToSnapshot(seen, is);
  }
  if (rewritten) seen = checkLogMatching(seen, was, is, world);
  if (leads && !ledBefore) seen = checkElection(seen, is, world);
  if (leads && ledBefore && rewritten && !is.log.extends(was.log)) {
    seen = broken(seen, world, 'leader-append-only', [is.id], is.currentTerm, was.log.length);
  }
  // A leader steps down in the event in which it commits its own removal.
  const decides = leads || (ledBefore && is.leaderId === null);
  if (decides && is.commitIndex > was.commitIndex) seen = checkCommit(seen, is, world);
  if (is.lastApplied > was.lastApplied) seen = checkApply(seen, was, is, world);
  return seen;
}

/** Checks Election Safety, and Leader Completeness for entries that are already committed. */
function checkElection(safety: Safety, leader: RaftNode, world: Sight): Safety {
  const { id, currentTerm: term, log } = leader;
  let seen = safety;
  for (const other of leadersSince(safety, term)) {
    if (other.term === term && other.node !== id) {
      seen = broken(seen, world, 'election-safety', [other.node, id], term, null);
    }
  }
  const lacks = lastCommittedBefore(safety, term);
  if (lacks > 0 && !holds(log, lacks, safety.committed.at(lacks))) {
    const by = safety.committed.at(lacks).node;
    seen = broken(seen, world, 'leader-completeness', [by, id], term, lacks);
  }
  return { ...seen, leaders: withLeader(seen, { node: id, term, log }) };
}

/** The leaders from a term on. */
function leadersSince({ leaders }: Safety, term: number): readonly Elected[] {
  let position = leaders.length;
  while (position > 0 && leaders.at(position).term >= term) position--;
  return leaders.slice(position + 1);
}

/** Inserts by term: a buggy Raft can elect a leader for a term that is over. */
function withLeader(safety: Safety, leader: Elected): Safety['leaders'] {
  const { leaders } = safety;
  const later = leadersSince(safety, leader.term + 1);
  if (later.length === 0) return leaders.append(leader);
  return Sequence.of([...leaders.slice(1, leaders.length - later.length), leader, ...later]);
}

/** By Log Matching, a node that has the last of these entries has them all. */
function lastCommittedBefore({ committed }: Safety, term: number): number {
  let index = committed.length;
  while (index > 0 && committed.at(index).term >= term) index--;
  return index;
}

/**
 * Checks Leader Completeness for existing leaders of later terms. A commitIndex covers all entries before it, even if
 * nobody saw them being committed.
 */
function checkCommit(safety: Safety, leader: RaftNode, world: Sight): Safety {
  const { id: node, currentTerm: term, log } = leader;
  const later = leadersSince(safety, term + 1);
  let seen = safety;
  for (let index = safety.committed.length + 1; index <= leader.commitIndex; index++) {
    const settled = { entry: log.at(index), node, term };
    seen = { ...seen, committed: seen.committed.append(settled) };
    for (const other of later) {
      if (holds(other.log, index, settled)) continue;
      seen = broken(seen, world, 'leader-completeness', [node, other.node], other.term, index);
    }
  }
  return seen;
}

/**
 * Checks Log Matching over the whole run: an index and term always have the same command and the same previous term.
 * Two logs that agree at an index then agree at the one before, and so on to the first.
 */
function checkLogMatching(safety: Safety, was: RaftNode, is: RaftNode, world: Sight): Safety {
  let seen = safety;
  const shared = is.log.extends(was.log) ? was.log.length : sharedLength(was.log, is.log);
  let index = Math.max(shared, is.log.start);
  while (++index <= is.log.length) {
    const entry = is.log.at(index);
    const previousTerm = termAt(is.log, index - 1);
    const known = index <= seen.stored.length ? seen.stored.at(index) : [];
    if (known.length === 0 && index <= seen.stored.length) continue;
    const twin = known.find((stored) => stored.entry.term === entry.term);
    if (twin === undefined) {
      const all = [...known, { entry, previousTerm, node: is.id }];
      const stored =
        index <= seen.stored.length ? seen.stored.with(index, all) : seen.stored.append(all);
      seen = { ...seen, stored };
    } else if (!sameEntry(twin.entry, entry) || twin.previousTerm !== previousTerm) {
      seen = broken(seen, world, 'log-matching', [twin.node, is.id], entry.term, index);
    }
  }
  return seen;
}

/** Searches from the end, where logs differ. */
function sharedLength(a: Log, b: Log): number {
  let index = Math.min(a.length, b.length);
  const start = Math.max(a.start, b.start);
  while (index > start && !b.extends(a.truncate(index))) index--;
  return Math.max(index, start);
}
