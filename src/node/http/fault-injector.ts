import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEventInput } from '../../core/server/node-step-event.js';
import type { ActiveFaults } from './event-encoding.js';

export type NodeFaultKind = Extract<NodeStepEventInput, { kind: 'fault' }>['fault'];

/** Limit for messages queued for a paused process, like the operating system's limit for a frozen one. */
const MAX_HELD_MESSAGES = 100;

/** The faults of `--allow-faults`: holds messages while the process is paused, and drops those of cut links. */
export class FaultInjector {
  #faults: ActiveFaults = { paused: false, cut: [] };
  #resumed: Promise<void> | null = null;
  #resume: () => void = () => undefined;
  #heldCount = 0;

  get faults(): ActiveFaults {
    return this.#faults;
  }

  /** Null unless the process is paused. */
  get resumed(): Promise<void> | null {
    return this.#resumed;
  }

  isCut(peer: NodeId): boolean {
    return this.#faults.cut.includes(peer);
  }

  /** False for messages from a peer that is cut off. Waits while the process is paused. */
  async admits(from: NodeId): Promise<boolean> {
    if (this.#faults.paused) {
      if (this.#heldCount >= MAX_HELD_MESSAGES) return false;
      this.#heldCount++;
      await this.#resumed;
      this.#heldCount--;
    }
    return !this.isCut(from);
  }

  apply(fault: NodeFaultKind, peers: readonly NodeId[]): void {
    const { paused, cut } = this.#faults;
    if (fault === 'pause' && !paused) {
      this.#faults = { paused: true, cut };
      this.#resumed = new Promise((resolve) => (this.#resume = resolve));
    } else if (fault === 'resume' && paused) {
      this.#faults = { paused: false, cut };
      this.#resumed = null;
      this.#resume();
    } else if (fault === 'cut') {
      this.#faults = { paused, cut: [...new Set([...cut, ...peers])] };
    } else if (fault === 'heal') {
      this.#faults = { paused, cut: cut.filter((peer) => !peers.includes(peer)) };
    }
  }
}
