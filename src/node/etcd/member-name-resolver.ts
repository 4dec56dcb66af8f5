import type { NodeId } from '../../core/raft/node.js';

/** The names of members by their IDs, learned from entries in the log. */
export class EtcdMemberNameResolver {
  readonly #names = new Map<string, NodeId>();

  /** Records a member's name, unless it already has one. */
  learn(id: string, name: NodeId): void {
    if (name !== '' && !this.has(id)) this.#names.set(id, name);
  }

  has(id: string): boolean {
    return this.#names.has(id);
  }

  /** Returns a member's name, or its ID if the name is unknown. */
  nameOf(id: string): NodeId {
    return this.#names.get(id) ?? id;
  }
}
