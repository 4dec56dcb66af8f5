import { sort } from 'd3';
import {
  listNextEventChoices,
  type NextEventChoices,
} from '../../../../core/simulation/next-event-choices.js';
import type { World } from '../../../../core/simulation/world.js';

/** Lists the messages in the order in which they were sent, and the timers by server. */
export function listOrderedChoices(world: World): NextEventChoices {
  const { messages, timers } = listNextEventChoices(world);
  return {
    messages: sort(
      messages,
      ({ sentInEvent = 0 }) => sentInEvent,
      ({ id }) => id,
    ),
    timers: sort(
      timers,
      ({ node }) => world.servers.findIndex(({ id }) => id === node),
      ({ kind }) => kind,
    ),
  };
}
