import { findServer, linkName } from '../../../core/simulation/world.js';
import { predictionStateOf, type AppState } from '../../store/state/app-state.js';
import type { ScreenReaderWords } from '../headline/screen-reader-announcements.js';
import { describeMessage } from './messages/message-text.js';
import { describeServer, discContentOf } from './server-description.js';

/** Describes what the user has just selected, or returns null if nothing new is selected. */
export function describeSelectionChange(
  now: AppState,
  before: AppState,
  words: ScreenReaderWords,
): string | null {
  const { selection, tool } = now;
  const { world } = now.moment;
  if (selection === before.selection) return null;
  switch (selection?.kind) {
    case 'node': {
      const server = findServer(world, selection.id);
      return server === undefined
        ? null
        : describeServer(server, discContentOf(server, now), words);
    }
    case 'link': {
      const { from, to } = selection;
      const isCut = [linkName(from, to), linkName(to, from)].some((name) =>
        world.cuts.includes(name),
      );
      return words.aloud.link(from, to, isCut);
    }
    case 'message': {
      const { exchange } = selection;
      const previous = before.selection;
      const isSame = previous?.kind === 'message' && previous.exchange.id === exchange.id;
      // Do not announce the message in Predict mode, because the question to the user already names the message.
      return isSame || predictionStateOf(tool) !== undefined
        ? null
        : describeMessage(exchange, now, words);
    }
    default:
      return null;
  }
}
