import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEventInput } from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';

export type NodeFaultKind = Extract<NodeStepEventInput, { kind: 'fault' }>['fault'];

export interface ActiveFaults {
  readonly paused: boolean;
  readonly cut: readonly NodeId[];
  /** True if the node's process has exited, and a supervising process responds on its behalf. */
  readonly down?: boolean;
}

export function statusOf({ down, paused }: ActiveFaults): RaftServer['status'] {
  if (down) return 'down';
  return paused ? 'paused' : 'up';
}

/** The peers that are cut off after the links to `peers` are cut or healed. */
export function cutOffPeersAfterLinkChange(
  fault: 'cut' | 'heal',
  peers: readonly NodeId[],
  { cut }: ActiveFaults,
): readonly NodeId[] {
  return fault === 'cut'
    ? [...new Set([...cut, ...peers])]
    : cut.filter((id) => !peers.includes(id));
}

/** Limit for messages queued for a paused process, like the operating system's limit for a frozen one. */
const MAX_HELD_MESSAGES = 100;

/** The faults of `--allow-faults`: holds messages while the process is paused, and drops those of cut links. */
export class FaultInjector {
  #cut: readonly NodeId[] = [];
  #pause: PromiseWithResolvers<void> | null = null;
  #heldCount = 0;

  get faults(): ActiveFaults {
    return { paused: this.#pause !== null, cut: this.#cut };
  }

  /** A promise that resolves when the process resumes, or null if it is not paused. */
  get resumed(): Promise<void> | null {
    return this.#pause?.promise ?? null;
  }

  isCut(peer: NodeId): boolean {
    return this.#cut.includes(peer);
  }

  /**
   * Resolves with whether a message may be handled, after waiting while the process is paused. It is dropped if its
   * sender is cut off or too many messages are waiting.
   */
  async admits(from: NodeId): Promise<boolean> {
    if (this.#pause !== null) {
      if (this.#heldCount >= MAX_HELD_MESSAGES) return false;
      this.#heldCount++;
      await this.#pause.promise;
      this.#heldCount--;
    }
    return !this.isCut(from);
  }

  apply(fault: NodeFaultKind, peers: readonly NodeId[]): void {
    if (fault === 'pause') {
      this.#pause ??= Promise.withResolvers();
    } else if (fault === 'resume') {
      this.#pause?.resolve();
      this.#pause = null;
    } else if (fault === 'cut' || fault === 'heal') {
      this.#cut = cutOffPeersAfterLinkChange(fault, peers, this.faults);
    }
  }
}
