/** One log entry: the term in which a leader received it, and its command. */
export interface Entry {
  readonly term: number;
  readonly command: string;
  /** With sessions: the client and its number for the command. */
  readonly session?: { readonly client: string; readonly sequence: number };
}

/** A Raft node in the names of Figure 2, as plain values. */
export interface NodeState {
  readonly id: string;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: string | null;
  /** `log[0]` has index 1, or the one after the snapshot's last. */
  readonly log: readonly Entry[];
  readonly commitIndex: number;
  readonly lastApplied: number;
  /** The leader of `currentTerm`, once this node has heard from it. */
  readonly leaderId: string | null;
  /** By follower; null unless this node leads. */
  readonly nextIndex: Readonly<Record<string, number>> | null;
  readonly matchIndex: Readonly<Record<string, number>> | null;
  /** When its next timer runs out, in ms; Infinity if none runs. */
  readonly deadline: number;
}
