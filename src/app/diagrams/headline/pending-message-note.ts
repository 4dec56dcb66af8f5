import type { World } from '../../../core/simulation/world.js';
import { reasonPhrase } from '../../../i18n/describe/reasons.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import { justCrashedSender } from '../../../teaching/explain/crashed-sender.js';
import { findSnapshotBypass } from '../../../teaching/explain/snapshot-bypass.js';
import { firstReason } from '../../../teaching/headline/choose-reason.js';
import { listTimerReasons } from '../../../teaching/headline/reasons/cause-reasons.js';
import { senderOfDroppableMessages, timerResetToWarnOf } from '../../store/playback/drop-offer.js';
import type { AppState } from '../../store/state/app-state.js';

/** Describes the entries that are still in flight after the last event's crash or snapshot. Returns null if there are none. */
function describeLeftoverEntries(world: World, { headline }: Words): string | null {
  const sender = justCrashedSender(world);
  if (sender !== null) return headline.stillInFlight(sender);
  const bypass = findSnapshotBypass(world);
  return bypass && headline.bypassesSnapshot(bypass.receivers);
}

/**
 * Returns a warning about messages in flight, which replaces the headline's usual reason, or null. It follows a crash, a
 * snapshot, or a timer that the user has set.
 */
export function pendingMessageNoteOf(
  state: AppState,
  words: Words,
  isRecorded: boolean,
): string | null {
  const warning = firstReason(
    listTimerReasons(timerResetToWarnOf(state, isRecorded)),
    state.moment,
  );
  if (warning !== null) return formatPhrase(words.facts, reasonPhrase(warning));
  // By hand has no button to drop the messages, but its headline is the same.
  return senderOfDroppableMessages({ ...state, tool: null }, isRecorded) === null
    ? null
    : describeLeftoverEntries(state.moment.world, words);
}
