import type { TargetMembers } from '../../core/raft/configuration.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { ClientRequest } from '../../core/server/raft-server.js';

/** Something that happens to a node. */
export type ModelAction =
  /** `silence` is a timeout after no node has received anything for an election timeout. */
  | { readonly what: 'time-out' | 'silence' | 'beat' | 'restart' | 'late' }
  | { readonly what: 'request' | 'retry' | 'read' }
  /** A heartbeat that follows the last move so soon that its entries still count as in flight, and are not sent again. */
  | { readonly what: 'early-beat' }
  /** Two writes, of which the second arrives while the first is in flight. */
  | { readonly what: 'two-requests' }
  | { readonly what: 'transfer'; readonly to: NodeId }
  | { readonly what: 'compact'; readonly index: number }
  | { readonly what: 'reconfigure'; readonly members: TargetMembers };

/**
 * One step of the model: an action at a node, and all messages that follow from it within a group of nodes. Messages
 * to the others are lost.
 */
export interface ModelMove {
  readonly action: ModelAction;
  readonly node: number;
  /** A bit mask of the nodes that messages can reach in this move, including the acting node. */
  readonly group: number;
  /** The message of this step that arrives in a later one; null if there is none. */
  readonly delay: MessageDelay | null;
  /** Set if the network fails after this number of round trips. */
  readonly trips?: number;
}

interface MessageDelay {
  /** Its position among the messages of the step. */
  readonly message: number;
  /** True if the message is duplicated: it arrives both now and later. */
  readonly isCopy: boolean;
}

/** True if an action sends no messages. */
export const isLocalAction = ({ what }: ModelAction): boolean =>
  what === 'restart' || what === 'compact';

/** True if an action overlaps with entries that are in flight. */
export const isOverlappingAction = ({ what }: ModelAction): boolean =>
  what === 'early-beat' || what === 'two-requests';

/** The client requests that an action consists of, if `writes` writes have come before it. */
export function clientRequestsOf(
  { what }: ModelAction,
  writes: number,
  rules: Rules,
): readonly ClientRequest[] {
  if (what === 'two-requests')
    return [writes, writes + 1].map((count) => modelClientRequest('request', count, rules));
  const isRequest = what === 'request' || what === 'retry' || what === 'read';
  return isRequest ? [modelClientRequest(what, writes, rules)] : [];
}

/**
 * Builds the next client request. It uses ADD where a command could run twice, so that a duplicate changes the result.
 */
function modelClientRequest(
  what: 'request' | 'retry' | 'read',
  writes: number,
  rules: Rules,
): ClientRequest {
  if (what === 'read') return { command: 'GET x' };
  const sequence = what === 'retry' ? writes : writes + 1;
  if (rules.hasSessions()) return { command: `ADD x ${sequence}`, client: 'C1', sequence };
  return { command: rules.compacts() ? `ADD x ${sequence}` : `SET x = ${sequence}` };
}
