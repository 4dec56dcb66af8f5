import type { NodeId } from '../../src/core/raft/node.js';
import type { World } from '../../src/core/simulation/world.js';
import { receivedMessage } from './received-message.js';

/** Tracks which followers have replied to a request sent after a read. It uses the order of events, and no time or round. */
export class ReadConfirmations {
  /** The event in which each request was sent. A copy has the event of its original. */
  readonly #sentIn = new Map<number, number>();
  /** The event in which each read began to wait, by its call. */
  readonly #takenIn = new Map<number, number>();
  /** For each leader and term, the event of the newest request to which each follower has replied. */
  readonly #repliedTo = new Map<string, Map<NodeId, number>>();

  record(before: World, after: World): void {
    const { event, events } = after;
    const isCopy = event.kind === 'command' && event.command.do === 'duplicate';
    const sentIn = isCopy ? this.#sentIn.get(event.command.exchange) : events;
    for (let id = before.nextExchangeId; id < after.nextExchangeId; id++)
      this.#sentIn.set(id, sentIn ?? 0);
    for (const { call } of after.servers.flatMap(
      ({ node }) => node.leadership?.beyond?.reads ?? [],
    ))
      if (!this.#takenIn.has(call)) this.#takenIn.set(call, events);

    const input = receivedMessage(before, after);
    if (input?.leg !== 'reply') return;
    if (input.path !== '/append_entries' && input.path !== '/install_snapshot') return;
    const key = `${input.from} ${input.request.term}`;
    const replies = this.#repliedTo.get(key) ?? new Map<NodeId, number>();
    replies.set(input.to, Math.max(replies.get(input.to) ?? 0, this.#sentIn.get(input.id) ?? 0));
    this.#repliedTo.set(key, replies);
  }

  /** The leader of a term, and the followers that have confirmed its read. */
  confirmersOf(leader: NodeId, term: number, call: number): readonly NodeId[] {
    const takenIn = this.#takenIn.get(call) ?? Infinity;
    const replies = [...(this.#repliedTo.get(`${leader} ${term}`) ?? [])];
    return [leader, ...replies.filter(([, sentIn]) => sentIn >= takenIn).map(([id]) => id)];
  }
}
