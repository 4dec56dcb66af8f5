import { now } from '../http/clock.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { draftOf, type RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';

/** Timer settings of the members, in ms. */
export interface Timing {
  readonly heartbeatInterval: number;
  readonly electionTimeout: number;
}

/** A member's timers, as far as they can be known from outside. Times in ms. */
export class Timers {
  readonly timing: Timing;
  resetAt = now();
  #beatAt = 0;
  /** After its start, etcd may skip most of the timeout. */
  #isFirst = true;
  /** Time since the reset in which it was paused, and so counted no ticks. */
  #paused = 0;
  #pausedAt: number | null = null;

  constructor(timing: Timing) {
    this.timing = timing;
  }

  reset(at: number, isFirst = false): void {
    this.resetAt = at;
    this.#isFirst = isFirst;
    this.#paused = 0;
  }

  /** Heartbeats well before the end of the interval confirm a read, and do not restart the timer. */
  beat(at: number): void {
    if (at - this.#beatAt > 0.8 * this.timing.heartbeatInterval) this.#beatAt = at;
  }

  pause(isPaused: boolean): void {
    this.#paused += now() - (this.#pausedAt ?? now());
    this.#pausedAt = isPaused ? now() : null;
  }

  /**
   * False if a fact needs a longer silence than was seen. Replies travel in their own stream, so on a busy machine they
   * can be seen before a pre-vote that really came first.
   */
  allows(fact: RaftFact, { leaderHeardAt }: RaftNode, at: number): boolean {
    const shortest = this.timing.electionTimeout - this.timing.heartbeatInterval;
    if (fact.kind === 'pre-vote-started') return this.#isFirst || fact.waited > shortest / 2;
    return fact.kind !== 'pre-vote-granted' || at - (leaderHeardAt ?? 0) >= shortest;
  }

  /** etcd counts in ticks of one heartbeat interval: between one and two election timeouts, less the first tick. */
  on(given: RaftNode): RaftNode {
    const { heartbeatInterval: tick, electionTimeout } = this.timing;
    const duration = 2 * electionTimeout - tick + this.#paused;
    const unsure = this.#isFirst ? duration : electionTimeout;
    const electionTimer = { deadline: this.resetAt + duration, duration, unsure };
    const heartbeatTimer = { deadline: this.#beatAt + tick, duration: tick, unsure: 0 };
    const node = draftOf(given);
    node.electionTimer = node.leadership === null && canLead(node) ? electionTimer : null;
    node.leadership &&= { ...node.leadership, heartbeatTimer };
    // It never repeats its requests: a new election follows instead.
    node.candidacy &&= { ...node.candidacy, retryTimer: electionTimer };
    return node;
  }
}
