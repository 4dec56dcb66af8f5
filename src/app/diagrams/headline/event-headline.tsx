import { timerResultPhrases } from '../../../i18n/describe/timer-results.js';
import type { World } from '../../../core/simulation/world.js';
import type { Words } from '../../../i18n/en/words.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import { justCrashedSender } from '../../../teaching/explain/crashed-sender.js';
import { findSnapshotBypass } from '../../../teaching/explain/snapshot-bypass.js';
import { senderOfDroppableMessages, timerResetToWarnOf } from '../../store/playback/drop-offer.js';
import { useWords, useAppState, useIsRecorded } from '../../ui/app-context.js';
import { describeVerdict } from './describe-verdict.js';
import { useHeadlineContent } from './use-headline-content.js';
import { HeadlineText } from './headline-text.js';
import { WhyButton } from './why-button.js';

/** Describes the entries that are still in flight after the last event's crash or snapshot. Returns null if there are none. */
function describeLeftoverEntries(world: World, { headline }: Words): string | null {
  const sender = justCrashedSender(world);
  if (sender !== null) return headline.stillInFlight(sender);
  const bypass = findSnapshotBypass(world);
  return bypass && headline.bypassesSnapshot(bypass.receivers);
}

export function CurrentEventHeadline() {
  const words = useWords();
  const pausedWhileHidden = useAppState((state) => state.pausedWhileHidden);
  const { title, why, section } = useHeadlineContent();
  const verdict = useAppState((state) => describeVerdict(state, words));
  const isRecorded = useIsRecorded();
  // Right after a crash or a snapshot, a note that the server's messages are still in flight replaces the usual reason.
  // By hand has no button to drop them, but its headline is the same.
  const note = useAppState((state) =>
    senderOfDroppableMessages({ ...state, tool: null }, isRecorded) === null
      ? null
      : describeLeftoverEntries(state.moment.world, words),
  );
  const [warning] = timerResultPhrases(
    useAppState((state) => timerResetToWarnOf(state, isRecorded)),
  );
  const usualReason = note ?? why;
  const reason = warning === undefined ? usualReason : formatPhrase(words.facts, warning);
  return (
    <HeadlineText
      title={title}
      why={pausedWhileHidden ? words.playback.hidden : reason}
      isAnnounced={warning !== undefined}
      cite={section && words.sections(section)}
    >
      {verdict !== '' && <span className="without-logs">{`${verdict} `}</span>}
      <WhyButton />
    </HeadlineText>
  );
}
