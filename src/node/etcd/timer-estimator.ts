import { epochNowMs } from '../transport/clock-and-timer.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { mutableCopyOfNode, type RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';

/** Timer settings of the members, in ms. */
export interface EtcdTimerSettings {
  readonly heartbeatInterval: number;
  readonly electionTimeout: number;
}

/** A member's timers, as far as they can be known from outside. Times in ms. */
export class EtcdTimerEstimator {
  readonly timing: EtcdTimerSettings;
  resetAt = epochNowMs();
  #heartbeatAt = 0;
  /** True during the first election timeout after a start, most of which etcd may skip. */
  #isFirst = true;
  /** How long the member has been paused since the last reset. It counts no ticks while paused. */
  #pausedMs = 0;
  #pausedAt: number | null = null;

  constructor(timing: EtcdTimerSettings) {
    this.timing = timing;
  }

  reset(at: number, isFirst = false): void {
    this.resetAt = at;
    this.#isFirst = isFirst;
    this.#pausedMs = 0;
  }

  /**
   * Restarts the estimated heartbeat timer. A heartbeat well before the end of the interval only confirms a read, so it
   * is ignored.
   */
  recordHeartbeat(at: number): void {
    if (at - this.#heartbeatAt > 0.8 * this.timing.heartbeatInterval) this.#heartbeatAt = at;
  }

  pause(isPaused: boolean): void {
    this.#pausedMs += epochNowMs() - (this.#pausedAt ?? epochNowMs());
    this.#pausedAt = isPaused ? epochNowMs() : null;
  }

  /**
   * Returns false for a pre-vote that was started or granted too soon, according to the estimated election timer. This
   * can appear to happen on a busy machine: replies travel in a separate stream, so they can be seen before a pre-vote
   * that really came first.
   */
  isPlausible(fact: RaftFact, { leaderHeardAt }: RaftNode, at: number): boolean {
    const shortest = this.timing.electionTimeout - this.timing.heartbeatInterval;
    if (fact.kind === 'pre-vote-started') return this.#isFirst || fact.waited > shortest / 2;
    return fact.kind !== 'pre-vote-granted' || at - (leaderHeardAt ?? 0) >= shortest;
  }

  /**
   * Returns a copy of the node with estimated timers. etcd counts in ticks of one heartbeat interval, and times out
   * after one to two election timeouts, minus the first tick.
   */
  applyTo(source: RaftNode): RaftNode {
    const { heartbeatInterval: tick, electionTimeout } = this.timing;
    const duration = 2 * electionTimeout - tick + this.#pausedMs;
    const unsure = this.#isFirst ? duration : electionTimeout;
    const electionTimer = { deadline: this.resetAt + duration, duration, unsure };
    const heartbeatTimer = { deadline: this.#heartbeatAt + tick, duration: tick, unsure: 0 };
    const node = mutableCopyOfNode(source);
    node.electionTimer = node.leadership === null && canLead(node) ? electionTimer : null;
    node.leadership &&= { ...node.leadership, heartbeatTimer };
    // Use the election timer as the retry timer, because an etcd candidate starts a new election instead of repeating
    // its requests.
    node.candidacy &&= { ...node.candidacy, retryTimer: electionTimer };
    return node;
  }
}
