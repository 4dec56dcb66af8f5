import { timerResetToWarnOf } from '../../store/playback/drop-offer.js';
import { useWords, useAppState, useIsRecorded } from '../../ui/app-context.js';
import { describeVerdict } from './describe-verdict.js';
import { useHeadlineContent } from './use-headline-content.js';
import { citationOf } from './headline-content.js';
import { headlineSourceOf, showsWholeExplanation } from './headline-source.js';
import { HeadlineText } from './headline-text.js';
import { PausedTag } from './paused-tag.js';
import { WhyButton } from './why-button.js';
import { pendingMessageNoteOf } from './pending-message-note.js';

export function CurrentEventHeadline() {
  const words = useWords();
  const pausedWhileHidden = useAppState((state) => state.pausedWhileHidden);
  const headline = useHeadlineContent();
  const { title, why } = headline;
  const verdict = useAppState((state) => describeVerdict(state, words));
  const isRecorded = useIsRecorded();
  const note = useAppState((state) => pendingMessageNoteOf(state, words, isRecorded));
  const isWarning = useAppState((state) => timerResetToWarnOf(state, isRecorded) !== null);
  const mayShorten = useAppState(
    (state) => headlineSourceOf(state).kind === 'edited-stop' && !showsWholeExplanation(state),
  );
  return (
    <HeadlineText
      title={title}
      why={pausedWhileHidden ? words.playback.hidden : (note ?? why)}
      mayShorten={mayShorten}
      isAnnounced={isWarning}
      cite={citationOf(headline, words)}
    >
      {verdict !== '' && <span className="without-logs">{`${verdict} `}</span>}
      {!pausedWhileHidden && <PausedTag title={title} />} <WhyButton />
    </HeadlineText>
  );
}
