import { useWords, useAppState } from '../../ui/app-context.js';
import { describeVerdict } from './describe-verdict.js';
import { useHeadlineContent } from './use-headline-content.js';
import { HeadlineText } from './headline-text.js';
import { WhyButton } from './why-button.js';

export function CurrentEventHeadline() {
  const words = useWords();
  const pausedWhileHidden = useAppState((state) => state.pausedWhileHidden);
  const { title, why, section } = useHeadlineContent();
  const verdict = useAppState((state) => describeVerdict(state, words));
  const showsValues = useAppState((state) => state.logView === 'values');
  return (
    <HeadlineText
      title={title}
      why={pausedWhileHidden ? words.playback.hidden : why}
      cite={section && words.sections(section)}
    >
      {verdict !== '' && (
        <span className={showsValues ? undefined : 'without-logs'}>{`${verdict} `}</span>
      )}
      <WhyButton />
    </HeadlineText>
  );
}
