import type { NodeId, RaftNode } from './node.js';
import { hasQuorum, holdersOf, matchesIn, tallyOf, votersOf } from './quorum.js';
import { objectionTo, type Rules } from './rules.js';
import type { Turn } from './step-context.js';

/**
 * Leaders 4: commits what a majority has, if it is from the current term (§5.4.2). In a joint configuration, each set of
 * voters needs its own majority (§6).
 */
export function commitByCounting(turn: Turn): void {
  const { node, rules } = turn;
  if (node.leadership === null) return;
  const from = node.commitIndex;
  const to = Math.min(...votersOf(node, rules).map((set) => committedIn(set, node, rules)));
  if (to === from) return;
  const { count: copies, size: clusterSize, joint } = tallyOf(node, holdersOf(node, to));
  const lacksOldMajority = joint.old !== undefined && joint.old.count < joint.old.needed;
  const despite = lacksOldMajority ? 'too-few' : objectionTo(node, to, copies);
  turn.tell({
    kind: 'committed',
    rule: 'leaders-4',
    node: node.id,
    from,
    to,
    copies,
    clusterSize,
    ...joint,
    ...(despite !== null && { despite }),
  });
  commitAndApply(turn, to);
}

function committedIn(set: readonly NodeId[], leader: RaftNode, rules: Rules): number {
  const { id, commitIndex, log, currentTerm } = leader;
  const counted = rules.outsiderCountsItself() && !set.includes(id) ? [id, ...set] : set;
  const majority = rules.majority(set.length);
  return rules.leaderCommit(commitIndex, matchesIn(counted, leader), majority, log, currentTerm);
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
  const isFromEarlierTerm = node.log.has(index) && node.log.at(index).term < node.currentTerm;
  if (index <= node.commitIndex || !isFromEarlierTerm) return;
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
