import { isServerRunning } from '../../../../core/server/raft-server.js';
import { findServer, type World } from '../../../../core/simulation/world.js';
import {
  messageLabelPhrase,
  type MessageLabelPhrase,
} from '../../../../i18n/describe/message-labels.js';
import type { MessageId } from '../../../../teaching/marks/mark-types.js';
import type { StageMessage } from './messages-in-flight.js';

export interface LabelCandidate {
  readonly message: StageMessage;
  readonly phrase: MessageLabelPhrase;
}

/** The messages that may be labelled: none, those of the beat and those that carry news, or all. */
export type LabelReach = 'none' | 'news' | 'all';

/** The ranks of messages, from the most notable. */
const [REFUSAL, CONTENT, NEWS, ROUTINE, UNHEARD] = [0, 1, 2, 3, 4];

/** Finding a place for a label is too slow to try for every message in a storm. */
const MAX_CANDIDATES = 4;

/**
 * The messages that could get the label, the best first: those of the beat, or else the most notable ones. The later
 * ones are for when the first has no room.
 */
export function labelCandidates(
  messages: readonly StageMessage[],
  world: World,
  ofBeat: readonly MessageId[],
  reach: LabelReach,
): readonly LabelCandidate[] {
  if (reach === 'none') return [];
  const candidateOf = (message: StageMessage) => {
    const phrase = messageLabelPhrase(message.exchange, world);
    return { message, phrase, rank: rankOf({ message, phrase }, world) };
  };
  const named = ofBeat.flatMap(({ exchange: id, leg }) =>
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
