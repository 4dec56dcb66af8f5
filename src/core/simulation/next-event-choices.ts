import type { NodeId, RaftNode, Timer } from '../raft/node.js';
import { followersOf, otherVotersOf } from '../raft/quorum.js';
import type { SimulationCommand } from './command.js';
import { arrivalTimeOf, isInFlight, type Exchange } from './exchange.js';
import type { World } from './world.js';

/** A running timer, and the command that makes it expire. */
export interface ExpirableTimer {
  readonly node: NodeId;
  /** Election timeout, a leader's heartbeat, or a candidate's retry. */
  readonly kind: 'election' | 'heartbeat' | 'retry';
  readonly timer: Timer;
  readonly command: SimulationCommand;
}

/** The events that could happen next if timing were ignored. Each list is sorted by time, earliest first. */
export interface NextEventChoices {
  /** Messages in flight. Each can arrive (`deliver`) or get lost (`drop`). */
  readonly messages: readonly Exchange[];
  readonly timers: readonly ExpirableTimer[];
}

export function listNextEventChoices({ exchanges, servers }: World): NextEventChoices {
  const messages = exchanges.filter((exchange) => isInFlight(exchange) && !exchange.lost);
  const timers = servers.flatMap(({ status, node }) => (status === 'up' ? timersOf(node) : []));
  return {
    messages: messages.toSorted((a, b) => arrivalTimeOf(a) - arrivalTimeOf(b)),
    timers: timers.toSorted((a, b) => a.timer.deadline - b.timer.deadline),
  };
}

function timersOf(node: RaftNode): ExpirableTimer[] {
  const { id, electionTimer, candidacy, leadership } = node;
  const timers: ExpirableTimer[] = [];
  if (electionTimer !== null) {
    const command = { do: 'time-out', node: id } as const;
    timers.push({ node: id, kind: 'election', timer: electionTimer, command });
  }
  const heartbeat = { do: 'beat', node: id } as const;
  if (leadership !== null && followersOf(node).length > 0) {
    timers.push({
      node: id,
      kind: 'heartbeat',
      timer: leadership.heartbeatTimer,
      command: heartbeat,
    });
  }
  const awaitsReplies =
    candidacy !== null &&
    candidacy.granted.length + candidacy.refused.length <= otherVotersOf(node).length;
  if (awaitsReplies) {
    timers.push({ node: id, kind: 'retry', timer: candidacy.retryTimer, command: heartbeat });
  }
  return timers;
}
