import type { Story } from '../../../i18n/stories.js';
import { presentingWords } from '../../../i18n/catalogs/presenting.js';
import { isChallenge } from '../../../teaching/scenarios/names.js';
import { useSlice, useWordsOf } from '../../ui/app-context.js';
import { useScenarioWords, useSubjectTitle } from '../scenarios/words.js';
import { Said } from '../../diagrams/headline/headline-text.js';
import { useCaption } from '../../diagrams/headline/use-caption.js';
import './sign.css';

/**
 * In a lecture, shows a scenario's title before its first step, its summary after its last, and a note at the end of
 * the lecture.
 */
export function Sign() {
  const { end } = useWordsOf(presentingWords);
  const { stories } = useScenarioWords();
  const sign = useSlice((state) => state.lecture?.signAt(state));
  const subject = useSlice((state) => state.subject);
  const title = useSubjectTitle(subject);
  const now = useCaption().title;
  const name = subject?.name ?? null;
  const story: Story | null = name === null || isChallenge(name) ? null : stories[name];
  if (sign === 'end') return <Said title={end} isAloud />;
  if (sign !== 'point' || story === null) return <Said title={title} why={now} isAloud />;
  return (
    <Said title={title} isAloud>
      <span className="point">{story.watch}</span>
    </Said>
  );
}
