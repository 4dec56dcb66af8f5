import { runGeneratorToEnd } from '../../core/util/progress-generators.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import {
  createWorld,
  findLeader,
  findAllLeaders,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { findExchangeOfEvent } from '../explain/find-exchange-of-event.js';

/** Measurements of a cluster over a period of time. */
export interface RunMetrics {
  /** The number of elections started after the first leader was elected. */
  readonly elections: number;
  /** The number of elections won after the first. */
  readonly successors: number;
  /** Entries that reached a follower that already had them. */
  readonly repeated: number;
  /** Time without a leader, in ms. */
  readonly leaderless: number;
  /** Time during which a node kept leading after a reply from a later term, in ms. */
  readonly stale: number;
  /** The highest commitIndex of all nodes. */
  readonly committed: number;
  /** The most candidates that one node voted for in one term. */
  readonly votes: number;
}

export const MEASURED_PERIOD_MS = 10_000;

/** Plays the first ten seconds of a run, which takes a few ms. */
export function measureRun(origin: Origin): RunMetrics {
  return runGeneratorToEnd(measureRunInSlices(origin));
}

const EVENTS_PER_SLICE = 128;

/** Like `measureRun`, but yields regularly so that the page stays responsive. */
export function* measureRunInSlices(origin: Origin): Generator<undefined, RunMetrics> {
  const run = new MeasuredRun(origin);
  while (nextEventAt(run.world) <= MEASURED_PERIOD_MS) {
    run.playEvent();
    if (run.world.events % EVENTS_PER_SLICE === 0) yield;
  }
  return run.metricsAt(MEASURED_PERIOD_MS);
}

/** A run that is played event by event, and measured as it goes. */
export class MeasuredRun {
  world: World;
  /** The time in ms up to which the durations are counted. */
  #countedUntil = 0;
  #hasHadLeader = false;
  #elections = 0;
  #successors = 0;
  #repeatedEntries = 0;
  #leaderlessMs = 0;
  #staleLeaderMs = 0;
  #maxCommitIndex = 0;
  /** The highest term that each node has received in a reply. */
  readonly #highestReplyTerm = new Map<string, number>();
  /** The candidates that each voter voted for, by voter and term. */
  readonly #votes = new Map<string, Set<string>>();

  constructor(origin: Origin) {
    this.world = createWorld(origin);
  }

  playEvent(): void {
    const [before, after] = [this.world, advanceWorldOneEvent(this.world)];
    this.#recordTimeUntil(after.time);
    this.world = after;
    const { event } = after;
    for (const fact of event.facts) this.#recordFact(fact);
    const exchange = findExchangeOfEvent(before, after);
    if (exchange !== null && !event.facts.some(isUndelivered)) this.#recordReply(exchange);
    if (findLeader(after) !== null) this.#hasHadLeader = true;
  }

  /** Accounts for the time during which the world stayed the same. */
  #recordTimeUntil(until: number): void {
    const ms = until - this.#countedUntil;
    this.#countedUntil = until;
    const leaders = findAllLeaders(this.world);
    const isStale = ({ id, node }: RaftServer) =>
      (this.#highestReplyTerm.get(id) ?? 0) > node.currentTerm;
    if (leaders.length === 0) this.#leaderlessMs += ms;
    if (leaders.some(isStale)) this.#staleLeaderMs += ms;
  }

  /** Records the term of a reply once it reaches the node that asked. */
  #recordReply({ from, path, reply }: Exchange): void {
    if (path === '/request' || reply === null || reply.body === null) return;
    const { body } = reply;
    this.#highestReplyTerm.set(from, Math.max(body.term, this.#highestReplyTerm.get(from) ?? 0));
  }

  #recordFact(fact: Fact): void {
    switch (fact.kind) {
      case 'election-started':
        if (this.#hasHadLeader) this.#elections++;
        this.#recordVote(fact.node, fact.term, fact.node);
        break;
      case 'became-leader':
        if (this.#hasHadLeader) this.#successors++;
        break;
      case 'append-accepted':
        this.#repeatedEntries += fact.entries - fact.stored;
        break;
      case 'vote-granted':
        this.#recordVote(fact.node, fact.term, fact.candidate);
        break;
      case 'committed':
      case 'commit-learned':
        this.#maxCommitIndex = Math.max(this.#maxCommitIndex, fact.to);
        break;
      default:
    }
  }

  #recordVote(voter: string, term: number, candidate: string): void {
    const ballot = `${voter} in ${term}`;
    this.#votes.set(ballot, (this.#votes.get(ballot) ?? new Set()).add(candidate));
  }

  /** Returns the metrics at a time in ms, which must lie between the last event and the next one. */
  metricsAt(time: number): RunMetrics {
    this.#recordTimeUntil(time);
    return {
      elections: this.#elections,
      successors: this.#successors,
      repeated: this.#repeatedEntries,
      leaderless: this.#leaderlessMs,
      stale: this.#staleLeaderMs,
      committed: this.#maxCommitIndex,
      votes: Math.max(0, ...[...this.#votes.values()].map(({ size }) => size)),
    };
  }
}

/** True if a message was lost, came too late, or waits at a frozen process. */
function isUndelivered({ kind }: Fact): boolean {
  return kind === 'message-lost' || kind === 'call-failed' || kind === 'message-held';
}
