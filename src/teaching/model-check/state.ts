import type { At, RaftReply, RaftRequest } from '../../core/raft/messages.js';
import { draftOf, type RaftNode } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import { nothingSeen, observe, type Property, type Safety } from '../../core/safety/safety.js';
import { serve } from '../../core/server/serve.js';
import { crash, start, type Server, type ServerInput } from '../../core/server/server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { SILENCE, type Cluster } from './cluster.js';
import { requestFor, type Move } from './move.js';

/** A message in flight, with the positions of both nodes. Without a `reply`, it is the request. */
export interface Mail {
  readonly request: RaftRequest;
  readonly from: number;
  readonly to: number;
  readonly sentAt: number;
  readonly reply: RaftReply | null;
}

/** The position of the node that the message in flight goes to. */
export const receiverOf = ({ reply, from, to }: Mail): number => (reply === null ? to : from);

/** A cluster between two moves. Nothing is in flight, except for one delayed message. */
export interface State {
  readonly cluster: Cluster;
  readonly servers: readonly Server[];
  readonly safety: Safety;
  readonly late: Mail | null;
  /** The number of writes so far, so that each writes something else. */
  readonly writes: number;
  /** The time of the last move in ms. */
  readonly now: number;
  readonly harm: Harm | null;
}

/** A broken property, or a node that crashes through its own error. */
export type Harm = Property | 'panic';

/** Also the heartbeat interval, after which a leader sends entries again. */
const STEP = 30;

/** A move that exceeds these limits would never end. */
const [MOST_MESSAGES, MOST_TRIPS] = [200, 20];

export const nodeAt = ({ servers }: State, at: number): RaftNode => (servers[at] as Server).node;

export function firstState(cluster: Cluster): State {
  const { servers } = cluster.world;
  return { cluster, servers, safety: nothingSeen, late: null, writes: 0, now: 0, harm: null };
}

/** Plays one move, with all messages that follow from it. */
export function after(state: State, move: Move, rules: Rules = state.cluster.rules): State {
  return new Playing(state, move, rules).state();
}

/** In the order in which they were sent. */
export function mailOf(state: State, move: Move): readonly Mail[] {
  const playing = new Playing(state, move, state.cluster.rules);
  playing.state();
  return playing.mail;
}

class Playing {
  readonly mail: Mail[] = [];
  readonly #before: State;
  readonly #move: Move;
  readonly #rules: Rules;
  readonly #servers: Server[];
  readonly #at: At;
  #safety: Safety;
  #late: Mail | null;
  #harm: Harm | null = null;

  constructor(before: State, move: Move, rules: Rules) {
    this.#before = before;
    this.#move = move;
    this.#rules = rules;
    this.#servers = before.servers.slice();
    this.#safety = before.safety;
    this.#late = before.late;
    const electionTimeouts = before.cluster.world.settings.electionTimeout;
    this.#at = {
      now: before.now + (move.deed.what === 'silence' ? SILENCE : STEP),
      electionTimeout: electionTimeouts[1],
      heartbeatInterval: STEP,
      electionTimeouts,
    };
  }

  state(): State {
    const { cluster, writes } = this.#before;
    this.#begin();
    let i = 0;
    for (
      let hops = 2 * (this.#move.trips ?? MOST_TRIPS);
      hops > 0 && i < this.mail.length;
      hops--
    ) {
      const sent = Math.min(this.mail.length, MOST_MESSAGES);
      for (; i < sent && this.#harm === null; i++) this.#arrive(this.mail[i] as Mail, i);
    }
    return {
      cluster,
      servers: this.#servers,
      safety: this.#safety,
      late: this.#late,
      writes: writes + (this.#move.deed.what === 'request' ? 1 : 0),
      now: this.#at.now,
      harm: this.#harm,
    };
  }

  #begin(): void {
    const { deed, node } = this.#move;
    switch (deed.what) {
      case 'time-out':
      case 'silence':
        this.#expire(node);
        break;
      case 'beat':
        this.#take(node, { kind: 'deadline' });
        break;
      case 'request':
      case 'retry':
      case 'read': {
        const request = requestFor(deed.what, this.#before.writes, this.#rules);
        const [call, { id }] = [this.#at.now, this.#server(node)];
        if (deed.what === 'read') this.#tell({ kind: 'client-asked', call, node: id, ...request });
        this.#take(node, { kind: 'command', call, forwarded: false, ...request });
        break;
      }
      case 'transfer':
        this.#take(node, { kind: 'transfer', to: deed.to });
        break;
      case 'compact':
        this.#take(node, { kind: 'compact', index: deed.index });
        break;
      case 'reconfigure':
        this.#take(node, { kind: 'reconfigure', members: deed.members });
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

  #server(at: number): Server {
    return this.#servers[at] as Server;
  }

  #expire(at: number): void {
    const node = draftOf(this.#server(at).node);
    node.electionTimer = { deadline: this.#at.now, duration: 0 };
    this.#servers[at] = { ...this.#server(at), node };
    this.#take(at, { kind: 'deadline' });
  }

  #restart(at: number): void {
    this.#set(at, crash(this.#server(at), this.#rules));
    this.#set(at, start(this.#server(at), this.#at, this.#rules));
    // A process that crashes loses its connections.
    const late = this.#late;
    if (late !== null && receiverOf(late) === at) this.#late = null;
  }

  /** Drops a message whose receiver is outside the move's group. */
  #arrive(mail: Mail, position: number): void {
    const { delay, group } = this.#move;
    if ((group & (1 << receiverOf(mail))) === 0) return;
    if (delay?.message === position) {
      this.#late = mail;
      if (!delay.isCopy) return;
    }
    this.#deliver(mail);
  }

  #deliver(mail: Mail): void {
    const { request, from, to, sentAt, reply } = mail;
    if (reply === null) {
      const answer = this.#take(to, {
        kind: 'request',
        path: request.path,
        body: request.body,
      } as ServerInput);
      if (answer !== null) this.mail.push({ request, from, to, sentAt, reply: answer });
    } else {
      const { path, body } = request;
      const callee = this.#server(to).id;
      this.#take(from, {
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
  #take(at: number, input: ServerInput): RaftReply | null {
    let served;
    try {
      served = serve(this.#server(at), input, this.#at, this.#rules);
    } catch {
      // As in the simulation, any error in a node's code crashes it.
      this.#harm ??= 'panic';
      return null;
    }
    this.#set(at, served.server);
    for (const request of served.sends) {
      const to = this.#servers.findIndex(({ id }) => id === request.to);
      this.mail.push({ request, from: at, to, sentAt: this.#at.now, reply: null });
    }
    for (const { call, body: answer } of served.answers) {
      // The check only looks at the command of a call that it knows as a read.
      this.#tell({
        kind: 'client-answered',
        call,
        node: served.server.id,
        command: 'GET x',
        answer,
      });
    }
    return served.reply;
  }

  #set(at: number, is: Server): void {
    const was = this.#server(at);
    this.#servers[at] = is;
    if (is !== was) this.#check([was], [is], []);
  }

  #tell(fact: Fact): void {
    this.#check([], [], [fact]);
  }

  /** Checks every property after a change of servers, or after a fact about a client. */
  #check(were: readonly Server[], servers: readonly Server[], facts: readonly Fact[]): void {
    const { capabilities } = this.#before.cluster.world;
    this.#safety = observe(
      this.#safety,
      { servers: were, time: 0, events: 0 },
      { servers, time: 0, events: 0, capabilities, event: { facts } },
    );
    this.#harm ??= this.#safety.violations[0]?.property ?? null;
  }
}
