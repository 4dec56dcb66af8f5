import type { NodeId, Timer } from '../raft/node.js';
import {
  startRaftServer,
  wipeServer,
  withServerStatus,
  type RaftServer,
} from '../server/raft-server.js';
import type { SimulationCommand } from './command.js';
import type { WorldDraft } from './world-draft.js';
import { isInRange, SETTING_LIMITS, type NumberRange } from './settings.js';
import { rulesOf, type World } from './world.js';

/** Runs an action on a server, or refuses the command if there is no such server. */
export function runOnExistingServer(
  draft: WorldDraft,
  id: NodeId,
  action: (index: number, server: RaftServer) => void,
): void {
  const index = draft.indexOf(id);
  const server = draft.servers[index];
  if (server === undefined) draft.refuse('no-such-node', id);
  else action(index, server);
}

/** Runs an action on a server that is up or paused, and otherwise refuses the command. */
function runOnRunningServer(
  draft: WorldDraft,
  id: NodeId,
  action: (index: number, server: RaftServer) => void,
): void {
  runOnExistingServer(draft, id, (index, server) => {
    if (server.status === 'down') draft.refuse('node-down', id);
    else action(index, server);
  });
}

/** Runs an action on a server that is neither crashed nor paused, and otherwise refuses the command. */
export function runOnActiveServer(
  draft: WorldDraft,
  id: NodeId,
  action: (index: number, server: RaftServer) => void,
): void {
  runOnRunningServer(draft, id, (index, server) => {
    if (server.status === 'paused') draft.refuse('node-paused', id);
    else action(index, server);
  });
}

export function killProcess(
  draft: WorldDraft,
  { node, loses = 0 }: Extract<SimulationCommand, { do: 'kill' }>,
): void {
  runOnRunningServer(draft, node, (index) => draft.kill(index, loses));
}

export function restartProcess(world: World, draft: WorldDraft, id: NodeId): void {
  runOnExistingServer(draft, id, (index, stopped) => {
    if (stopped.status !== 'down') return draft.refuse('node-up', id);
    const server = startRaftServer(stopped, draft.stepTime(index), rulesOf(world, id));
    draft.setServer(index, server);
    draft.emit({
      kind: 'restarted',
      by: draft.by,
      node: id,
      entries: server.node.log.length,
      ...(server.node.log.start > 0 && { snapshot: server.node.log.start }),
    });
  });
}

export function wipeProcess(draft: WorldDraft, id: NodeId): void {
  runOnExistingServer(draft, id, (index, server) => {
    draft.emit({ kind: 'wiped', by: draft.by, node: id });
    draft.stopServer(index, wipeServer(server));
  });
}

export function pauseProcess(draft: WorldDraft, id: NodeId): void {
  runOnActiveServer(draft, id, (index, server) => {
    draft.setServer(index, withServerStatus(server, 'paused'));
    draft.emit({ kind: 'frozen', by: draft.by, node: id });
  });
}

/** Resumes a paused process. Its queued messages are delivered in order of arrival, and then overdue timers expire. */
export function resumeProcess(draft: WorldDraft, id: NodeId): void {
  runOnExistingServer(draft, id, (index, server) => {
    if (server.status !== 'paused') return draft.refuse('node-not-paused', id);
    draft.setServer(index, withServerStatus(server, 'up'));
    const queued = draft.exchanges.filter(
      ({ held, phase, from, to }) => held && (phase === 'reply' ? from : to) === id,
    );
    // The messages keep their original arrival times, so they are delivered in that order.
    for (const exchange of queued) draft.replaceExchange(exchange, { ...exchange, held: false });
    draft.emit({ kind: 'thawed', by: draft.by, node: id, waiting: queued.length });
  });
}

/** Makes the election timer expire. A leader has none. */
export function forceElectionTimeout(draft: WorldDraft, id: NodeId): void {
  runOnActiveServer(draft, id, (index, server) => {
    const { electionTimer, leadership } = server.node;
    const reason = leadership === null ? 'not-a-voter' : 'leader-has-no-election-timer';
    if (electionTimer === null) return draft.refuse(reason, id);
    draft.emit({ kind: 'timed-out-by-hand', by: draft.by, node: id });
    setElectionTimer(draft, index, withDeadline(electionTimer, draft.now));
    draft.stepServer(index, { kind: 'deadline' });
  });
}

/** Makes a leader send its heartbeats, and a candidate ask again. */
export function forceHeartbeat(draft: WorldDraft, id: NodeId): void {
  runOnActiveServer(draft, id, (index, { node }) => {
    if (node.leadership === null && node.candidacy === null)
      return draft.refuse('no-heartbeat-timer', id);
    draft.emit({ kind: 'beat-by-hand', by: draft.by, node: id });
    draft.stepServer(index, { kind: 'deadline' });
  });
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
