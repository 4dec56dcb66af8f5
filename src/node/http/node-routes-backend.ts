import type { RaftRequest } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import type {
  NodeStepEvent,
  AdminInput,
  ClientRequestOptions,
} from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import type { JsonResponse } from './client-response-queue.js';
import type { NodeEventBuffer } from './event-buffer.js';
import type { ActiveFaults, NodeFaultKind } from './fault-injector.js';
import type { HttpNodeSettings } from './node-settings.js';
import type { PeerClient } from './peer-client.js';

/** The source of `GET /events`. */
export interface EventPublisher {
  /** Identifies this run of the process; different after each start. */
  readonly boot: string;
  readonly eventBuffer: NodeEventBuffer;
  /** The whole state, for a reader that has missed earlier events. */
  fullStateEvent(): NodeStepEvent;
}

/**
 * The node that serves the routes of docs/reference/http.md: either our own, or an adapter for another program. A
 * handler resolves with null if the caller must get no response.
 */
export interface NodeRoutesBackend extends EventPublisher {
  readonly server: RaftServer;
  readonly faults: ActiveFaults;
  readonly settings: Pick<
    HttpNodeSettings,
    'id' | 'peers' | 'heartbeatInterval' | 'electionTimeout'
  > &
    Partial<HttpNodeSettings>;
  /** The ID of the node's cluster, or undefined if it accepts calls from any cluster. */
  readonly clusterId?: string | undefined;
  /** Further fields of `GET /state`. */
  readonly extraStateFields?: object;
  /** The client that the node uses to call its peers. It is absent if the peers do not call these routes. */
  readonly peerClient?: Pick<PeerClient, 'dialects' | 'warnOnce'>;
  /** Handles a peer's RPC. It is absent if the peers do not call these routes. */
  handleRpc?(
    from: NodeId,
    rpc: RaftRequest,
    exchange: string,
    callerClusterId?: string,
  ): Promise<JsonResponse | null>;
  handleCommand(
    from: NodeId,
    command: string,
    exchange: string,
    requestOptions?: ClientRequestOptions,
  ): Promise<JsonResponse | null>;
  /** Handles an admin request. It is absent if the node accepts none. */
  handleAdminRequest?(from: NodeId, request: AdminInput): Promise<JsonResponse | null>;
  applyFault(fault: NodeFaultKind, peer: NodeId | null): void;
  newExchangeId(): string;
}
