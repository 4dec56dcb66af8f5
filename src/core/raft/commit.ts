import type { RaftFact } from './facts.js';
import { hasFixedMembers, type NodeId, type RaftNode } from './node.js';
import { hasQuorum, holdersOf, matchesIn, tallyOf, votersOf } from './quorum.js';
import { copiesOf, objectionTo, type Rules } from './rules.js';
import type { Turn } from './step-context.js';

/** Leaders 4: commits what a majority has, if it is from the current term (§5.4.2). */
export function commitByCounting(turn: Turn): void {
  const { node, rules } = turn;
  const { id, peers, leadership, log, commitIndex, currentTerm } = node;
  if (leadership === null) return;
  if (!hasFixedMembers(node)) return commitByConfiguration(turn);
  // Figure 2 has one fixed set. This runs for most replies, so it builds no lists of servers.
  const matches = [log.length];
  for (const peer of peers) matches.push(leadership.matchIndex[peer] ?? 0);
  const { length: clusterSize } = matches;
  const majority = rules.majority(clusterSize);
  const to = rules.leaderCommit(commitIndex, matches, majority, log, currentTerm);
  if (to === commitIndex) return;
  const copies = copiesOf(to, matches);
  commit(turn, {
    kind: 'committed',
    rule: 'leaders-4',
    node: id,
    from: commitIndex,
    to,
    copies,
    clusterSize,
  });
}

/** §6: each set of voters needs its own majority. */
function commitByConfiguration(turn: Turn): void {
  const { node, rules } = turn;
  const { id, commitIndex: from } = node;
  const to = Math.min(...votersOf(node, rules).map((set) => committedIn(set, node, rules)));
  if (to === from) return;
  const { count: copies, size: clusterSize, joint } = tallyOf(node, holdersOf(node, to));
  commit(turn, {
    kind: 'committed',
    rule: 'leaders-4',
    node: id,
    from,
    to,
    copies,
    clusterSize,
    ...joint,
  });
}

function committedIn(set: readonly NodeId[], leader: RaftNode, rules: Rules): number {
  const { id, commitIndex, log, currentTerm } = leader;
  const counted = rules.outsiderCountsItself() && !set.includes(id) ? [id, ...set] : set;
  const majority = rules.majority(set.length);
  return rules.leaderCommit(commitIndex, matchesIn(counted, leader), majority, log, currentTerm);
}

function commit(turn: Turn, fact: Extract<RaftFact, { kind: 'committed' }>): void {
  const { to, copies, old } = fact;
  const lacksOld = old !== undefined && old.count < old.needed;
  const despite = lacksOld ? 'too-few' : objectionTo(turn.node, to, copies);
  turn.tell(despite === null ? fact : { ...fact, despite });
  commitAndApply(turn, to);
}

/** All servers 1: applies committed entries in the order of the log. */
export function commitAndApply(turn: Turn, commitIndex: number): void {
  const node = turn.edit();
  turn.tell({
    kind: 'applied',
    rule: 'all-servers-1',
    node: node.id,
    from: node.lastApplied,
    to: commitIndex,
  });
  node.commitIndex = commitIndex;
  node.lastApplied = commitIndex;
}

/** §5.4.2: with this follower, a majority now has an entry from an earlier term, which does not commit it. */
export function tellWithheld(turn: Turn, index: number, follower: NodeId): void {
  const { node } = turn;
  // Checked first because it is rare, and counting is slow.
  if (index <= node.commitIndex || objectionTo(node, index, Infinity) === null) return;
  const holders = holdersOf(node, index);
  const earlier = holders.filter((id) => id !== follower);
  if (!hasQuorum(votersOf(node), holders) || hasQuorum(votersOf(node), earlier)) return;
  const { term, command } = node.log.at(index);
  const { count: copies, size: clusterSize, joint } = tallyOf(node, holders);
  turn.tell({
    kind: 'commit-withheld',
    rule: 'leaders-4',
    node: node.id,
    index,
    term,
    command,
    currentTerm: node.currentTerm,
    copies,
    clusterSize,
    ...joint,
  });
}
