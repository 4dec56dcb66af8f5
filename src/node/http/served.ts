import type { NodeId } from '../../core/raft/node.js';
import type { Driver, Fault } from './driver.js';
import type { Settings } from './settings.js';

/** A node behind the interface of docs/http.md: one of ours, or another program that is shown like one. */
export type Served = Pick<
  Driver,
  'boot' | 'past' | 'server' | 'faults' | 'snapshot' | 'command' | 'newExchange'
> & {
  readonly settings: Pick<Settings, 'id' | 'peers' | 'heartbeatInterval' | 'electionTimeout'> &
    Partial<Settings>;
  /** Missing if it takes no orders from operators. */
  readonly order?: Driver['order'];
  readonly fault: (fault: Fault, peer: NodeId | null) => void;
  /** Null if its peers have an interface of their own. */
  readonly request: Driver['request'] | null;
  /** Further fields of `GET /state`. */
  readonly about?: object;
};
