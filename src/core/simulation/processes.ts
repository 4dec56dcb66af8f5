import type { NodeId, Timer } from '../raft/node.js';
import { start, wipe as wiped, withStatus, type Server } from '../server/server.js';
import type { Command } from './command.js';
import type { Changes, Draft } from './world-draft.js';
import { refuse } from './refusal.js';
import { fits, limits, type Range } from './settings.js';
import { rulesOf, type World } from './world.js';

/** Runs an action on a server, or refuses the command if there is no such server. */
export function known(
  draft: Draft,
  id: NodeId,
  act: (index: number, server: Server) => void,
): void {
  const index = draft.indexOf(id);
  const server = draft.servers[index];
  if (server === undefined) refuse(draft, 'no-such-node', id);
  else act(index, server);
}

/** The same for a server that has not crashed, even if it is frozen. */
function running(draft: Draft, id: NodeId, act: (index: number, server: Server) => void): void {
  known(draft, id, (index, server) => {
    if (server.status === 'down') refuse(draft, 'node-down', id);
    else act(index, server);
  });
}

/** The same for a server that is neither crashed nor frozen. */
export function atWork(
  draft: Draft,
  id: NodeId,
  act: (index: number, server: Server) => void,
): void {
  running(draft, id, (index, server) => {
    if (server.status === 'paused') refuse(draft, 'node-paused', id);
    else act(index, server);
  });
}

export function kill(draft: Draft, { node, loses = 0 }: Extract<Command, { do: 'kill' }>): void {
  running(draft, node, (index) => draft.kill(index, loses));
}

export function restart(world: World, draft: Draft, id: NodeId): void {
  known(draft, id, (index, stopped) => {
    if (stopped.status !== 'down') {
      refuse(draft, 'node-up', id);
      return;
    }
    const server = start(stopped, draft.timing(index), rulesOf(world, id));
    draft.setServer(index, server);
    draft.tell({
      kind: 'restarted',
      by: draft.by,
      node: id,
      entries: server.node.log.length,
      ...(server.node.log.start > 0 && { snapshot: server.node.log.start }),
    });
  });
}

export function wipe(draft: Draft, id: NodeId): void {
  known(draft, id, (index, server) => {
    draft.tell({ kind: 'wiped', by: draft.by, node: id });
    draft.end(index, wiped(server));
  });
}

export function freeze(draft: Draft, id: NodeId): void {
  atWork(draft, id, (index, server) => {
    draft.setServer(index, withStatus(server, 'paused'));
    draft.tell({ kind: 'frozen', by: draft.by, node: id });
  });
}

/** Delivers the queued messages in the order of their arrival. Overdue timers expire after that. */
export function thaw(draft: Draft, id: NodeId): void {
  known(draft, id, (index, server) => {
    if (server.status !== 'paused') {
      refuse(draft, 'node-not-paused', id);
      return;
    }
    draft.setServer(index, withStatus(server, 'up'));
    const waiting = draft.exchanges.filter(
      ({ held, phase, from, to }) => held && (phase === 'reply' ? from : to) === id,
    );
    // They were due when they arrived, so they come in that order.
    for (const exchange of waiting) draft.replace(exchange, { ...exchange, held: false });
    draft.tell({ kind: 'thawed', by: draft.by, node: id, waiting: waiting.length });
  });
}

/** Makes the election timer expire. A leader has none. */
export function timeOut(draft: Draft, id: NodeId): void {
  atWork(draft, id, (index, server) => {
    const { electionTimer } = server.node;
    if (electionTimer === null) {
      refuse(
        draft,
        server.node.leadership === null ? 'not-a-voter' : 'leader-has-no-election-timer',
        id,
      );
      return;
    }
    draft.tell({ kind: 'timed-out-by-hand', by: draft.by, node: id });
    setElectionTimer(draft, index, endingAt(electionTimer, draft.now));
    draft.serve(index, { kind: 'deadline' });
  });
}

/** Makes a leader send its heartbeats, and a candidate ask again. */
export function beat(draft: Draft, id: NodeId): void {
  atWork(draft, id, (index, { node }) => {
    if (node.leadership === null && node.candidacy === null) {
      refuse(draft, 'no-heartbeat-timer', id);
      return;
    }
    draft.tell({ kind: 'beat-by-hand', by: draft.by, node: id });
    draft.serve(index, { kind: 'deadline' });
  });
}

export function setClock(
  world: World,
  draft: Draft,
  { node, rate }: Extract<Command, { do: 'clock' }>,
): Changes {
  if (draft.indexOf(node) < 0) return refuse(draft, 'no-such-node', node);
  if (!fits(rate, limits.rate)) return refuse(draft, 'wrong-setting');
  draft.tell({ kind: 'clock-set', by: draft.by, node, rate });
  const { [node]: _, ...others } = world.oddities.clocks;
  const clocks = rate === 1 ? others : { ...others, [node]: rate };
  return { oddities: { ...world.oddities, clocks } };
}

/** Makes all running election timers expire together. A split vote follows, unless a leader sends a message first. */
export function meet(draft: Draft): void {
  const waiting = withElectionTimer(draft);
  const at = Math.min(...waiting.map(({ timer }) => timer.deadline));
  for (const { index, timer } of waiting) {
    setElectionTimer(draft, index, endingAt(timer, at));
  }
  const nodes = waiting.map(({ id }) => id);
  if (nodes.length === 0) refuse(draft, 'no-election-timers');
  else draft.tell({ kind: 'timers-met', by: draft.by, at, nodes });
}

/** Spreads the election timers evenly over the range of timeouts. */
export function spread(draft: Draft, [min, max]: Range): void {
  const waiting = withElectionTimer(draft);
  waiting.forEach(({ index }, i) => {
    const duration = min + Math.round((i * (max - min)) / Math.max(1, waiting.length - 1));
    setElectionTimer(draft, index, { deadline: draft.now + duration, duration });
  });
  const nodes = waiting.map(({ id }) => id);
  if (nodes.length === 0) refuse(draft, 'no-election-timers');
  else draft.tell({ kind: 'timers-spread', by: draft.by, nodes });
}

interface Waiting {
  readonly index: number;
  readonly id: NodeId;
  readonly timer: Timer;
}

function withElectionTimer({ servers }: Draft): readonly Waiting[] {
  return servers.flatMap(({ id, status, node: { electionTimer: timer } }, index) =>
    status === 'up' && timer !== null ? [{ index, id, timer }] : [],
  );
}

function endingAt({ deadline, duration }: Timer, at: number): Timer {
  return { deadline: at, duration: duration + at - deadline };
}

function setElectionTimer(draft: Draft, index: number, electionTimer: Timer): void {
  const server = draft.servers[index] as Server;
  draft.setServer(index, { ...server, node: { ...server.node, electionTimer } });
}
