import type { NodeId } from '../../../core/raft/node.js';
import type { AdminInput } from '../../../core/server/node-step-event.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { LiveNode } from './node-addresses.js';

export type LiveFaultName = 'pause' | 'resume' | 'cut' | 'heal' | 'stop' | 'start';

interface FaultRequest {
  readonly node: NodeId;
  readonly fault: LiveFaultName;
  readonly peer: NodeId | null;
}

function faultRequest(
  node: NodeId,
  fault: LiveFaultName,
  peer: NodeId | null = null,
): FaultRequest {
  return { node, fault, peer };
}

/** Heals a link at both nodes, because either node may have cut it. */
const healRequests = (a: NodeId, b: NodeId): readonly FaultRequest[] => [
  faultRequest(a, 'heal', b),
  faultRequest(b, 'heal', a),
];

/** The faults that carry out a command on real nodes; null if it only works in the simulation. */
export function faultRequestsFor(
  command: Exclude<SimulationCommand, { do: 'request' | AdminInput['kind'] }>,
  nodes: readonly LiveNode[],
): readonly FaultRequest[] | null {
  switch (command.do) {
    case 'kill':
      return [faultRequest(command.node, 'stop')];
    case 'restart':
      return [faultRequest(command.node, 'start')];
    case 'freeze':
      return [faultRequest(command.node, 'pause')];
    case 'thaw':
      return [faultRequest(command.node, 'resume')];
    case 'cut':
      return [faultRequest(command.from, 'cut', command.to)];
    case 'heal':
      return healRequests(command.from, command.to);
    case 'reconnect':
      return command.peers.flatMap((peer) => healRequests(command.node, peer));
    case 'heal-all':
      return nodes.map(({ id }) => faultRequest(id, 'heal'));
    case 'stream':
    case 'wipe':
    case 'time-out':
    case 'beat':
    case 'send':
    case 'clock':
    case 'meet':
    case 'set-timer':
    case 'spread':
    case 'partition':
    case 'isolate':
    case 'set-latency':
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
