import type { NodeId } from '../raft/node.js';
import {
  startRaftServer,
  wipeServer,
  withServerStatus,
  type RaftServer,
} from '../server/raft-server.js';
import type { SimulationCommand } from './command.js';
import type { WorldDraft } from './world-draft.js';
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
