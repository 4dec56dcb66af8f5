import type { NodeId } from '../../../core/raft/node.js';
import type { Order } from '../../../core/server/event-stream.js';
import type { Command } from '../../../core/simulation/command.js';
import type { RealNode } from './addresses.js';

export type Fault = 'pause' | 'resume' | 'cut' | 'heal' | 'stop' | 'start';

interface ToUse {
  readonly node: NodeId;
  readonly fault: Fault;
  readonly peer: NodeId | null;
}

function use(node: NodeId, fault: Fault, peer: NodeId | null = null): ToUse {
  return { node, fault, peer };
}

/** The faults that carry out a command on real nodes; null if it only works in the simulation. */
export function faultsOf(
  command: Exclude<Command, { do: 'request' | Order['kind'] }>,
  nodes: readonly RealNode[],
): readonly ToUse[] | null {
  switch (command.do) {
    case 'kill':
      return [use(command.node, 'stop')];
    case 'restart':
      return [use(command.node, 'start')];
    case 'freeze':
      return [use(command.node, 'pause')];
    case 'thaw':
      return [use(command.node, 'resume')];
    case 'cut':
      return [use(command.from, 'cut', command.to)];
    case 'heal':
      // Either end can have cut the link.
      return [use(command.from, 'heal', command.to), use(command.to, 'heal', command.from)];
    case 'heal-all':
      return nodes.map(({ id }) => use(id, 'heal'));
    case 'stream':
    case 'wipe':
    case 'time-out':
    case 'beat':
    case 'clock':
    case 'meet':
    case 'spread':
    case 'partition':
    case 'link':
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'deliver':
    case 'cluster':
    case 'configure':
    case 'weather':
    case 'edit':
    case 'mistake':
      return null;
  }
}
