import type { RaftRequest } from '../../core/raft/messages.js';
import type { RaftNode } from '../../core/raft/node.js';

/** The header in which a caller names its cluster. */
export const CLUSTER_ID_HEADER = 'x-cluster-id';

/**
 * A node's knowledge of its cluster's ID. The leader that creates entry 1 proposes an ID, which is final once that
 * leader commits the entry. Only one entry 1 is ever committed, so a cluster never gets two IDs.
 */
export class ClusterIdState {
  #final: string | undefined;
  readonly #proposal: string;

  constructor(stored: string | undefined, proposal: string) {
    this.#final = stored;
    this.#proposal = proposal;
  }

  /** The cluster's ID, once it is final. The node then rejects calls with any other ID. */
  get final(): string | undefined {
    return this.#final;
  }

  /**
   * Returns the ID to send with the node's calls. The first leader sends its proposed ID, so that a new cluster's first
   * entry cannot overwrite another cluster's log.
   */
  forCallsOf(node: RaftNode): string | undefined {
    return this.#final ?? (isFirstLeader(node) ? this.#proposal : undefined);
  }

  finalizeIfCommitted(node: RaftNode): void {
    if (node.commitIndex > 0) this.#final = this.forCallsOf(node);
  }

  /** Takes the ID from a call of the current leader, if the call shows that entry 1 is committed. */
  learnFrom({ path, body }: RaftRequest, callerId: string | undefined, node: RaftNode): void {
    const isFinal =
      path === '/install_snapshot' || (path === '/append_entries' && body.leaderCommit > 0);
    if (isFinal && body.term === node.currentTerm) this.#final ??= callerId;
  }
}

/** True for a leader that has created entry 1 in its current term, or is about to. */
function isFirstLeader({ leadership, log, currentTerm }: RaftNode): boolean {
  if (leadership === null || log.start > 0) return false;
  return log.length === 0 || log.at(1).term === currentTerm;
}
