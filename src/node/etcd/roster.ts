import type { NodeId } from '../../core/raft/node.js';
import { Names } from './names.js';

/** A server that is or was a member. */
export interface Seat {
  /** The address that it announces to its peers. */
  readonly url: string;
  /** Its ID, if it was added later. The entries of the first members contain their names. */
  readonly member?: string;
}

export type Seats = Readonly<Record<NodeId, Seat>>;

/** All servers that a cluster has ever had. */
export class Roster {
  readonly names = new Names();
  seats: Seats;
  /** Called for a new server. */
  onSeat: (id: NodeId) => void = () => undefined;

  constructor(seats: Seats) {
    this.seats = seats;
    for (const [id, { member }] of Object.entries(seats)) if (member) this.names.learn(member, id);
  }

  get ids(): readonly NodeId[] {
    return Object.keys(this.seats);
  }

  /** The members that the cluster was started with. */
  get founders(): readonly NodeId[] {
    return this.ids.filter((id) => this.seats[id]?.member === undefined);
  }

  urlOf(id: NodeId): string {
    return this.seats[id]?.url ?? '';
  }

  /** The name of an added member. `etcdctl member add` does not pass one on, so it gets the next number. */
  admit(member: string, url: string): NodeId {
    if (this.names.has(member)) return this.names.of(member);
    const id = `S${this.ids.length + 1}`;
    this.names.learn(member, id);
    this.seats = { ...this.seats, [id]: { url, member } };
    this.onSeat(id);
    return id;
  }
}
