import { groups, least, sum } from 'd3';
import { messageClassNames } from './draw-message-shapes.js';
import { laneLength } from './message-lanes.js';
import type { StageMessage } from './messages-in-flight.js';

/** The part of a lane that glyphs may fill. Arrowheads and crossing messages need the rest. */
const MAX_FILL = 0.4;

/**
 * On a crowded lane, the first to arrive of the messages that look alike stands for all of them. The exchange that is
 * `selected` stays by itself, because the user's actions apply to it alone.
 */
export function mergeAlikeMessages(
  messages: readonly StageMessage[],
  selected: number | null,
): readonly StageMessage[] {
  const counts = new Map<StageMessage, number>();
  for (const [lane, onLane] of groups(messages, (message) => message.lane)) {
    const filled = sum(onLane, ({ size }) => 2 * size.halfWidth);
    if (onLane.length === 1 || filled <= MAX_FILL * laneLength(lane)) continue;
    const others = onLane.filter(({ exchange }) => exchange.id !== selected);
    for (const [, alike] of groups(others, lookOf)) {
      const first = least(alike, ({ arrivesAt }) => arrivesAt);
      for (const message of alike) counts.set(message, message === first ? alike.length : 0);
    }
  }
  return messages.flatMap((message) => {
    const count = counts.get(message) ?? 1;
    return count === 0 ? [] : { ...message, count };
  });
}

/** A held message already stands for an uncounted queue, so it is not like one in flight. */
function lookOf({ exchange, glyph, part }: StageMessage): string {
  return JSON.stringify([messageClassNames(exchange), exchange.path, exchange.held, glyph, part]);
}
