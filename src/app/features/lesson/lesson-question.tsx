import { Check, X } from 'lucide-react';
import { useId, useRef } from 'react';
import type { LessonAnswer, LocalizedText } from '../../../teaching/scenarios/lesson-steps.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { useOnSaveInOtherTab } from '../../ui/use-other-tab-save.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import {
  questionsWithSavedAnswers,
  customLessonOf,
  progressKeyOf,
  loadLessonProgress,
  saveFreeTextAnswer,
} from './progress-storage.js';
import { answerLessonQuestion, type ActiveLessonStep } from './lesson-runner.js';
import { useLessonWords, useLocalizer } from './words.js';
import { lessonProgressOf } from '../../store/state/app-state.js';
import { withNonBreakingPhrases } from '../../ui/non-breaking-phrases.js';
import { checkboxDraftKey } from '../../store/state/drafts.js';
import { usePersistedDraft } from '../../ui/use-draft.js';

/**
 * Shows a step's question. After the learner answers, it adds feedback. The correct answer appears once playback has
 * shown the outcome.
 */
export function LessonQuestion({
  current: { step, progress, phase, lesson, isOutcomeShown, hasPlayedOn },
  runDescription,
  hidesFeedback,
}: {
  readonly hidesFeedback: boolean;
  readonly current: ActiveLessonStep;
  readonly runDescription: RunDescription;
}) {
  const words = useLessonWords();
  const localize = useLocalizer();
  const questionId = useId();
  const given = progress.said[progress.step];
  if (lesson.test && given !== undefined) return null;
  // Once the headline shows the step's result instead of the question, repeat the question here, because the feedback
  // refers to it.
  const isResultShown = phase === 'complete' && step.seen !== undefined;
  // The built-in lessons word their questions so that they stay true while the run plays on.
  const isPictureLater =
    hasPlayedOn && given !== undefined && customLessonOf(runDescription) !== undefined;
  return (
    <>
      {step.ask !== undefined && (
        <p className={isResultShown ? 'note' : 'ask step-text'} id={questionId}>
          {withNonBreakingPhrases(localize(step.ask))}
        </p>
      )}
      {step.answers !== undefined &&
        (given === undefined ? (
          <AnswerButtons
            answers={step.answers}
            labelledBy={questionId}
            testStep={lesson.test ? progress.step : null}
          />
        ) : (
          !hidesFeedback && (
            <AnswerFeedback answers={step.answers} given={given} isRevealed={isOutcomeShown} />
          )
        ))}
      {step.answers !== undefined && isPictureLater && !hidesFeedback && (
        <small>{words.pictureLater}</small>
      )}
      {step.points !== undefined && (
        <FreeTextAnswer points={step.points} isUnanswered={given === undefined} />
      )}
    </>
  );
}

/** The possible answers, each with its number as a shortcut. In a test, the previous choice is marked. */
function AnswerButtons({
  answers,
  labelledBy,
  testStep,
}: {
  readonly answers: readonly LessonAnswer[];
  readonly labelledBy: string;
  /** The number of the question in a test; null in a lesson. */
  readonly testStep: number | null;
}) {
  const words = useLessonWords();
  const localize = useLocalizer();
  const { raftarium } = useApp();
  const savedAnswer = useAppState(({ runDescription }) =>
    runDescription === null || testStep === null
      ? undefined
      : questionsWithSavedAnswers(runDescription).find(({ step }) => step === testStep)?.answerId,
  );
  const idAt = (index: number | null) => (index === null ? null : (answers[index]?.id ?? index));
  const buttonProps = (index: number | null) => ({
    'aria-pressed': testStep === null ? undefined : idAt(index) === savedAnswer,
    onClick: ignoreDoubleClick(() => answerLessonQuestion(raftarium, index)),
  });
  return (
    <>
      {/* The list is unordered so that its numbers are not announced. Screen readers use the digit keys themselves. */}
      <ul className="answers" aria-labelledby={labelledBy} tabIndex={-1} data-open-question>
        {answers.map((option, i) => (
          <li key={localize(option.say)}>
            <button className="text-button" type="button" {...buttonProps(i)}>
              <i aria-hidden="true">{i + 1}</i>{' '}
              <span>{withNonBreakingPhrases(localize(option.say))}</span>
            </button>
            <SpokenFullStop after={localize(option.say)} />
          </li>
        ))}
        {testStep !== null && (
          <li>
            <button className="text-button" type="button" {...buttonProps(null)}>
              <i aria-hidden="true">?</i> <span>{words.unknown}</span>
            </button>
            <SpokenFullStop after={words.unknown} />
          </li>
        )}
      </ul>
      <p className="in-words">{words.pressTab}</p>
    </>
  );
}

/**
 * Shows the chosen answer with its feedback. The correct answer is added once playback has shown the outcome
 * (`isRevealed`). If nothing was chosen, as in a lecture, all options stay visible until that point.
 */
function AnswerFeedback({
  answers,
  given,
  isRevealed,
}: {
  readonly answers: readonly LessonAnswer[];
  readonly given: number | null;
  readonly isRevealed: boolean;
}) {
  const words = useLessonWords();
  const localize = useLocalizer();
  const presenting = useAppState((state) => state.presenting);
  if (given === null && !isRevealed) {
    return (
      <>
        {!presenting && <small className="in-words">{words.skipped}</small>}
        <ul className="answer-feedback">
          {answers.map((option, i) => (
            <li key={localize(option.say)}>
              <i>{i + 1}</i> <span>{withNonBreakingPhrases(localize(option.say))}</span>
            </li>
          ))}
        </ul>
      </>
    );
  }
  const chosen = answers.filter((_, i) => i === given);
  const shown = new Set([...chosen, ...answers.filter(({ right }) => right && isRevealed)]);
  return (
    <ul className="answer-feedback">
      {[...shown].map((option) => {
        const Icon = option.right ? Check : X;
        const rightLabel = chosen.includes(option) ? words.isRight : words.theRight;
        const label = option.right ? rightLabel : words.yours;
        return (
          <li
            key={localize(option.say)}
            className={`with-icon ${option.right ? 'right' : 'wrong'}`}
          >
            <Icon size={17} strokeWidth={3} aria-hidden="true" />
            <div>
              <span className="in-words">{words.beforeAnswer(label)}</span>
              <b>
                {/* Label the correction, because on a phone the wrong answer above it may have scrolled out of view. */}
                {given !== null && !chosen.includes(option) && (
                  <span className="correction" aria-hidden="true">
                    {words.correction}
                  </span>
                )}
                {withNonBreakingPhrases(localize(option.say))}
              </b>
              <SpokenFullStop after={localize(option.say)} />
              {option.reply !== '' && <p>{withNonBreakingPhrases(localize(option.reply))}</p>}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

/** Ends an answer with the language's full stop when it is read aloud, unless the answer has its own punctuation. */
function SpokenFullStop({ after }: { readonly after: string }): Markup | null {
  const { fullStop } = useLessonWords();
  return /[\p{L}\p{N}]$/u.test(after) ? <span className="in-words">{fullStop}</span> : null;
}

function PointCheckbox({ name }: { readonly name: string }): Markup {
  const [isTicked = false, setTicked] = usePersistedDraft(checkboxDraftKey(`point.${name}`));
  return <input type="checkbox" checked={isTicked} onChange={() => setTicked(!isTicked)} />;
}

/** A free-text answer. Afterwards, the learner compares it with the expected points. */
function FreeTextAnswer({
  points,
  isUnanswered,
}: {
  readonly points: readonly LocalizedText[];
  readonly isUnanswered: boolean;
}) {
  const words = useLessonWords();
  const localize = useLocalizer();
  const { raftarium } = useApp();
  const runDescription = useAppState((state) => state.runDescription);
  const step = useAppState(({ tool }) => lessonProgressOf(tool)?.step ?? 0);
  const attempt =
    runDescription &&
    `${progressKeyOf(runDescription)}.${loadLessonProgress(runDescription).restarts ?? 0}`;
  const savedText = (): string =>
    (runDescription && loadLessonProgress(runDescription).wrote?.[step]) ?? '';
  const field = useRef<HTMLTextAreaElement>(null);
  useOnSaveInOtherTab(() => {
    if (field.current !== null) field.current.value = savedText();
  });
  return (
    <>
      <small className="in-words" tabIndex={-1} data-open-question={isUnanswered || undefined}>
        {words.field}
      </small>
      <textarea
        rows={3}
        aria-label={words.inWords}
        placeholder={words.inWords}
        ref={field}
        defaultValue={savedText()}
        onChange={({ target }) => {
          if (runDescription !== null) saveFreeTextAnswer(runDescription, step, target.value);
        }}
      />
      {isUnanswered ? (
        <button type="button" onClick={() => answerLessonQuestion(raftarium, 0)}>
          {words.compare}
        </button>
      ) : (
        <>
          <p className="ask">{words.didYouMention}</p>
          <ul className="points">
            {points.map((point, i) => (
              <li key={localize(point)}>
                <label className="with-icon">
                  <PointCheckbox name={`${attempt}.${step}.${i}`} />{' '}
                  <span>{withNonBreakingPhrases(localize(point))}</span>
                </label>
              </li>
            ))}
          </ul>
        </>
      )}
    </>
  );
}
