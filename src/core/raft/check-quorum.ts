import type { NodeId, RaftNode } from './node.js';
import { followersOf, hasQuorum, tallyOf, votersOf } from './quorum.js';
import { giveUpLeadership } from './terms.js';
import type { Turn } from './step-context.js';

/** The leader and all followers whose latest contact passes a test. */
export function inContact(node: RaftNode, isRecent: (at: number) => boolean): readonly NodeId[] {
  const heardAt = node.leadership?.beyond?.heardAt ?? {};
  return [node.id, ...followersOf(node).filter((peer) => isRecent(heardAt[peer] ?? -Infinity))];
}

/** D§6.2: a leader steps down if no majority has replied for an election timeout. */
export function stepDownAlone(turn: Turn): void {
  const { node, rules, at } = turn;
  const beyond = node.leadership?.beyond;
  if (beyond == null || !rules.checksQuorum()) return;
  const [, most] = turn.electionTimeouts();
  const since = at.now - most;
  if (beyond.since > since) return;
  const heard = inContact(node, (heardAt) => heardAt > since);
  if (hasQuorum(votersOf(node, rules), heard, rules)) return;
  const { count, size, joint } = tallyOf(node, heard);
  turn.tell({
    kind: 'stepped-down',
    rule: 'check-quorum',
    node: node.id,
    term: node.currentTerm,
    heard: count,
    clusterSize: size,
    ...joint,
    within: most,
  });
  stepDown(turn);
}

/** Makes a leader a follower in its own term. */
export function stepDown(turn: Turn): void {
  turn.edit().leaderId = null;
  turn.startElectionTimer();
  giveUpLeadership(turn);
}
