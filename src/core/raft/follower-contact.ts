import type { Beyond, NodeId } from './node.js';
import type { Turn } from './step-context.js';

/** A new leader's state for capabilities; null if no capability needs it. */
export function beyondAtStart({ rules, at }: Turn): Beyond | null {
  return rules.checksQuorum() || rules.transfers() || rules.readsByIndex() || rules.hasLearners()
    ? { since: at.now, heardAt: {}, transfer: null, hasYielded: false, reads: [] }
    : null;
}

/** Does nothing unless the node leads and has such state. */
export function amend(turn: Turn, changes: Partial<Beyond>): void {
  const { leadership } = turn.node;
  if (leadership?.beyond == null) return;
  turn.edit().leadership = { ...leadership, beyond: { ...leadership.beyond, ...changes } };
}

/** D§6.2: a reply proves that the follower still followed this leader when the request was sent. */
export function noteContact(turn: Turn, follower: NodeId, sentAt: number): void {
  const beyond = turn.node.leadership?.beyond;
  if (beyond == null) return;
  const at = turn.rules.contactAt(sentAt, turn.at.now);
  if (at <= (beyond.heardAt[follower] ?? -Infinity)) return;
  amend(turn, { heardAt: { ...beyond.heardAt, [follower]: at } });
}

/** D§4.2.3: how long ago a node heard from a leader, if that is too recent to support a candidate; null otherwise. */
export function heardLeader(turn: Turn): number | null {
  const { node, rules, at } = turn;
  const [least] = turn.electionTimeouts();
  const ago = node.leadership === null ? at.now - (node.leaderHeardAt ?? -Infinity) : 0;
  return rules.hasRecentLeader(ago, least) ? ago : null;
}
