import { timerResultPhrases } from '../../../i18n/describe/timer-results.js';
import { formatPhrase } from '../../../i18n/phrases.js';
import { justCrashedSender } from '../../../teaching/explain/crashed-sender.js';
import { senderOfDroppableMessages, timerResetToWarnOf } from '../../store/playback/drop-offer.js';
import { useWords, useAppState, useIsRecorded } from '../../ui/app-context.js';
import { describeVerdict } from './describe-verdict.js';
import { useHeadlineContent } from './use-headline-content.js';
import { HeadlineText } from './headline-text.js';
import { WhyButton } from './why-button.js';

export function CurrentEventHeadline() {
  const words = useWords();
  const pausedWhileHidden = useAppState((state) => state.pausedWhileHidden);
  const { title, why, section } = useHeadlineContent();
  const verdict = useAppState((state) => describeVerdict(state, words));
  const isRecorded = useIsRecorded();
  // Right after a crash, a note that the server's messages are still in flight replaces the usual reason.
  // By hand has no button to drop them, but its headline is the same.
  const sender = useAppState((state) =>
    senderOfDroppableMessages({ ...state, tool: null }, isRecorded) === null
      ? null
      : justCrashedSender(state.moment.world),
  );
  const [warning] = timerResultPhrases(
    useAppState((state) => timerResetToWarnOf(state, isRecorded)),
  );
  const usualReason = sender === null ? why : words.headline.stillInFlight(sender);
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
