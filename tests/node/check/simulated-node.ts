import { withCapabilities, type CapabilityName } from '../../../src/core/raft/capabilities.js';
import type { OutgoingRequest, RaftReply } from '../../../src/core/raft/messages.js';
import { nextDeadline } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../../src/core/raft/rules.js';
import {
  crashServer,
  createRaftServer,
  startRaftServer,
  type RaftServer,
  type ServerInput,
} from '../../../src/core/server/raft-server.js';
import { stepServer } from '../../../src/core/server/step-server.js';
import {
  FULLY_UNDERSTOOD,
  NoReplyError,
  TESTED_SERVER,
  type RpcFromTestedNode,
  type NodeUnderTest,
  type StartNode,
} from '../../../src/node/check/node-under-test.js';

/** Times in ms. */
export interface SimulatedNodeOptions {
  readonly rules?: Rules;
  readonly capabilities?: readonly CapabilityName[];
  readonly electionTimeout?: readonly [number, number];
  /** A candidate's timeout, if it differs from a follower's. */
  readonly retryTimeout?: readonly [number, number];
  readonly heartbeatInterval?: number;
  /** The time after which it hangs up on a call. */
  readonly rpcTimeout?: number;
  /** The chance that a message or a timer is late, and the longest such delay. */
  readonly stalls?: readonly [chance: number, longest: number];
  readonly seed?: number;
  /** The source of the stalls. With it, the seed decides only the node's timeouts, one for each term. */
  readonly noise?: () => number;
}

/** Starts our own node on a simulated clock, which runs only while a case waits. */
export function simulatedNodes(options: SimulatedNodeOptions = {}): StartNode {
  let state = options.seed ?? 1;
  // Park and Miller's generator.
  const random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  return (servers, onCall) => Promise.resolve(new SimulatedNode(options, random, servers, onCall));
}

class SimulatedNode implements NodeUnderTest {
  readonly traits = FULLY_UNDERSTOOD;
  #time = 0;
  #startedAt = 0;
  #server: RaftServer;
  #events: { readonly at: number; readonly run: () => void }[] = [];
  #calls = 0;
  #timerDelay = 0;
  readonly #drawnByTerm: number[] = [];
  readonly #rules: Rules;
  readonly #options: SimulatedNodeOptions;
  readonly #random: () => number;
  readonly #onCall: (call: RpcFromTestedNode) => void;

  constructor(
    options: SimulatedNodeOptions,
    random: () => number,
    servers: number,
    onCall: (call: RpcFromTestedNode) => void,
  ) {
    this.#options = options;
    this.#random = random;
    this.#onCall = onCall;
    this.#rules = withCapabilities(options.rules ?? FIGURE_2_RULES, options.capabilities ?? []);
    const peers = ['S2', 'S3', 'S4', 'S5'].slice(0, servers - 1);
    this.#server = startRaftServer(
      createRaftServer(TESTED_SERVER, peers),
      this.#clock(),
      this.#rules,
    );
  }

  now(): number {
    return this.#time;
  }

  waitForCall(ms: number): Promise<void> {
    const calls = this.#calls;
    this.#advance(Math.ceil(ms), () => this.#calls > calls);
    return Promise.resolve();
  }

  requestVote: NodeUnderTest['requestVote'] = (body) =>
    this.#serve({ kind: 'request', path: '/request_vote', body });

  appendEntries: NodeUnderTest['appendEntries'] = (body) =>
    this.#serve({ kind: 'request', path: '/append_entries', body });

  submit(command: string): void {
    this.#later(() => this.#step({ kind: 'command', call: this.#time, command, forwarded: false }));
  }

  restart(): Promise<void> {
    // A crash closes all connections.
    this.#events = [];
    this.#startedAt = this.#time;
    this.#server = startRaftServer(
      crashServer(this.#server, this.#rules),
      this.#clock(),
      this.#rules,
    );
    this.#advance(this.#delay());
    return Promise.resolve();
  }

  longestStall(): number {
    return 0;
  }

  withOutput(sentence: string): string {
    return sentence;
  }

  stop(): Promise<void> {
    return Promise.resolve();
  }

  #serve<Reply>(input: ServerInput): Promise<Reply> {
    this.#advance(this.#delay());
    const reply = this.#step(input);
    this.#advance(this.#delay());
    if (reply === null) return Promise.reject(new NoReplyError('failed', 'Your node crashed.'));
    return Promise.resolve(reply as Reply);
  }

  #step(input: ServerInput): RaftReply | null {
    if (this.#server.status === 'down') return null;
    try {
      const range = input.kind === 'deadline' ? this.#options.retryTimeout : undefined;
      const clock = this.#clock(range, this.#server.node.currentTerm);
      const { server, sends, reply } = stepServer(this.#server, input, clock, this.#rules);
      this.#server = server;
      for (const request of sends) this.#send(request);
      return reply;
    } catch {
      this.#server = crashServer(this.#server, this.#rules);
      return null;
    }
  }

  #send({ to, path, body: request }: OutgoingRequest): void {
    const sentAt = this.#time;
    const startedAt = this.#startedAt;
    const isOpen = () =>
      startedAt === this.#startedAt && this.#time <= sentAt + (this.#options.rpcTimeout ?? 1000);
    const reply = (body: RaftReply): boolean => {
      const input = { kind: 'reply', from: to, path, request, sentAt, body } as ServerInput;
      this.#later(() => isOpen() && this.#step(input));
      return isOpen();
    };
    this.#later(() => {
      if (path === '/pre_vote') return reply({ term: request.term - 1, voteGranted: true });
      this.#calls++;
      return this.#onCall({
        path,
        to,
        request,
        at: this.#time,
        reply,
        drop() {},
      } as RpcFromTestedNode);
    });
  }

  #advance(ms: number, isDone = () => false): void {
    const until = this.#time + ms;
    while (!isDone()) {
      const timerAt =
        this.#server.status === 'up'
          ? nextDeadline(this.#server.node) + this.#timerDelay
          : Infinity;
      const eventAt = this.#events[0]?.at ?? Infinity;
      this.#time = Math.max(this.#time, Math.min(until, timerAt, eventAt));
      if (eventAt <= this.#time) this.#events.shift()?.run();
      else if (timerAt <= this.#time) {
        this.#step({ kind: 'deadline' });
        this.#timerDelay = this.#delay() - 1;
      } else return;
    }
  }

  #later(run: () => unknown): void {
    this.#events = [...this.#events, { at: this.#time + this.#delay(), run }].toSorted(
      (a, b) => a.at - b.at,
    );
  }

  #delay(): number {
    const [chance, longest] = this.#options.stalls ?? [0, 0];
    const random = this.#options.noise ?? this.#random;
    return 1 + (random() < chance ? Math.floor(random() * longest) : 0);
  }

  #clock(range = this.#options.electionTimeout ?? ([150, 300] as const), term = 0) {
    const { heartbeatInterval = 100 } = this.#options;
    const drawn = this.#options.noise
      ? (this.#drawnByTerm[term] ??= this.#random())
      : this.#random();
    const electionTimeout = range[0] + Math.floor(drawn * (range[1] - range[0] + 1));
    return { now: this.#time, electionTimeout, heartbeatInterval, electionTimeouts: range };
  }
}
