import type { NodeId } from '../../core/raft/node.js';
import { UNKNOWN_TRACE_NODE_STATE, type TraceEventName, type TraceNodeState } from './trace.js';

/** The fields of a line that say which life of which server wrote it. */
export interface LifeStamp {
  readonly node: NodeId;
  readonly event: TraceEventName;
  /** The trace's ID for this life of the server. Each `start` also begins a new one. */
  readonly boot?: string | undefined;
  /** The trace's name for the server's cluster. */
  readonly cluster?: string | undefined;
}

/** One run of a server, from its start to its stop, as far as it has been read. */
export interface ServerLife {
  readonly incarnation: string;
  readonly cluster: string | undefined;
  readonly hasStart: boolean;
  /** True if an earlier life in the same cluster had the same `boot`. */
  readonly repeatsBoot: boolean;
  state: TraceNodeState;
  hasStopped: boolean;
  /** The server's last line. */
  line: number;
}

/** Some lives of one server: the one that began last, and those that have a `boot`. */
interface LifeIndex {
  latest?: ServerLife;
  readonly byBoot: Map<string, ServerLife>;
}

interface ServerIndex extends LifeIndex {
  readonly byCluster: Map<string | undefined, LifeIndex>;
}

/** Assigns the lines of one file to the lives that wrote them. Several lives of a server can write at the same time. */
export class ServerLives {
  readonly #prefix: number;
  readonly #servers = new Map<NodeId, ServerIndex>();
  #count = 0;

  /** `prefix` distinguishes these lives from those of other files. */
  constructor(prefix: number) {
    this.#prefix = prefix;
  }

  get nodes(): Iterable<NodeId> {
    return this.#servers.keys();
  }

  latestOf(node: NodeId): ServerLife | undefined {
    return this.#servers.get(node)?.latest;
  }

  /** Returns the life that a line continues, or undefined if it begins a new one. */
  find({ node, event, boot, cluster }: LifeStamp): ServerLife | undefined {
    const server = this.#servers.get(node);
    if (server === undefined || event === 'start') return undefined;
    const findIn = (lives: LifeIndex | undefined) =>
      boot === undefined ? lives?.latest : lives?.byBoot.get(boot);
    const anywhere = findIn(server);
    if (cluster === undefined) return anywhere;
    // A server that records its starts enters a cluster only with one. Older recorders name the newest cluster in every line.
    return findIn(server.byCluster.get(cluster)) ?? (anywhere?.hasStart ? anywhere : undefined);
  }

  begin({ node, event, boot, cluster }: LifeStamp): ServerLife {
    const server: ServerIndex = this.#servers.get(node) ?? {
      byBoot: new Map(),
      byCluster: new Map(),
    };
    const inCluster: LifeIndex = server.byCluster.get(cluster) ?? { byBoot: new Map() };
    this.#servers.set(node, server);
    server.byCluster.set(cluster, inCluster);
    const life: ServerLife = {
      incarnation: `${this.#prefix}/${++this.#count}`,
      cluster,
      hasStart: event === 'start',
      repeatsBoot: boot !== undefined && inCluster.byBoot.has(boot),
      state: UNKNOWN_TRACE_NODE_STATE,
      hasStopped: false,
      line: (inCluster.latest ?? server.latest)?.line ?? 0,
    };
    for (const lives of [server, inCluster]) {
      // Runs that are joined in one file can repeat their boots, and those of an earlier run say nothing about this one.
      if (life.repeatsBoot) lives.byBoot.clear();
      if (boot !== undefined) lives.byBoot.set(boot, life);
      lives.latest = life;
    }
    return life;
  }
}
