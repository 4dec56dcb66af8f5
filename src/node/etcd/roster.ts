import type { NodeId } from '../../core/raft/node.js';
import { EtcdMemberNameResolver } from './member-name-resolver.js';

/** A server that is or was a member. */
export interface RosterEntry {
  /** The address that it announces to its peers. */
  readonly url: string;
  /**
   * The etcd ID of a member that was added later. Founding members need none, because their log entries contain their
   * names.
   */
  readonly member?: string;
}

export type RosterEntries = Readonly<Record<NodeId, RosterEntry>>;

/** All servers that a cluster has ever had. */
export class EtcdRoster {
  readonly names = new EtcdMemberNameResolver();
  servers: RosterEntries;
  /** Called for a new server. */
  onNewMember: (id: NodeId) => void = () => undefined;

  constructor(servers: RosterEntries) {
    this.servers = servers;
    for (const [id, { member }] of Object.entries(servers))
      if (member) this.names.learn(member, id);
  }

  get ids(): readonly NodeId[] {
    return Object.keys(this.servers);
  }

  /** The members that the cluster was started with. */
  get founders(): readonly NodeId[] {
    return this.ids.filter((id) => this.servers[id]?.member === undefined);
  }

  urlOf(id: NodeId): string {
    return this.servers[id]?.url ?? '';
  }

  /**
   * Registers an added member and returns its name. `etcdctl member add` does not transmit a name, so the member gets
   * the next number.
   */
  admit(member: string, url: string): NodeId {
    if (this.names.has(member)) return this.names.nameOf(member);
    const id = `S${this.ids.length + 1}`;
    this.names.learn(member, id);
    this.servers = { ...this.servers, [id]: { url, member } };
    this.onNewMember(id);
    return id;
  }
}
