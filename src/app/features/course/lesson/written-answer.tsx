import { useId } from 'react';
import { MAX_WRITTEN_ANSWER_LENGTH } from '../../../../teaching/scenarios/lesson-steps.js';
import { checkboxDraftKey } from '../../../store/state/drafts.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { usePersistedDraft } from '../../../ui/use-draft.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { loadLessonProgress, progressKeyOf } from '../progress/load-progress.js';
import { saveFreeTextAnswer } from '../progress/progress-storage.js';
import { LessonProse } from './lesson-prose.js';
import type { StepProps } from './use-active-step.js';

/**
 * The field for a written answer, which always shows the saved text. Afterwards, the learner compares that text with the
 * expected points.
 */
export function WrittenAnswerField({
  current: { step, progress },
  runDescription,
}: StepProps): Markup {
  const words = useLessonWords();
  const localize = useLocalizer();
  const lengthId = useId();
  const { wrote, began } = loadLessonProgress(runDescription);
  const text = wrote?.[progress.step] ?? '';
  const isUnanswered = progress.said[progress.step] === undefined;
  const place = `${progressKeyOf(runDescription)}.${began}.${progress.step}`;
  return (
    <>
      <small className="in-words" tabIndex={-1} data-open-question={isUnanswered || undefined}>
        {words.field}
      </small>
      <div className="written-answer">
        <textarea
          rows={3}
          aria-label={words.inWords}
          aria-describedby={lengthId}
          placeholder={words.inWords}
          maxLength={MAX_WRITTEN_ANSWER_LENGTH}
          value={text}
          onChange={({ target }) => saveFreeTextAnswer(runDescription, progress.step, target.value)}
        />
        <small
          id={lengthId}
          className={text.length < MAX_WRITTEN_ANSWER_LENGTH ? 'muted' : 'error-text'}
          aria-hidden="true"
        >
          {words.length(text.length, MAX_WRITTEN_ANSWER_LENGTH)}
        </small>
      </div>
      {!isUnanswered && (
        <div className="key-points stack">
          <p>
            <b>{words.didYouMention}</b>
          </p>
          <ul className="points">
            {step.points?.map((point, i) => (
              <li key={localize(point)}>
                <label className="with-icon">
                  <PointCheckbox name={`${place}.${i}`} />{' '}
                  <span>
                    <LessonProse text={localize(point)} />
                  </span>
                </label>
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

function PointCheckbox({ name }: { readonly name: string }): Markup {
  const [isTicked = false, setTicked] = usePersistedDraft(checkboxDraftKey(`point.${name}`));
  return <input type="checkbox" checked={isTicked} onChange={() => setTicked(!isTicked)} />;
}
