interface ServerState {
  readonly term?: number;
  readonly vote?: number;
  readonly commit?: number;
  readonly role?: 'Follower' | 'Candidate' | 'Leader' | 'PreCandidate';
  readonly log?: number;
}

interface Message {
  readonly type: string;
  readonly to: number;
  readonly term?: number;
  readonly index?: number;
  readonly logTerm?: number;
  readonly entries?: number;
  readonly commit?: number;
  readonly reject?: boolean;
}

const EVENT_NAMES: Readonly<Record<string, string>> = {
  MsgApp: 'AppendEntriesRequest',
  MsgHeartbeat: 'AppendEntriesRequest',
  MsgAppResp: 'AppendEntriesResponse',
  MsgHeartbeatResp: 'AppendEntriesResponse',
  MsgVote: 'RequestVoteRequest',
  MsgVoteResp: 'RequestVoteResponse',
};

/**
 * Writes a trace like etcd-raft's, event by event. The state is the one after an event, but the one before it for
 * received messages and proposals. Each server keeps its last state, apart from what an event changes.
 */
export class EtcdTraceBuilder {
  readonly #lines: string[] = [];
  readonly #states = new Map<number, ServerState>();
  #voters: readonly (readonly number[])[] = [[1, 2, 3], []];

  voters(...groups: readonly (readonly number[])[]): this {
    this.#voters = groups;
    return this;
  }

  event(name: string, node: number, changes: ServerState = {}, msg?: object): this {
    const serverState = { ...this.#states.get(node), ...changes };
    this.#states.set(node, serverState);
    const { term = 1, vote = 0, commit = 0, role = 'Follower', log = 0 } = serverState;
    const conf = this.#voters.map((group) => group.map(String));
    const state = { term, vote: String(vote), commit };
    const event = { name, nid: String(node), state, role: `State${role}`, log, conf, msg };
    this.#lines.push(JSON.stringify({ tag: 'trace', ts: this.#lines.length / 1000, event }));
    return this;
  }

  /** Records the sending of a message and, by default, its arrival. */
  message(from: number, { type, to, ...rest }: Message, isDelivered = true): this {
    const { term = 1 } = this.#states.get(from) ?? {};
    const ends = { from: String(from), to: String(to) };
    const msg = {
      type,
      term,
      index: 0,
      logTerm: 0,
      entries: 0,
      commit: 0,
      reject: false,
      ...ends,
      ...rest,
    };
    this.event(`Send${EVENT_NAMES[type]}`, from, {}, msg);
    return isDelivered ? this.event(`Receive${EVENT_NAMES[type]}`, to, {}, msg) : this;
  }

  /** S1 leads term 1 with three entries, and S2 has the first two. */
  electS1(): this {
    for (const node of [1, 2, 3]) this.event('InitState', node, { term: 0 });
    this.event('BecomeCandidate', 1, { term: 1, vote: 1, role: 'Candidate' });
    this.message(1, { type: 'MsgVote', to: 3 }).event('BecomeFollower', 3, { term: 1 });
    this.message(1, { type: 'MsgVote', to: 2 });
    this.event('BecomeFollower', 2, { term: 1 }).message(2, { type: 'MsgVoteResp', to: 1 });
    this.event('Ready', 2, { vote: 1 });
    this.event('BecomeLeader', 1, { role: 'Leader' });
    for (const log of [1, 2, 3]) this.event('Replicate', 1).event('Ready', 1, { log });
    return this.message(1, { type: 'MsgApp', to: 2, entries: 2 }).storeAndAcknowledge(
      2,
      { log: 2 },
      2,
    );
  }

  /** A follower has stored new entries, and confirms them up to an index. */
  storeAndAcknowledge(node: number, serverState: ServerState, index: number): this {
    this.event('Ready', node, serverState);
    return this.message(node, { type: 'MsgAppResp', to: 1, index });
  }

  get text(): string {
    return this.#lines.join('\n');
  }
}
