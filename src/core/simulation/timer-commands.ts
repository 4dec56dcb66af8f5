import { nextDeadline, type NodeId, type RaftNode, type Timer } from '../raft/node.js';
import { mapRememberedTimes } from '../raft/remembered-times.js';
import type { RaftServer } from '../server/raft-server.js';
import type { ForcedTimerCommand, SimulationCommand } from './command.js';
import { runOnActiveServer } from './process-commands.js';
import { isInRange, SETTING_LIMITS, type NumberRange } from './settings.js';
import type { WorldDraft } from './world-draft.js';
import type { World } from './world.js';

/** Runs an action on a server's running election timer, or refuses the command if there is none. */
function runOnElectionTimer(
  draft: WorldDraft,
  id: NodeId,
  action: (running: RunningTimer, node: RaftNode) => void,
): void {
  runOnActiveServer(draft, id, (index, { node }) => {
    const { electionTimer: timer, leadership } = node;
    if (timer !== null) action({ index, id, timer }, node);
    else draft.refuse(leadership === null ? 'not-a-voter' : 'leader-has-no-election-timer', id);
  });
}

/** Moves the deadline of an election timer. The timer keeps its start, so the node still knows how long it has waited. */
export function setTimeLeft(
  { oddities }: World,
  draft: WorldDraft,
  { node, ms }: Extract<SimulationCommand, { do: 'set-timer' }>,
): void {
  if (!Number.isInteger(ms) || !isInRange(ms, SETTING_LIMITS.timeLeft))
    return draft.refuse('wrong-setting');
  runOnElectionTimer(draft, node, ({ index, timer }) => {
    const moved = withDeadline(timer, draft.now + ms);
    draft.emit({ kind: 'timer-set', by: draft.by, node, ms });
    setElectionTimer(draft, index, moved);
    draft.change({ oddities: { ...oddities, timers: { ...oddities.timers, [node]: moved } } });
  });
}

/** Makes the election timer expire. A leader has none. */
export function forceElectionTimeout(draft: WorldDraft, command: ForcedTimerCommand): void {
  runOnElectionTimer(draft, command.node, ({ index, id, timer }, node) => {
    draft.emit({ kind: 'timed-out-by-hand', by: draft.by, node: id });
    setElectionTimer(draft, index, withDeadline(timer, draft.now));
    const ms = msSkippedBy(command, node, draft.now);
    // A server without a timer, such as a learner, has nothing that the user could fire. Its clock follows along, or it
    // would stay loyal to a crashed leader for good.
    draft.servers.forEach((server, i) => {
      if (i === index || nextDeadline(server.node) === Infinity) skipClock(draft, i, ms);
    });
    draft.stepServer(index, { kind: 'deadline' });
  });
}

/** Makes a leader send its heartbeats, and a candidate ask again. */
export function forceHeartbeat(draft: WorldDraft, command: ForcedTimerCommand): void {
  runOnActiveServer(draft, command.node, (index, { id, node }) => {
    if (heartbeatTimerOf(node) === null) return draft.refuse('no-heartbeat-timer', id);
    const role = node.leadership === null && { isCandidate: true as const };
    draft.emit({ kind: 'beat-by-hand', by: draft.by, node: id, ...role });
    skipClock(draft, index, msSkippedBy(command, node, draft.now));
    draft.stepServer(index, { kind: 'deadline' });
  });
}

const heartbeatTimerOf = ({ leadership, candidacy }: RaftNode): Timer | null =>
  leadership?.heartbeatTimer ?? candidacy?.retryTimer ?? null;

/** Returns how far a forced timer moves its node's clock: to the deadline, so that the node acts as it would then. */
export function msSkippedBy(command: ForcedTimerCommand, node: RaftNode, now: number): number {
  const timer = command.do === 'beat' ? heartbeatTimerOf(node) : node.electionTimer;
  return command.keepsClock === true || timer === null ? 0 : Math.max(0, timer.deadline - now);
}

/**
 * Lets time pass for one server alone. All servers share the run's clock, so the server's past moves back instead:
 * the times that it remembers, and the times at which it sent its open requests. A candidate's other timer keeps its
 * remaining time, because the user chooses which timer fires.
 */
function skipClock(draft: WorldDraft, index: number, ms: number): void {
  const server = draft.servers[index] as RaftServer;
  if (ms === 0 || server.status === 'down') return;
  draft.setServer(index, { ...server, node: mapRememberedTimes(server.node, (time) => time - ms) });
  draft.exchanges = draft.exchanges.map((exchange) =>
    exchange.from === server.id
      ? { ...exchange, skippedMs: (exchange.skippedMs ?? 0) + ms }
      : exchange,
  );
}

export function setClockRate(
  world: World,
  draft: WorldDraft,
  { node, rate }: Extract<SimulationCommand, { do: 'clock' }>,
): void {
  if (draft.indexOf(node) < 0) return draft.refuse('no-such-node', node);
  if (!isInRange(rate, SETTING_LIMITS.rate)) return draft.refuse('wrong-setting');
  draft.emit({ kind: 'clock-set', by: draft.by, node, rate });
  const { [node]: _, ...others } = world.oddities.clocks;
  const clocks = rate === 1 ? others : { ...others, [node]: rate };
  draft.change({ oddities: { ...world.oddities, clocks } });
}

/** Makes all running election timers expire together. A split vote follows, unless a leader sends a message first. */
export function alignElectionTimers(draft: WorldDraft): void {
  const timers = runningElectionTimers(draft);
  const at = Math.min(...timers.map(({ timer }) => timer.deadline));
  for (const { index, timer } of timers) {
    setElectionTimer(draft, index, withDeadline(timer, at));
  }
  const nodes = timers.map(({ id }) => id);
  if (nodes.length === 0) draft.refuse('no-election-timers');
  else draft.emit({ kind: 'timers-met', by: draft.by, at, nodes });
}

/** Spreads the election timers evenly over the range of timeouts. */
export function spreadElectionTimers(draft: WorldDraft, [min, max]: NumberRange): void {
  const timers = runningElectionTimers(draft);
  timers.forEach(({ index }, i) => {
    const duration = min + Math.round((i * (max - min)) / Math.max(1, timers.length - 1));
    setElectionTimer(draft, index, { deadline: draft.now + duration, duration });
  });
  const nodes = timers.map(({ id }) => id);
  if (nodes.length === 0) draft.refuse('no-election-timers');
  else draft.emit({ kind: 'timers-spread', by: draft.by, nodes });
}

interface RunningTimer {
  readonly index: number;
  readonly id: NodeId;
  readonly timer: Timer;
}

function runningElectionTimers({ servers }: WorldDraft): readonly RunningTimer[] {
  return servers.flatMap(({ id, status, node: { electionTimer: timer } }, index) =>
    status === 'up' && timer !== null ? [{ index, id, timer }] : [],
  );
}

function withDeadline({ deadline, duration }: Timer, at: number): Timer {
  return { deadline: at, duration: duration + at - deadline };
}

function setElectionTimer(draft: WorldDraft, index: number, electionTimer: Timer): void {
  const server = draft.servers[index] as RaftServer;
  draft.setServer(index, { ...server, node: { ...server.node, electionTimer } });
}
