import type { NodeId } from '../../../core/raft/node.js';
import type { NodeStepEvent } from '../../../core/server/node-step-event.js';

/**
 * Marks where a new cluster begins in a saved run, so that the judge need not ask. The evidence is a node that returns
 * with another data folder while no node is connected. Nodes without disks give no such evidence.
 */
export class ClusterMarker {
  /** The ID of each data folder in the current cluster. */
  readonly #disks = new Map<NodeId, string>();
  readonly #connected = new Set<NodeId>();
  #cluster = 1;

  recordConnection(node: NodeId, disk: string | null = null): void {
    if (disk !== null) {
      const hasOtherDisk = (this.#disks.get(node) ?? disk) !== disk;
      if (hasOtherDisk && this.#connected.size === 0) {
        this.#cluster++;
        this.#disks.clear();
      }
      this.#disks.set(node, disk);
    }
    this.#connected.add(node);
  }

  recordDisconnection(node: NodeId): void {
    this.#connected.delete(node);
  }

  /** Adds the cluster's number to a node's start, from the second cluster on. */
  mark(step: NodeStepEvent): NodeStepEvent & { readonly cluster?: number } {
    const isMarked = step.input.kind === 'start' && this.#cluster > 1;
    return isMarked ? { ...step, cluster: this.#cluster } : step;
  }
}
