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
 * A node behind the routes of docs/reference/http.md: one of ours, or another program's that is shown like one. A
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
  /** Missing if the node accepts calls from any cluster. */
  readonly clusterId?: string | undefined;
  /** Further fields of `GET /state`. */
  readonly extraStateFields?: object;
  /** Missing if its peers do not call these routes. */
  readonly peerClient?: Pick<PeerClient, 'dialects' | 'warnOnce'>;
  /** Missing if its peers do not call these routes. */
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
  /** Missing if it accepts no admin requests. */
  handleAdminRequest?(from: NodeId, request: AdminInput): Promise<JsonResponse | null>;
  applyFault(fault: NodeFaultKind, peer: NodeId | null): void;
  newExchangeId(): string;
}
