import { SCRIPT_TIMINGS } from '../../../core/history/script-timing.js';
import type { RaftInput, RaftReply } from '../../../core/raft/messages.js';
import { termAt, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import type { RaftServer } from '../../../core/server/raft-server.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import {
  isInFlight,
  type AppendExchange,
  type Exchange,
  type VoteExchange,
} from '../../../core/simulation/exchange.js';
import { WorldDraft } from '../../../core/simulation/world-draft.js';
import { findServer } from '../../../core/simulation/world.js';
import { ScriptRecorder } from '../../../core/simulation/script-recorder.js';
import { commandForPeer } from '../case-commands.js';
import { TESTED_SERVER, type Rejection } from '../node-under-test.js';
import { RetryableCaseError, UndecidedCaseError } from './case-errors.js';

const SETTINGS = SCRIPT_TIMINGS.forcedElections.settings;

/* Times in ms. */
const [LATENCY] = SETTINGS.latency;
const TICK = LATENCY / 3;
/** A duration in ms that is longer than any case. */
const FOREVER = 60_000;
export const SIMULATED_ELECTION_TIMEOUT = [400, 500] as const;

/** The most terms by which a simulated server may be advanced at once. */
const MAX_TIMEOUTS = 500;

/** A description of an event in a case. It can become a stop in the scenario that explains a failure. */
export interface CaseEventDescription {
  readonly at: number;
  readonly name: string;
  readonly title: string;
}

/**
 * The simulated, correct peers of the tested node. Their clocks are slow, so they act only when a case makes them, and
 * their requests are dropped unless the case delivers them. The simulated S1 stays down unless `SimulatedNodeConnection` starts
 * it.
 */
export class SimulatedPeers {
  readonly script: ScriptRecorder;
  readonly ids: readonly NodeId[];
  readonly notes: CaseEventDescription[] = [];
  /** The node's rejections from when it had a server's log. That server gives the same hints for the same prevLogIndex. */
  readonly hintsToCopy = new Map<NodeId, readonly Rejection[]>();
  /** The exchanges that have been delivered, dropped or delayed. */
  readonly #routed = new Set<number>();
  readonly #onNodeRequest: ((exchange: Exchange) => void) | undefined;
  #commandCount = 0;

  /** `onNodeRequest` decides what happens to a simulated S1's requests. */
  constructor(servers: number, onNodeRequest?: (exchange: Exchange) => void) {
    this.#onNodeRequest = onNodeRequest;
    this.script = new ScriptRecorder({
      seed: 1,
      nodes: servers,
      settings: SETTINGS,
      generated: true,
    });
    this.ids = this.script.world.servers.map(({ id }) => id).filter((id) => id !== TESTED_SERVER);
    this.script.do({ do: 'configure', settings: { electionTimeout: SIMULATED_ELECTION_TIMEOUT } });
    for (const node of this.ids) this.script.do({ do: 'clock', node, rate: 0.1 });
    this.script.do({ do: 'kill', node: TESTED_SERVER });
  }

  // Events that the tested node does not notice

  /** Lets a server time out until it is a candidate in `term`, without reaching anyone. */
  timeOut(id: NodeId, term: number): void {
    this.#startElection(id, term);
    this.tick();
    this.note(
      `${id} times out`,
      `${id} becomes a candidate in term ${term}. Its requests are lost.`,
    );
  }

  elect(id: NodeId, term: number, voters: readonly NodeId[] = this.ids): void {
    this.#exchange(this.#askForVotes(id, term).filter(({ to }) => voters.includes(to)));
    if (this.stateOf(id).leadership === null)
      throw new RetryableCaseError(`${id} could not be elected.`);
    this.note(`${id} is elected`, `${id} wins term ${term} without S1’s vote.`);
  }

  /** Gives a leader new entries, which no other server has yet. */
  write(leader: NodeId, count: number): void {
    for (let i = 0; i < count; i++)
      this.script.do({ do: 'request', to: leader, command: commandForPeer(this.#commandCount++) });
  }

  /** Gives a leader another entry with the command of its last one. */
  repeatLastCommand(leader: NodeId): void {
    const { log } = this.stateOf(leader);
    this.script.do({ do: 'request', to: leader, command: log.at(log.length).command });
  }

  /** Copies a leader's new entries up to an index to followers that have all its earlier ones. */
  replicate(
    leader: NodeId,
    followers: readonly NodeId[],
    upTo: number = this.stateOf(leader).log.length,
  ): void {
    this.#exchange(
      followers.flatMap((to) => this.#requestsAfter({ do: 'send', from: leader, to, upTo })),
    );
    this.note(
      `${leader} replicates`,
      `${leader} copies its log up to index ${upTo} to ${new Intl.ListFormat('en').format(followers)}.`,
    );
  }

  /** Sends a leader's heartbeat to a follower, which learns its commitIndex. */
  announceCommit(leader: NodeId, follower: NodeId): void {
    const heartbeats = this.#requestsAfter({ do: 'beat', node: leader });
    this.#exchange(heartbeats.filter(({ to }) => to === follower));
  }

  // Requests to the tested node. Each is dropped unless the case immediately passes it to `receive` or `delay`.

  voteRequest(candidate: NodeId, term: number): VoteExchange {
    return requestToNode(this.#askForVotes(candidate, term)) as VoteExchange;
  }

  heartbeat(leader: NodeId): AppendExchange {
    return requestToNode(this.#requestsAfter({ do: 'beat', node: leader })) as AppendExchange;
  }

  /** Makes a leader send the node its entries from nextIndex to `upTo`, and returns the request. */
  entries(leader: NodeId, upTo: number = this.stateOf(leader).log.length): AppendExchange {
    const command = { do: 'send', from: leader, to: TESTED_SERVER, upTo } as const;
    return requestToNode(this.#requestsAfter(command)) as AppendExchange;
  }

  /**
   * Makes a leader send the node its entries after `prevLogIndex`, as a leader does that has lowered nextIndex further
   * than it had to. Our own leaders never do that, so this extends one of their heartbeats.
   */
  entriesAfter(leader: NodeId, prevLogIndex: number, upTo: number): AppendExchange {
    const { log } = this.stateOf(leader);
    const heartbeat = this.heartbeat(leader);
    const prevLogTerm = termAt(log, prevLogIndex);
    const entries = log.slice(prevLogIndex + 1, upTo);
    return { ...heartbeat, request: { ...heartbeat.request, prevLogIndex, prevLogTerm, entries } };
  }

  /** Keeps a request in the network, so that it can be received later. */
  delay<Request extends Exchange>(request: Request): Request {
    this.hold(request);
    this.tick();
    this.note(
      'A request is delayed',
      `A request from ${request.from} to S1 gets stuck in the network.`,
    );
    return request;
  }

  // The simulation

  stateOf(id: NodeId): RaftNode {
    return (findServer(this.script.world, id) as RaftServer).node;
  }

  /** The present state of an exchange whose request or reply is on its way. */
  inFlight(id: number): Exchange | undefined {
    return this.script.world.exchanges.find((one) => one.id === id && isInFlight(one));
  }

  /** Keeps a request from arriving until `admit` is called for it. */
  hold({ id }: Exchange): void {
    this.#routed.add(id);
    this.script.do({ do: 'delay', exchange: id, by: FOREVER });
  }

  /** Lets a request arrive, even if it was delayed. */
  admit({ id }: Exchange): void {
    if (this.#routed.has(id)) this.script.do({ do: 'deliver', exchange: id });
    this.#routed.add(id);
  }

  /**
   * Routes the simulated S1's new requests, drops other unhandled requests, and advances the simulation by `TICK` ms.
   */
  tick(): void {
    for (const exchange of this.script.world.exchanges) {
      if (exchange.phase !== 'request' || this.#routed.has(exchange.id)) continue;
      const isRpcOfNode = exchange.from === TESTED_SERVER && exchange.path !== '/request';
      if (isRpcOfNode) this.#onNodeRequest?.(exchange);
      else this.script.do({ do: 'drop', exchange: exchange.id });
      this.#routed.add(exchange.id);
    }
    this.script.wait(TICK);
  }

  /** Passes a message from outside the simulation to a server. Returns its reply, if it has one. */
  inject(id: NodeId, input: Extract<RaftInput, { kind: 'request' | 'reply' }>): RaftReply | null {
    const draft = new WorldDraft(this.script.world, this.script.now);
    const result = draft.stepServer(draft.indexOf(id), input);
    this.script.world = draft.toWorld({ kind: 'timer', node: id, facts: draft.facts });
    return result?.reply ?? null;
  }

  /** Records a note about what has just happened, dated to the last completed millisecond. */
  note(name: string, title: string): void {
    this.notes.push({ at: this.script.now - 1, name, title });
  }

  /** Makes a server ask for votes in `term`. If it is already a candidate in that term, it repeats its requests. */
  #askForVotes(id: NodeId, term: number): readonly Exchange[] {
    return this.stateOf(id).candidacy?.term === term
      ? this.#requestsAfter({ do: 'beat', node: id })
      : this.#startElection(id, term);
  }

  /**
   * Makes a server a candidate in `term`, and returns its vote requests. A leader is restarted first, because it has no
   * election timer.
   */
  #startElection(id: NodeId, term: number): readonly Exchange[] {
    const { currentTerm, leadership } = this.stateOf(id);
    if (currentTerm >= term)
      throw new RetryableCaseError('Your node’s elections interrupted the case.');
    if (term - currentTerm > MAX_TIMEOUTS)
      throw new UndecidedCaseError('Your node’s term rises too fast.');
    if (leadership !== null) {
      this.script.do({ do: 'kill', node: id });
      this.script.do({ do: 'restart', node: id });
    }
    // Only a run with a simulated S1 is replayed. Any other skips the timeouts in between, which are slow to simulate.
    if (this.#onNodeRequest === undefined && currentTerm < term - 1) {
      const body = { term: term - 1, candidateId: id, lastLogIndex: 0, lastLogTerm: 0 };
      this.inject(id, { kind: 'request', path: '/request_vote', body });
    }
    while (this.stateOf(id).currentTerm < term - 1) this.script.do({ do: 'time-out', node: id });
    return this.#requestsAfter({ do: 'time-out', node: id });
  }

  #requestsAfter(command: SimulationCommand): readonly Exchange[] {
    const firstId = this.script.world.nextExchangeId;
    this.script.do(command);
    return this.script.world.exchanges.filter(({ id }) => id >= firstId);
  }

  /** Delivers requests among these servers, and the replies. */
  #exchange(requests: readonly Exchange[]): void {
    for (const request of requests) this.admit(request);
    while (requests.some(({ id }) => this.inFlight(id))) this.tick();
  }
}

function requestToNode(requests: readonly Exchange[]): Exchange {
  const request = requests.find(({ to }) => to === TESTED_SERVER);
  if (request === undefined)
    throw new RetryableCaseError('Your node’s replies changed the course of the case.');
  return request;
}
