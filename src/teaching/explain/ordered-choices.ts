import {
  listNextEventChoices,
  type NextEventChoices,
} from '../../core/simulation/next-event-choices.js';
import type { World } from '../../core/simulation/world.js';

/** Lists the messages in the order in which they were sent, and the timers by server. */
export function listOrderedChoices(world: World): NextEventChoices {
  const { messages, timers } = listNextEventChoices(world);
  const indexOf = (node: string): number => world.servers.findIndex(({ id }) => id === node);
  return {
    messages: messages.toSorted(
      (a, b) => (a.sentInEvent ?? 0) - (b.sentInEvent ?? 0) || a.id - b.id,
    ),
    timers: timers.toSorted(
      (a, b) =>
        indexOf(a.node) - indexOf(b.node) || Number(a.kind > b.kind) - Number(a.kind < b.kind),
    ),
  };
}
