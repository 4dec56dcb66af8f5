import { Log } from '../../core/raft/log.js';
import { whyCannotChangeMembers } from '../../core/raft/membership-change.js';
import type { RaftNode } from '../../core/raft/node.js';
import { otherVotersOf } from '../../core/raft/quorum.js';
import type { Rules } from '../../core/raft/rules.js';
import { hasLeaderStickiness, STICKY_TIMEOUT_MS } from './model-cluster.js';
import {
  isLocalAction,
  isOverlappingAction,
  type ModelAction,
  type ModelMove,
} from './model-move.js';
import {
  messagesOfMove,
  modelNodeAt,
  receiverIndexOf,
  type ModelMessage,
  type ModelState,
} from './model-state.js';

/** Lists the moves from a state in which no message is delayed. */
export function listPossibleMoves(state: ModelState, withOverlaps: boolean): readonly ModelMove[] {
  const moves: ModelMove[] = [];
  for (let node = 0; node < state.servers.length; node++) {
    const ownBit = 1 << node;
    const actions = listPossibleActions(state, node).filter(
      (action) => withOverlaps || !isOverlappingAction(action),
    );
    for (let group = ownBit; group < 1 << state.servers.length; group = (group + 1) | ownBit) {
      for (const action of actions) {
        if (group === ownBit ? action.what === 'beat' : isLocalAction(action)) continue;
        moves.push({ action, node, group, delay: null });
      }
    }
  }
  return moves;
}

export function listPossibleActions(state: ModelState, position: number): readonly ModelAction[] {
  const node = modelNodeAt(state, position);
  const actions =
    node.leadership === null ? timeoutActions(state, node) : leaderActions(state, node);
  actions.push({ what: 'restart' });
  if (state.cluster.rules.compacts()) {
    for (const index of [node.lastApplied, node.lastApplied - 1]) {
      if (node.log.has(index)) actions.push({ what: 'compact', index });
    }
  }
  if (state.late !== null && receiverIndexOf(state.late) === position)
    actions.push({ what: 'late' });
  return actions;
}

/**
 * Lists the ways in which a node can time out. With leader stickiness, timers never fire early, because a fast clock
 * breaks even a correct lease.
 */
function timeoutActions({ cluster, servers, now }: ModelState, node: RaftNode): ModelAction[] {
  if (node.electionTimer === null) return [];
  const hasRecentLeader = ({ leaderHeardAt }: RaftNode) =>
    now - (leaderHeardAt ?? -Infinity) < STICKY_TIMEOUT_MS;
  const isSticky = hasLeaderStickiness(cluster.rules);
  if (!isSticky || !servers.some((one) => hasRecentLeader(one.node))) return [{ what: 'time-out' }];
  return hasRecentLeader(node)
    ? [{ what: 'silence' }]
    : [{ what: 'time-out' }, { what: 'silence' }];
}

function leaderActions(state: ModelState, leader: RaftNode): ModelAction[] {
  const { rules } = state.cluster;
  const actions: ModelAction[] = [{ what: 'request' }, { what: 'beat' }, { what: 'two-requests' }];
  if (canBeatEarly(state, leader)) actions.push({ what: 'early-beat' });
  if (state.writes > 0 && rules.readsByIndex()) actions.push({ what: 'read' });
  if (state.writes > 0 && rules.hasSessions()) actions.push({ what: 'retry' });
  if (rules.transfers()) actions.push(...transferActions(state, leader));
  if (rules.hasLearners() || rules.changesVoters() !== null)
    actions.push(...reconfigureActions(state, leader));
  return actions;
}

/** True if a heartbeat is due, and entries that the leader sent in the last move are still unanswered. */
function canBeatEarly({ now }: ModelState, { leadership }: RaftNode): boolean {
  if (leadership === null || leadership.heartbeatTimer.deadline > now) return false;
  return Object.entries(leadership.sent).some(
    ([id, { at, upTo }]) => at === now && upTo >= (leadership.nextIndex[id] ?? 1),
  );
}

/**
 * Lists a leader's possible transfers. A deposed leader has none, because `transfer` always goes to the latest leader.
 */
function transferActions({ servers }: ModelState, leader: RaftNode): readonly ModelAction[] {
  const isReplaced = servers.some(
    ({ node }) => node.leadership !== null && node.currentTerm > leader.currentTerm,
  );
  return isReplaced ? [] : otherVotersOf(leader).map((to) => ({ what: 'transfer', to }));
}

/**
 * Lists a membership change for each set of voters that the leader would accept. If learners are supported, each set
 * also gets a variant in which all remaining nodes are learners.
 */
function reconfigureActions(
  { servers, cluster: { rules } }: ModelState,
  leader: RaftNode,
): readonly ModelAction[] {
  const ids = servers.map(({ id }) => id);
  const actions: ModelAction[] = [];
  for (let set = 1; set < 1 << ids.length; set++) {
    const voters = ids.filter((_, i) => (set & (1 << i)) !== 0);
    const others = rules.hasLearners() ? ids.filter((id) => !voters.includes(id)) : [];
    for (const learners of others.length === 0 ? [[]] : [[], others]) {
      const members = { voters, learners };
      if (whyCannotChangeMembers(leader, members, rules) === null)
        actions.push({ what: 'reconfigure', members });
    }
  }
  return actions;
}

/** A variant of a move with a fault. `late` is the message that it delays, or null if it cuts the move short. */
export interface FaultyVariant {
  readonly move: ModelMove;
  readonly late: ModelMessage | null;
}

/** Variants of a move in which the network fails or delays a message midway. Only one message is late at a time. */
export function listFaultyVariants(state: ModelState, move: ModelMove): readonly FaultyVariant[] {
  if (move.group === 1 << move.node) return [];
  const length = countRoundTrips(move.action, state.cluster.correct) - 1;
  const cuts = Array.from({ length }, (_, i) => ({ move: { ...move, trips: i + 1 }, late: null }));
  return state.late === null ? [...cuts, ...delayedVariants(state, move)] : cuts;
}

/** Counts the round trips of an action: one per phase, such as pre-vote, election and no-op. */
function countRoundTrips({ what }: ModelAction, rules: Rules): number {
  if (what === 'two-requests') return 2;
  if (what === 'reconfigure')
    return 1 + Number(rules.hasLearners()) + Number(rules.changesVoters() === 'joint');
  if (what !== 'time-out' && what !== 'silence') return 1;
  return 1 + Number(rules.usesPreVote()) + Number(rules.firstEntryTerm(1, Log.empty) !== null);
}

/** Variants of a move in which one of its messages is delayed or duplicated. */
function delayedVariants(state: ModelState, move: ModelMove): readonly FaultyVariant[] {
  return messagesOfMove(state, move).flatMap((late, message) =>
    (move.group & (1 << receiverIndexOf(late))) === 0
      ? []
      : [false, true].map((isCopy) => ({ move: { ...move, delay: { message, isCopy } }, late })),
  );
}
