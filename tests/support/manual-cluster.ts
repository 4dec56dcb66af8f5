import type { RaftFact } from '../../src/core/raft/facts.js';
import type { RaftInput, RaftReply, RaftRequest } from '../../src/core/raft/messages.js';
import type { NodeId, RaftNode } from '../../src/core/raft/node.js';
import { FIGURE_2_RULES, type Rules } from '../../src/core/raft/rules.js';
import {
  EMPTY_SAFETY_CHECKER_STATE,
  checkSafety,
  type SafetyCheckerState,
} from '../../src/core/safety/check-safety.js';
import { stepServer } from '../../src/core/server/step-server.js';
import {
  crashServer,
  createRaftServer,
  startRaftServer,
  type RaftServer,
} from '../../src/core/server/raft-server.js';
import { createWorld, type World } from '../../src/core/simulation/world.js';

/** A message in flight: a request, or the reply to it. */
export interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: RaftRequest;
  /** Sending time of the request. */
  readonly sentAt: number;
  readonly reply: RaftReply | null;
}

/** A world with these running nodes and nothing around them. */
export function worldWithNodes(...nodes: readonly RaftNode[]): World {
  const servers = nodes.map((node): RaftServer => ({
    ...createRaftServer(node.id, node.peers),
    status: 'up',
    node,
  }));
  return { ...createWorld({ seed: 0, nodes: nodes.length }), servers };
}

/**
 * A cluster controlled by a script. Nothing happens by itself, and messages arrive in any order, late or repeatedly.
 * Unlike a World, it accepts any rules, including wrong ones.
 */
export class ManualCluster {
  readonly facts: RaftFact[] = [];
  messages: readonly InFlightMessage[] = [];
  safety: SafetyCheckerState = EMPTY_SAFETY_CHECKER_STATE;
  #world: World;
  readonly #rules: Rules;

  constructor(nodes: readonly RaftNode[], rules: Rules = FIGURE_2_RULES) {
    this.#world = worldWithNodes(...nodes);
    this.#rules = rules;
  }

  node(id: NodeId): RaftNode {
    return this.#server(id).node;
  }

  /** The properties broken so far, each once. */
  get brokenProperties(): readonly string[] {
    return [...new Set(this.safety.violations.map(({ property }) => property))];
  }

  /** Makes a node's election timer expire. */
  timeOut(id: NodeId): void {
    const deadline = this.node(id).electionTimer?.deadline ?? 0;
    this.#step(id, { kind: 'deadline' }, Math.max(deadline, this.#world.time));
  }

  /** Makes a leader's heartbeat timer expire. */
  heartbeat(id: NodeId): void {
    const deadline = this.node(id).leadership?.heartbeatTimer.deadline ?? 0;
    this.#step(id, { kind: 'deadline' }, Math.max(deadline, this.#world.time));
  }

  command(id: NodeId, command = 'SET x = 1'): void {
    this.#step(id, { kind: 'command', call: 0, command, forwarded: false });
  }

  /** Delivers a message, which may have been delivered before. Resulting messages are then in flight. */
  deliver(message: InFlightMessage): void {
    const { from, to, request, sentAt, reply } = message;
    this.messages = this.messages.filter((other) => other !== message);
    if (this.#server(to).status === 'down') return;
    if (reply !== null) {
      const call = { ...request, request: request.body, sentAt, body: reply };
      this.#step(to, { kind: 'reply', from, ...call } as RaftInput & { kind: 'reply' });
      return;
    }
    const response = this.#step(to, { kind: 'request', ...request });
    if (response !== null) this.#send({ from: to, to: from, request, sentAt, reply: response });
  }

  /** Delivers all messages between these nodes, oldest first, until there are none. Others are lost. */
  deliverAllAmong(...ids: readonly NodeId[]): void {
    const among = (message: InFlightMessage) =>
      ids.includes(message.from) && ids.includes(message.to);
    for (let delivered = 0; ; delivered++) {
      const message = this.messages.find(among);
      if (message === undefined) break;
      if (delivered > 1000) throw new Error('these nodes never stop sending messages');
      this.deliver(message);
    }
    this.messages = [];
  }

  /** Messages in flight between two nodes, oldest first. */
  messagesBetween(from: NodeId, to: NodeId): readonly InFlightMessage[] {
    return this.messages.filter((message) => message.from === from && message.to === to);
  }

  crash(id: NodeId): void {
    this.#replaceServer(crashServer(this.#server(id), this.#rules));
    this.messages = this.messages.filter(({ to, from }) => to !== id && from !== id);
  }

  restart(id: NodeId): void {
    this.#replaceServer(
      startRaftServer(this.#server(id), this.#at(this.#world.time + 1), this.#rules),
    );
  }

  #step(id: NodeId, input: Parameters<typeof stepServer>[1], now = this.#world.time + 1) {
    const { server, sends, reply, facts } = stepServer(
      this.#server(id),
      input,
      this.#at(now),
      this.#rules,
    );
    this.#replaceServer(server, now);
    this.facts.push(...facts);
    for (const { to, ...request } of sends) {
      this.#send({ from: id, to, request, sentAt: now, reply: null });
    }
    return reply;
  }

  #send(message: InFlightMessage): void {
    this.messages = [...this.messages, message];
  }

  #replaceServer(server: RaftServer, now = this.#world.time + 1): void {
    const before = this.#world;
    const servers = before.servers.map((other) => (other.id === server.id ? server : other));
    this.#world = { ...before, servers, time: now, events: before.events + 1 };
    this.safety = checkSafety(this.safety, before, this.#world);
  }

  #server(id: NodeId): RaftServer {
    const server = this.#world.servers.find((other) => other.id === id);
    if (server === undefined) throw new RangeError(`no server ${id}`);
    return server;
  }

  #at(now: number) {
    return { now, electionTimeout: 200, heartbeatInterval: 50 };
  }
}

/** Running followers S1, S2, …, each changed by its own function. */
export function createFollowers(
  count: number,
  changes: (id: NodeId) => Partial<RaftNode> = () => ({}),
): readonly RaftNode[] {
  const ids = Array.from({ length: count }, (_, i) => `S${i + 1}`);
  return ids.map((id) => {
    const peers = ids.filter((other) => other !== id);
    const { node } = createRaftServer(id, peers);
    return { ...node, electionTimer: { deadline: 200, duration: 200 }, ...changes(id) };
  });
}
