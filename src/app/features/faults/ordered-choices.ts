import { min, sort } from 'd3';
import type { Run } from '../../../core/history/run.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import {
  listNextEventChoices,
  type NextEventChoices,
} from '../../../core/simulation/next-event-choices.js';
import type { World } from '../../../core/simulation/world.js';
import { messageKeyOf } from '../../../teaching/explain/message-flights.js';

/** Lists the messages in the order in which they were sent, and the timers by server. */
export function listOrderedChoices(run: Run, branch: number, world: World): NextEventChoices {
  const { messages, timers } = listNextEventChoices(world);
  const sendingEvents = findSendingEvents(run, branch, messages, world.events);
  return {
    messages: sort(
      messages,
      (message) => sendingEvents.get(messageKeyOf(message)) ?? world.events,
      ({ id }) => id,
    ),
    timers: sort(
      timers,
      ({ node }) => world.servers.findIndex(({ id }) => id === node),
      ({ kind }) => kind,
    ),
  };
}

/**
 * Finds the event that sent each message, among the events before `end`. It replays the run, because a message records
 * only its time, which events chosen by hand share.
 */
function findSendingEvents(
  run: Run,
  branch: number,
  messages: readonly Exchange[],
  end: number,
): ReadonlyMap<string, number> {
  const events = new Map<string, number>();
  const since = min(messages, (message) => (message.reply ?? message).sentAt);
  if (since === undefined) return events;
  let moment = since < 1 ? run.at(branch, 0) : run.atTime(branch, since - 1);
  for (let event = moment.world.events; event < end; event++) {
    for (const key of moment.world.exchanges.map(messageKeyOf))
      if (!events.has(key)) events.set(key, event);
    moment = run.peek(branch, moment);
  }
  return events;
}
