import { atOnce } from '../../core/util/run-to-end.js';
import type { Server } from '../../core/server/server.js';
import { advance } from '../../core/simulation/advance.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import {
  createWorld,
  leaderOf,
  leadersOf,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';

/** Measurements of a cluster over a period of time. */
export interface Figures {
  /** Elections after the first leader. */
  readonly elections: number;
  /** Elections won after the first. */
  readonly successors: number;
  /** Entries that reached a follower that already had them. */
  readonly repeated: number;
  /** Time without a leader, in ms. */
  readonly leaderless: number;
  /** Time during which a node kept leading after a reply from a later term, in ms. */
  readonly stale: number;
  /** The highest commitIndex of all nodes. */
  readonly committed: number;
  /** The most votes from one node in one term. */
  readonly votes: number;
}

const STRETCH = 10_000;

/** Plays the first ten seconds of a run, which takes a few ms. */
export function figuresOf(origin: Origin): Figures {
  return atOnce(measuring(origin));
}

const AT_ONCE = 128;

/** Like `measureRun`, but yields regularly so that the page stays responsive. */
export function* measuring(origin: Origin): Generator<undefined, Figures> {
  const count = new Count();
  let world = createWorld(origin);
  while (nextEventAt(world) <= STRETCH) {
    const before = world;
    world = advance(world);
    count.see(before, world);
    if (world.events % AT_ONCE === 0) yield;
  }
  count.pass(world, STRETCH);
  return count.figures();
}

class Count {
  #begun = false;
  #elections = 0;
  #successors = 0;
  #repeated = 0;
  #leaderless = 0;
  #stale = 0;
  #committed = 0;
  /** By the node that received the reply. */
  readonly #told = new Map<string, number>();
  /** The candidates that each voter voted for, by voter and term. */
  readonly #votes = new Map<string, Set<string>>();

  see(before: World, after: World): void {
    this.pass(before, after.time);
    const { event } = after;
    for (const fact of event.facts) this.#hear(fact);
    if (event.kind === 'message' && !event.facts.some(isUnheard)) this.#answer(event.exchange);
    if (leaderOf(after) !== null) this.#begun = true;
  }

  /** Accounts for the time during which the world stayed the same. */
  pass(world: World, until: number): void {
    const ms = until - world.time;
    const leaders = leadersOf(world);
    const isStale = ({ id, node }: Server) => (this.#told.get(id) ?? 0) > node.currentTerm;
    if (leaders.length === 0) this.#leaderless += ms;
    if (leaders.some(isStale)) this.#stale += ms;
  }

  /** Records the term of a reply once it reaches the node that asked. */
  #answer({ from, path, reply }: Exchange): void {
    if (path === '/request' || reply === null || reply.body === null) return;
    const { body } = reply;
    this.#told.set(from, Math.max(body.term, this.#told.get(from) ?? 0));
  }

  #hear(fact: Fact): void {
    switch (fact.kind) {
      case 'election-started':
        if (this.#begun) this.#elections++;
        this.#vote(fact.node, fact.term, fact.node);
        break;
      case 'became-leader':
        if (this.#begun) this.#successors++;
        break;
      case 'append-accepted':
        this.#repeated += fact.entries - fact.stored;
        break;
      case 'vote-granted':
        this.#vote(fact.node, fact.term, fact.candidate);
        break;
      case 'committed':
      case 'commit-learned':
        this.#committed = Math.max(this.#committed, fact.to);
        break;
      default:
    }
  }

  #vote(voter: string, term: number, candidate: string): void {
    const ballot = `${voter} in ${term}`;
    this.#votes.set(ballot, (this.#votes.get(ballot) ?? new Set()).add(candidate));
  }

  figures(): Figures {
    return {
      elections: this.#elections,
      successors: this.#successors,
      repeated: this.#repeated,
      leaderless: this.#leaderless,
      stale: this.#stale,
      committed: this.#committed,
      votes: Math.max(0, ...[...this.#votes.values()].map(({ size }) => size)),
    };
  }
}

/** True if a message was lost, came too late, or waits at a frozen process. */
function isUnheard({ kind }: Fact): boolean {
  return kind === 'message-lost' || kind === 'call-failed' || kind === 'message-held';
}
