import { isServerRunning } from '../../../../core/server/raft-server.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import {
  messageLabelPhrase,
  type MessageLabelPhrase,
} from '../../../../i18n/describe/message-labels.js';
import type { MessageId } from '../../../../teaching/annotations/annotation-types.js';
import type { StageMessage } from './messages-in-flight.js';

export interface LabelCandidate {
  readonly message: StageMessage;
  readonly phrase: MessageLabelPhrase;
}

/** Which messages may be labelled. `news` means highlighted messages and those that carry new information. */
export type MessageLabelScope = 'none' | 'news' | 'all';

/** The ranks of messages, from the most notable. */
const [REFUSAL, CONTENT, NEWS, ROUTINE, UNHEARD] = [0, 1, 2, 3, 4];

/** How many messages are tried for the label. Placement is too slow to try them all in heavy traffic. */
const MAX_CANDIDATES = 4;

/**
 * The stage labels one moving message at a time. This lists the candidates, best first: the highlighted messages, or
 * else the most notable. Later candidates are used if there is no room beside the first.
 */
export function rankMessagesToLabel(
  messages: readonly StageMessage[],
  world: World,
  ofHighlight: readonly MessageId[],
  reach: MessageLabelScope,
): readonly LabelCandidate[] {
  if (reach === 'none') return [];
  const candidateOf = (message: StageMessage) => {
    const phrase = messageLabelPhrase(message.exchange, world);
    return { message, phrase, rank: rankOf({ message, phrase }, world) };
  };
  const named = ofHighlight.flatMap(({ exchange: id, leg }) =>
    messages.filter(({ exchange }) => exchange.id === id && exchange.phase === leg),
  );
  const candidates =
    named.length > 0
      ? named
          .map(candidateOf)
          .toSorted((a, b) => Number(a.rank === UNHEARD) - Number(b.rank === UNHEARD))
      : messages
          .map(candidateOf)
          .filter(({ rank }) => reach === 'all' || rank < ROUTINE)
          .toSorted((a, b) => a.rank - b.rank || b.message.sentAt - a.message.sentAt);
  return candidates.filter(({ rank }) => rank === candidates[0]?.rank).slice(0, MAX_CANDIDATES);
}

function rankOf(
  { message: { exchange, glyph, to }, phrase }: LabelCandidate,
  world: World,
): number {
  const receiver = findServer(world, to.id);
  if (exchange.lost !== null || receiver === undefined || !isServerRunning(receiver))
    return UNHEARD;
  if (glyph.kind === 'cross') return REFUSAL;
  if (glyph.kind !== 'dot') return CONTENT;
  return phrase.text === 'heartbeat' || phrase.text === 'received' ? ROUTINE : NEWS;
}
