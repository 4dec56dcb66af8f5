/* Decides which of the messages that were delivered by hand deserve a stop. */
import { isRefusedVote } from '../../core/history/news.js';
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import { roleOrStatusOf } from '../../core/server/raft-server.js';
import type { Fact } from '../../core/simulation/facts.js';
import { listOrderedChoices } from '../explain/ordered-choices.js';
import type { World } from '../../core/simulation/world.js';

/** Names the kind and reason of a refusal of a vote or of entries. Returns null for any other fact. */
export function refusalKindOf(fact: Fact): string | null {
  if (isRefusedVote(fact) || fact.kind === 'append-refused') return `${fact.kind} ${fact.reason}`;
  return fact.kind === 'snapshot-refused' ? fact.kind : null;
}

/** Follows a run's events, which it must be given in order. */
export class HandDeliveries {
  /** The ID of each delivered exchange, by the number of its event. */
  readonly #exchanges = new Map<number, number>();
  #roundEnd = 0;

  constructor(actions: readonly UserCommandAtEvent[]) {
    for (const {
      after,
      timed: { command },
    } of actions)
      if (command.do === 'deliver') this.#exchanges.set(after + 1, command.exchange);
  }

  /** True for a delivery that changes a role, and for a single one that is refused or changes a vote or a log. */
  deservesStop(before: World, after: World): boolean {
    if (!this.#exchanges.has(after.events)) return false;
    if (after.events > this.#roundEnd) this.#roundEnd = this.#findRoundEnd(before);
    const isSingle = after.events > this.#roundEnd;
    return rolesOf(before) !== rolesOf(after) || (isSingle && after.event.facts.some(isDecision));
  }

  /**
   * A run does not record clicks on Deliver all, so this looks for their effect: several messages are in flight, and
   * the next events deliver them all in order. Returns the last of those events, or 0.
   */
  #findRoundEnd(world: World): number {
    const { messages } = listOrderedChoices(world);
    let event = world.events;
    for (const [i, { id }] of messages.entries()) {
      // A message to a crashed server takes a second event, in which its sender gets the error.
      if (i > 0 && this.#exchanges.get(event + 1) === messages[i - 1]?.id) event++;
      if (this.#exchanges.get(++event) !== id) return 0;
    }
    return messages.length > 1 ? event : 0;
  }
}

const rolesOf = ({ servers }: World): string => servers.map(roleOrStatusOf).join();

function isDecision(fact: Fact): boolean {
  switch (fact.kind) {
    case 'vote-granted':
      return fact.votedFor !== fact.candidate;
    case 'append-accepted':
      return fact.stored > 0;
    case 'reply-ignored':
      return fact.reason === 'older-term';
    case 'entry-stored':
    case 'entries-deleted':
    case 'snapshot-installed':
    case 'commit-withheld':
      return true;
    default:
      return refusalKindOf(fact) !== null;
  }
}
