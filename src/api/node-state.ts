/** One log entry: the term in which a leader received it, and its command. */
export interface Entry {
  readonly term: number;
  readonly command: string;
  /** The client's ID and the command's sequence number, if client sessions are used. */
  readonly session?: { readonly client: string; readonly sequence: number };
}

/** The state of a Raft node as plain values, named as in Figure 2. */
export interface NodeState {
  readonly id: string;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: string | null;
  /** The log entries. `log[0]` has index 1, or the first index after the snapshot if there is one. */
  readonly log: readonly Entry[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader of `currentTerm`, once this node has heard from it. */
  readonly leaderId: string | null;
  /** The next index to send to each follower. Like `matchIndex`, it is null unless this node is a leader. */
  readonly nextIndex: Readonly<Record<string, number>> | null;
  readonly matchIndex: Readonly<Record<string, number>> | null;
  /** The time at which the node's next timer expires, in ms. It is Infinity if no timer is running. */
  readonly deadline: number;
}
