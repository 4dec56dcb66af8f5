import { groups, least, sum } from 'd3';
import { messageClassNames } from './draw-message-shapes.js';
import { laneLength } from './message-lanes.js';
import { isHighlightedRole, type StageMessage } from './messages-in-flight.js';

/** The part of a lane that glyphs may fill. Arrowheads and crossing messages need the rest. */
const MAX_FILL = 0.4;

/**
 * On a crowded lane, draws messages that look alike as a single message: the first to arrive. A highlighted message
 * is never merged. Neither is the `selected` exchange, because the user's actions apply only to that
 * exchange.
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
      ({ exchange, part }) => exchange.id !== selected && !isHighlightedRole(part),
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

/**
 * Returns a key that is equal for messages that may be merged. It includes `held`, because a held message already
 * represents a whole queue.
 */
function lookOf({ exchange, glyph }: StageMessage): string {
  return JSON.stringify([messageClassNames(exchange), exchange.path, exchange.held, glyph]);
}
