import { groups, least, sum } from 'd3';
import { messageClassNames } from './draw-message-shapes.js';
import { laneLength } from './message-lanes.js';
import type { StageMessage } from './messages-in-flight.js';

/** The part of a lane that glyphs may fill. Arrowheads and crossing messages need the rest. */
const MAX_FILL = 0.4;

/**
 * On a crowded lane, the first to arrive of the messages that look alike stands for all of them. The exchange that is
 * `selected` stays by itself, because the user's actions apply to it alone. So does the cause of a step.
 */
export function mergeAlikeMessages(
  messages: readonly StageMessage[],
  selected: number | null,
): readonly StageMessage[] {
  const represented = new Map<StageMessage, readonly StageMessage[]>();
  for (const [lane, onLane] of groups(messages, (message) => message.lane)) {
    const filled = sum(onLane, ({ size }) => 2 * size.halfWidth);
    if (onLane.length === 1 || filled <= MAX_FILL * laneLength(lane)) continue;
    const others = onLane.filter(
      ({ exchange, part }) => exchange.id !== selected && part !== 'cause',
    );
    for (const [, alike] of groups(others, lookOf)) {
      const first = least(alike, ({ arrivesAt }) => arrivesAt);
      for (const message of alike) represented.set(message, message === first ? alike : []);
    }
  }
  return messages.flatMap((message) => {
    const alike = represented.get(message) ?? [message];
    const part = alike.some((one) => one.part === 'effect') ? 'effect' : message.part;
    return alike.length === 0 ? [] : { ...message, part, count: alike.length };
  });
}

/** A held message already stands for an uncounted queue, so it is not like one in flight. */
function lookOf({ exchange, glyph }: StageMessage): string {
  return JSON.stringify([messageClassNames(exchange), exchange.path, exchange.held, glyph]);
}
