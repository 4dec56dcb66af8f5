import type { RaftRequest } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Observation, Order, Wishes } from '../../core/server/event-stream.js';
import type { Server } from '../../core/server/server.js';
import type { Said } from './clients.js';
import type { Past } from './event-buffer.js';
import type { Faults } from './event-encoding.js';
import type { Fault } from './fault-gate.js';
import type { Settings } from './settings.js';

/** The source of `GET /events`. */
export interface EventPublisher {
  /** Identifies this run of the process; different after each start. */
  readonly boot: string;
  readonly past: Past;
  /** The whole state, for a reader that has missed earlier events. */
  snapshot(): Observation;
}

/**
 * A node behind the routes of docs/http.md: one of ours, or an etcd member that is shown like one. A handler resolves
 * with null if the caller must get no response.
 */
export interface Served extends EventPublisher {
  readonly server: Server;
  readonly faults: Faults;
  readonly settings: Pick<Settings, 'id' | 'peers' | 'heartbeatInterval' | 'electionTimeout'> &
    Partial<Settings>;
  /** Further fields of `GET /state`. */
  readonly about?: object;
  /** Null if its peers use a protocol of their own. */
  readonly request:
    | ((from: NodeId, rpc: RaftRequest, exchange: string) => Promise<Said | null>)
    | null;
  command(from: NodeId, command: string, exchange: string, wishes?: Wishes): Promise<Said | null>;
  /** Missing if it accepts no admin requests. */
  order?(from: NodeId, order: Order): Promise<Said | null>;
  fault(fault: Fault, peer: NodeId | null): void;
  newExchange(): string;
}
