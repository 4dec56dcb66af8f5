import type { StepClockAndTimeouts, RaftReply, RaftRequest } from '../../core/raft/messages.js';
import { mutableCopyOfNode, type RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  type SafetyProperty,
  type SafetyCheckerState,
} from '../../core/safety/check-safety.js';
import { stepServer } from '../../core/server/step-server.js';
import {
  crashServer,
  startRaftServer,
  type RaftServer,
  type ServerInput,
} from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { STICKY_TIMEOUT_MS, type ModelCluster } from './model-cluster.js';
import { clientRequestsOf, type ModelAction, type ModelMove } from './model-move.js';

/**
 * A message in flight: the request if `reply` is null, and otherwise the reply. `from` and `to` are the array indexes
 * of the request's sender and receiver.
 */
export interface ModelMessage {
  readonly request: RaftRequest;
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  readonly reply: RaftReply | null;
}

/** The position of the node that the message in flight goes to. */
export const receiverIndexOf = ({ reply, from, to }: ModelMessage): number =>
  reply === null ? to : from;

/** A cluster between two moves. Nothing is in flight, except for one delayed message. */
export interface ModelState {
  readonly cluster: ModelCluster;
  readonly servers: readonly RaftServer[];
  readonly safety: SafetyCheckerState;
  readonly late: ModelMessage | null;
  /** The number of writes so far. It gives each write a distinct value. */
  readonly writes: number;
  /** The time of the last move in ms. */
  readonly now: number;
  readonly violation: ModelViolation | null;
}

/** A broken property, or a node that crashes through its own error. */
export type ModelViolation = SafetyProperty | 'panic';

/** The simulated time of most moves. It is also the heartbeat interval, after which a leader resends entries. */
const MOVE_DURATION_MS = 30;

const DURATION_MS_BY_ACTION: Partial<Record<ModelAction['what'], number>> = {
  silence: STICKY_TIMEOUT_MS,
  'early-beat': 0,
};

const WRITES_BY_ACTION: Partial<Record<ModelAction['what'], number>> = {
  request: 1,
  'two-requests': 2,
};

/** Limits on one move. A move that exceeds them is assumed to be an endless exchange of messages. */
const [MAX_MESSAGES, MAX_ROUND_TRIPS] = [200, 20];

export const modelNodeAt = ({ servers }: ModelState, position: number): RaftNode =>
  (servers[position] as RaftServer).node;

export function initialModelState(cluster: ModelCluster): ModelState {
  const { servers } = cluster.world;
  return {
    cluster,
    servers,
    safety: EMPTY_SAFETY_CHECKER_STATE,
    late: null,
    writes: 0,
    now: 0,
    violation: null,
  };
}

/** Plays one move, with all messages that follow from it. */
export function applyMove(
  state: ModelState,
  move: ModelMove,
  rules: Rules = state.cluster.rules,
): ModelState {
  return new MoveExecution(state, move, rules).run();
}

/** Returns the messages that a move sends, in order. */
export function messagesOfMove(state: ModelState, move: ModelMove): readonly ModelMessage[] {
  const execution = new MoveExecution(state, move, state.cluster.rules);
  execution.run();
  return execution.messages;
}

class MoveExecution {
  readonly messages: ModelMessage[] = [];
  readonly #before: ModelState;
  readonly #move: ModelMove;
  readonly #rules: Rules;
  readonly #servers: RaftServer[];
  readonly #timing: StepClockAndTimeouts;
  #safety: SafetyCheckerState;
  #late: ModelMessage | null;
  #violation: ModelViolation | null = null;

  constructor(before: ModelState, move: ModelMove, rules: Rules) {
    this.#before = before;
    this.#move = move;
    this.#rules = rules;
    this.#servers = before.servers.slice();
    this.#safety = before.safety;
    this.#late = before.late;
    const electionTimeouts = before.cluster.world.settings.electionTimeout;
    this.#timing = {
      now: before.now + (DURATION_MS_BY_ACTION[move.action.what] ?? MOVE_DURATION_MS),
      electionTimeout: electionTimeouts[1],
      heartbeatInterval: MOVE_DURATION_MS,
      electionTimeouts,
    };
  }

  run(): ModelState {
    const { cluster, writes } = this.#before;
    this.#startAction();
    const maxHops = 2 * (this.#move.trips ?? MAX_ROUND_TRIPS);
    let i = 0;
    for (let hop = 0; hop < maxHops && i < this.messages.length; hop++) {
      const sent = Math.min(this.messages.length, MAX_MESSAGES);
      for (; i < sent && this.#violation === null; i++)
        this.#deliverOrDelay(this.messages[i] as ModelMessage, i);
    }
    return {
      cluster,
      servers: this.#servers,
      safety: this.#safety,
      late: this.#late,
      writes: writes + (WRITES_BY_ACTION[this.#move.action.what] ?? 0),
      now: this.#timing.now,
      violation: this.#violation,
    };
  }

  #startAction(): void {
    const { action, node } = this.#move;
    switch (action.what) {
      case 'time-out':
      case 'silence':
        this.#expireElectionTimer(node);
        break;
      case 'beat':
      case 'early-beat':
        this.#serve(node, { kind: 'deadline' });
        break;
      case 'request':
      case 'two-requests':
      case 'retry':
      case 'read':
        clientRequestsOf(action, this.#before.writes, this.#rules).forEach((request, i) => {
          const [call, { id }] = [this.#timing.now + i, this.#server(node)];
          if (action.what === 'read')
            this.#checkFact({ kind: 'client-asked', call, node: id, ...request });
          this.#serve(node, { kind: 'command', call, forwarded: false, ...request });
        });
        break;
      case 'transfer':
        this.#serve(node, { kind: 'transfer', to: action.to });
        break;
      case 'compact':
        this.#serve(node, { kind: 'compact', index: action.index });
        break;
      case 'reconfigure':
        this.#serve(node, { kind: 'reconfigure', members: action.members });
        break;
      case 'restart':
        this.#restart(node);
        break;
      case 'late': {
        const { late } = this.#before;
        this.#late = null;
        if (late !== null) this.#deliver(late);
        break;
      }
    }
  }

  #server(position: number): RaftServer {
    return this.#servers[position] as RaftServer;
  }

  #expireElectionTimer(position: number): void {
    const node = mutableCopyOfNode(this.#server(position).node);
    node.electionTimer = { deadline: this.#timing.now, duration: 0 };
    this.#servers[position] = { ...this.#server(position), node };
    this.#serve(position, { kind: 'deadline' });
  }

  #restart(position: number): void {
    this.#setServer(position, crashServer(this.#server(position), this.#rules));
    this.#setServer(position, startRaftServer(this.#server(position), this.#timing, this.#rules));
    // Drop a delayed message addressed to this node, because a crashed process loses its connections.
    const late = this.#late;
    if (late !== null && receiverIndexOf(late) === position) this.#late = null;
  }

  /**
   * Delivers a message, or delays or duplicates it if the move says so. A message to a node outside the move's group is
   * dropped.
   */
  #deliverOrDelay(message: ModelMessage, messageIndex: number): void {
    const { delay, group } = this.#move;
    if ((group & (1 << receiverIndexOf(message))) === 0) return;
    if (delay?.message === messageIndex) {
      this.#late = message;
      if (!delay.isCopy) return;
    }
    this.#deliver(message);
  }

  #deliver(message: ModelMessage): void {
    const { request, from, to, sentAt, reply } = message;
    if (reply === null) {
      const response = this.#serve(to, {
        kind: 'request',
        path: request.path,
        body: request.body,
      } as ServerInput);
      if (response !== null) this.messages.push({ request, from, to, sentAt, reply: response });
    } else {
      const { path, body } = request;
      const callee = this.#server(to).id;
      this.#serve(from, {
        kind: 'reply',
        from: callee,
        path,
        request: body,
        sentAt,
        body: reply,
      } as ServerInput);
    }
  }

  /** Takes a server through one input, and returns its reply. */
  #serve(position: number, input: ServerInput): RaftReply | null {
    let served;
    try {
      served = stepServer(this.#server(position), input, this.#timing, this.#rules);
    } catch {
      // As in the simulation, any error in a node's code crashes it.
      this.#violation ??= 'panic';
      return null;
    }
    this.#setServer(position, served.server, served.facts);
    for (const request of served.sends) {
      const to = this.#servers.findIndex(({ id }) => id === request.to);
      this.messages.push({ request, from: position, to, sentAt: this.#timing.now, reply: null });
    }
    for (const { call, body: answer } of served.answers) {
      // Pass `GET x` for every answer, even for writes. The safety checker uses the command only for calls that began
      // as reads.
      this.#checkFact({
        kind: 'client-answered',
        call,
        node: served.server.id,
        command: 'GET x',
        answer,
      });
    }
    return served.reply;
  }

  #setServer(position: number, server: RaftServer, facts: readonly Fact[] = []): void {
    const previous = this.#server(position);
    this.#servers[position] = server;
    if (server !== previous) this.#checkSafety([previous], [server], facts);
  }

  #checkFact(fact: Fact): void {
    this.#checkSafety([], [], [fact]);
  }

  /** Checks every property after a change of servers, or after a fact about a client. */
  #checkSafety(
    previous: readonly RaftServer[],
    servers: readonly RaftServer[],
    facts: readonly Fact[],
  ): void {
    const { capabilities } = this.#before.cluster.world;
    this.#safety = checkSafety(
      this.#safety,
      { servers: previous, time: 0, events: 0 },
      { servers, time: 0, events: 0, capabilities, event: { facts } },
    );
    this.#violation ??= this.#safety.violations[0]?.property ?? null;
  }
}
