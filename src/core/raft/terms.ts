import type { AppendEntries, RpcPath } from './messages.js';
import type { NodeId } from './node.js';
import { roleOf } from './node.js';
import type { Turn } from './step-context.js';

/** The highest term accepted from files and messages. Anything higher would leave no number for the next term. */
export const LATEST_TERM = 2 ** 48;

/**
 * §5.1, All servers 2: a node that learns of a higher term adopts it, becomes a follower, and can vote again. Only a
 * leader gets a new election timer. If others reset theirs, a candidate that cannot win could keep them from ever
 * starting an election.
 */
export function adoptTerm(turn: Turn, term: number): void {
  const { node, rules } = turn;
  if (!rules.isNewer(term, node.currentTerm)) return;
  turn.tell({
    kind: 'term-adopted',
    rule: 'all-servers-2',
    node: node.id,
    from: node.currentTerm,
    to: term,
    role: roleOf(node),
  });
  const follower = turn.edit();
  follower.currentTerm = term;
  follower.votedFor = null;
  follower.leaderId = null;
  turn.startElectionTimer();
  follower.candidacy = null;
  giveUpLeadership(turn);
}

/** §5.1: adopts a higher term from a reply. Returns true if it did; the caller then ignores the reply. */
export function heedReply(turn: Turn, term: number, path: RpcPath): boolean {
  const heeds = turn.rules.replyHasNewerTerm(term, turn.node.currentTerm, path);
  if (heeds) adoptTerm(turn, term);
  return heeds;
}

/** Figure 2, "Reinitialized after election": a leader that steps down forgets its followers' progress. */
export function giveUpLeadership(turn: Turn): void {
  const node = turn.edit();
  if (node.leadership === null) return;
  for (const { call, command } of node.leadership.beyond?.reads ?? []) {
    turn.settle({ call, command, readIndex: null });
  }
  node.rememberedMatch = turn.rules.matchIndexAfterStepDown(node.leadership.matchIndex);
  node.log = turn.rules.logAfterStepDown(node.log, node.commitIndex);
  node.leadership = null;
}

/**
 * Followers 1, Candidates 3: an AppendEntries in the current term comes from its leader, so a candidate becomes a
 * follower.
 */
export function recogniseLeader(turn: Turn, request: Pick<AppendEntries, 'leaderId'>): void {
  const { leaderId: leader } = request;
  const { rules } = turn;
  const node = turn.edit();
  turn.startElectionTimer();
  node.leaderHeardAt = turn.at.now;
  if (node.leaderId === leader && node.candidacy === null && node.leadership === null) return;
  turn.tell({
    kind: 'leader-recognised',
    rule: node.candidacy === null ? 'followers-1' : 'candidates-3',
    node: node.id,
    leader,
    term: node.currentTerm,
    ...('lastIncludedIndex' in request && { bySnapshot: true }),
  });
  if (node.candidacy !== null) node.votedFor = rules.voteAfterYielding(node.votedFor);
  node.leaderId = leader;
  node.candidacy = null;
  giveUpLeadership(turn);
}

/** Followers 2: a message from the current leader resets the election timer. A leader has none. */
export function heedHeartbeat(turn: Turn, request: AppendEntries): void {
  const { electionTimer, currentTerm } = turn.node;
  if (electionTimer === null || !turn.rules.appendRestartsTimer(request, currentTerm)) return;
  turn.edit().electionTimer = turn.electionTimer();
}

/** §5.1: a reply only counts in the term in which its request was sent. Emits a fact if it does not count. */
export function isCurrentReply(
  turn: Turn,
  from: NodeId,
  path: RpcPath,
  requestTerm: number,
): boolean {
  const { node, rules } = turn;
  if (rules.isCurrentReply(requestTerm, node.currentTerm, path)) return true;
  turn.tell({
    kind: 'reply-ignored',
    rule: 'stale-reply',
    reason: 'older-term',
    node: node.id,
    from,
    requestTerm,
    currentTerm: node.currentTerm,
  });
  return false;
}
