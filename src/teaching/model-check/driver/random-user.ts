import type { NodeId } from '../../../core/raft/node.js';
import type { ClientRequest, RaftServer } from '../../../core/server/raft-server.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import { CLIENT_SENDER_ID, type Exchange } from '../../../core/simulation/exchange.js';
import { findLeader } from '../../../core/simulation/world.js';
import type { Dice } from '../dice.js';
import type { DrivenRun } from './driven-run.js';

/** The probabilities with which a user delivers messages. They are drawn once for each run. */
interface DeliveryHabits {
  /** The servers stay divided as they were in the previous move. */
  readonly keepsSides: number;
  /** When they are divided again, a server is on the same side as the server that acts. */
  readonly reaches: number;
  /** The user stops after a few hops, for example before the replies arrive. */
  readonly stopsEarly: number;
  /** A single message stays in flight. */
  readonly skips: number;
  /** A message is copied before it is delivered. */
  readonly duplicates: number;
}

/** Enough hops for an election and the repair of a log. Servers with edited rules may never fall silent. */
const MAX_HOPS = 24;

/**
 * A user who picks servers and delivers messages at random.
 *
 * Delivering single messages in a random order would hardly ever complete an election. So this user divides the servers
 * into two sides, and follows each command with the messages that it causes on one side. All other messages stay in
 * flight and may arrive much later. The sides last for several moves, which gives each of them time for its own leader.
 */
export class RandomUser {
  readonly run: DrivenRun;
  readonly dice: Dice;
  readonly ids: readonly NodeId[];
  /** The requests that carry a sequence number, oldest first. */
  readonly numberedRequests: ClientRequest[] = [];
  readonly #habits: DeliveryHabits;
  /** The servers on one side. All others are on the other side. */
  #side: readonly NodeId[];
  #lastValue = 0;

  /** A reliable user delivers every message on a side exactly once. */
  constructor(run: DrivenRun, dice: Dice, { isReliable = false } = {}) {
    this.run = run;
    this.dice = dice;
    this.ids = run.world.servers.map(({ id }) => id);
    this.#side = this.ids;
    this.#habits = {
      keepsSides: dice.pick([0, 0.5, 0.85]),
      reaches: dice.between(0.4, 0.9),
      stopsEarly: dice.pick([0.05, 0.3, 0.6]),
      skips: dice.pick([0, 0, 0.05, 0.2]),
      duplicates: dice.pick([0, 0, 0.05]),
      ...(isReliable && { stopsEarly: 0, skips: 0, duplicates: 0 }),
    };
  }

  /** Returns a number that no earlier request has used, so that each value shows which request wrote it. */
  newValue(): number {
    return ++this.#lastValue;
  }

  /** Picks a server that passes a test, or any server if none does. */
  pickServer(isSuitable: (server: RaftServer) => boolean = () => true): RaftServer {
    const { servers } = this.run.world;
    return this.dice.pick(servers.filter(isSuitable)) ?? this.dice.pick(servers)!;
  }

  /** Picks any server that believes that it leads, even if it has been replaced. Now and then, picks another server. */
  pickLeader(): RaftServer {
    const isAnyServer = this.dice.chance(0.1);
    return this.pickServer(({ node }) => isAnyServer || node.leadership !== null);
  }

  /** Returns the servers on the side of `id`, after perhaps dividing the servers again. */
  pickSideOf(id: NodeId): readonly NodeId[] {
    const { dice, ids } = this;
    if (!dice.chance(this.#habits.keepsSides))
      this.#side = ids.filter((other) => other === id || dice.chance(this.#habits.reaches));
    return ids.filter((other) => this.#side.includes(other) === this.#side.includes(id));
  }

  /** Puts the newest leader on a side of its own, and returns the other side. */
  isolateLeader(): readonly NodeId[] {
    const leader = findLeader(this.run.world)?.id;
    this.#side = this.ids.filter((id) => id !== leader);
    return this.#side;
  }

  /** Gives commands, and then delivers the messages that follow from them among the servers of `side`. */
  doAndDeliver(side: readonly NodeId[], ...commands: readonly SimulationCommand[]): void {
    const { run, dice } = this;
    const firstNewId = run.world.nextExchangeId;
    for (const command of commands) run.do(command);
    const deliveredIds = commands.map((command) => 'exchange' in command && command.exchange);
    const skippedIds = new Set<number>();
    const isDue = ({ id, from, to }: Exchange): boolean =>
      (id >= firstNewId || deliveredIds.includes(id)) &&
      (from === CLIENT_SENDER_ID || side.includes(from)) &&
      side.includes(to) &&
      !skippedIds.has(id);

    const hops = dice.chance(this.#habits.stopsEarly) ? dice.below(5) : MAX_HOPS;
    for (let hop = 0; hop < hops && run.finding === null; hop++) {
      const due = run.messages.filter(isDue);
      if (due.length === 0) return;
      for (const { id: exchange } of due) {
        if (dice.chance(this.#habits.skips)) {
          skippedIds.add(exchange);
          continue;
        }
        if (dice.chance(this.#habits.duplicates)) run.do({ do: 'duplicate', exchange });
        run.do({ do: 'deliver', exchange });
      }
    }
  }
}
