import { isServerRunning } from '../../../../core/server/raft-server.js';
import type { Exchange } from '../../../../core/simulation/exchange.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import { messageLabelPhrase } from '../../../../i18n/describe/message-labels.js';
import { isSameMessage, type StageMessage } from './messages-in-flight.js';

/** The ranks of messages, from the most notable. */
const [REFUSAL, CONTENT, NEWS, ROUTINE, UNHEARD] = [0, 1, 2, 3, 4];

/** How many messages are tried for the label. Placement is too slow to try them all in heavy traffic. */
export const MAX_CANDIDATES = 4;

/**
 * Lists the messages that compete for one label, best first: those of the subject, or else the most notable. Later
 * candidates are used if there is no room beside the first.
 */
export function rankMessagesToLabel(
  messages: readonly StageMessage[],
  world: World,
  ofSubject: readonly Exchange[],
): readonly StageMessage[] {
  const candidateOf = (message: StageMessage) => ({ message, rank: rankOf(message, world) });
  const named = ofSubject.flatMap((one) =>
    messages.filter(({ exchange }) => isSameMessage(exchange, one)),
  );
  const candidates =
    named.length > 0
      ? named.map(candidateOf)
      : messages
          .map(candidateOf)
          .filter(({ rank }) => rank < ROUTINE)
          .toSorted((a, b) => a.rank - b.rank || b.message.sentAt - a.message.sentAt);
  return candidates
    .filter(({ rank }) => rank === candidates[0]?.rank)
    .slice(0, MAX_CANDIDATES)
    .map(({ message }) => message);
}

function rankOf({ exchange, glyph, to }: StageMessage, world: World): number {
  const receiver = findServer(world, to.id);
  if (exchange.lost !== null || receiver === undefined || !isServerRunning(receiver))
    return UNHEARD;
  if (glyph.kind === 'cross') return REFUSAL;
  if (glyph.kind !== 'dot') return CONTENT;
  const { text } = messageLabelPhrase(exchange, world);
  return text === 'heartbeat' || text === 'received' ? ROUTINE : NEWS;
}
