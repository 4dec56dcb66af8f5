import { Past } from '../http/event-buffer.js';
import { observationOf, type Taken } from '../http/event-encoding.js';
import { NO_OP } from '../../core/raft/leader.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { lastLogTerm, type NodeId } from '../../core/raft/node.js';
import type { Sent } from '../../core/server/event-stream.js';
import type { Server } from '../../core/server/server.js';

/** A step whose messages may still be leaving. `after` is missing for the latest one, which is not over yet. */
export interface Open extends Omit<Taken, 'after'> {
  /** The node's commitIndex after it. */
  readonly commitIndex: number;
  /** Followers to which the leader sends every new entry at once. */
  readonly followers: readonly NodeId[];
  after: Server | null;
}

/** Messages that leave within this many ms after a step belong to it. */
const ONE_STEP = 30;

/** Holds a member's steps until their messages have left, then publishes them. */
export class Diary {
  readonly past = new Past();
  readonly #boot: string;
  #open: Open[] = [];

  readonly #server: () => Server;

  /** `server` returns the member's present state. */
  constructor(boot: string, server: () => Server) {
    this.#server = server;
    this.#boot = boot;
  }

  /** Adds a step. The one before must be over. */
  begin(step: Omit<Open, 'sends' | 'answers' | 'after'>): Open {
    const open = { ...step, sends: [], answers: [], after: null };
    this.#open.push(open);
    // If this program was held up, its timers fire before it reads the messages that have left meanwhile.
    setTimeout(() => setImmediate(() => this.#tell(open)), ONE_STEP);
    return open;
  }

  /** The latest open step that matches. */
  find(fits: (step: Open) => boolean): Open | undefined {
    return this.#open.findLast(fits);
  }

  /** Records the state after the latest step. */
  finish(): void {
    const last = this.#open.at(-1);
    if (last?.after === null) last.after = this.#server();
  }

  #tell(last: Open): void {
    const end = this.#open.indexOf(last);
    if (end === -1) return;
    this.finish();
    const told = this.#open.slice(0, end + 1);
    const sends = this.#open.flatMap((step) => step.sends);
    this.#open = this.#open.slice(end + 1);
    const first = this.past.last + 1;
    this.past.add(
      told.map((step, i) => {
        const facts = step.facts.map((fact) => withSends(fact, sends, step));
        const taken = { ...step, facts, after: step.after as Server };
        return observationOf(taken, this.#boot, first + i);
      }),
    );
  }

  tellAll(): void {
    const last = this.#open.at(-1);
    if (last !== undefined) this.#tell(last);
  }
}

/** An entry that the leader has stored, with the number of followers to which it leaves at once. */
function withSends(fact: RaftFact, sends: readonly Sent[], { followers, before }: Open): RaftFact {
  if (fact.kind !== 'entry-stored') return fact;
  const { index, command } = fact;
  const receivers = sends.filter((one) => lastIndexIn(one) >= index).map(({ to }) => to);
  const sent = Math.min(fact.others, new Set([...receivers, ...followers]).size);
  // etcd also stores an empty entry in place of a change of members that comes too early.
  const isFirst = command === NO_OP && lastLogTerm(before.log) < fact.term;
  return { ...fact, rule: isFirst ? 'no-op' : fact.rule, sent };
}

/** The last entry that a message contains; 0 if it contains none. */
export function lastIndexIn({ path, body }: Sent): number {
  return path === '/append_entries' && body.entries.length > 0
    ? body.prevLogIndex + body.entries.length
    : 0;
}
