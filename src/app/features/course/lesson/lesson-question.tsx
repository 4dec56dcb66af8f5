import { Check, X } from 'lucide-react';
import { useId } from 'react';
import type { LessonAnswer } from '../../../../teaching/scenarios/lesson-steps.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import { questionsWithSavedAnswers, savedAnswerIndex } from '../progress/progress-storage.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { LessonProse } from './lesson-prose.js';
import { answerLessonQuestion } from './lesson-runner.js';
import type { StepProps } from './use-active-step.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { WrittenAnswerField } from './written-answer.js';

/** Answers with at most this many characters, such as the names of servers, stand side by side. */
const SHORT_ANSWER_LENGTH = 4;

/**
 * Shows a step's question. After the learner answers, feedback replaces the other options. The correct answer appears once playback has
 * shown the outcome.
 */
export function LessonQuestion({
  current,
  runDescription,
  hidesFeedback,
}: StepProps & { readonly hidesFeedback: boolean }) {
  const { step, progress, lesson, isOutcomeShown, hasPlayedOn } = current;
  const words = useLessonWords();
  const localize = useLocalizer();
  const questionId = useId();
  const presenting = useAppState((state) => state.presenting);
  const given = progress.said[progress.step];
  if (lesson.test && given !== undefined) return <h2 className="question">{words.testOver}</h2>;
  const chosen = step.answers?.find((_, i) => i === given);
  const revealed = step.answers?.filter(({ right }) => right && isOutcomeShown) ?? [];
  const judged = hidesFeedback ? [] : [...new Set([chosen ?? [], revealed].flat())];
  // The built-in lessons word their questions so that they stay true while the run plays on.
  const isPictureLater =
    hasPlayedOn && given !== undefined && builtInLessonOf(runDescription) === null;
  return (
    <>
      {step.ask !== undefined && (
        <h2 className="question" id={questionId}>
          <LessonProse text={localize(step.ask)} />
        </h2>
      )}
      {step.answers !== undefined && chosen === undefined && judged.length === 0 && (
        <AnswerButtons
          answers={step.answers}
          isOpen={given === undefined}
          labelledBy={questionId}
          testStep={lesson.test ? progress.step : null}
        />
      )}
      {chosen !== undefined && (
        <p
          className={
            judged.length > 0 && !chosen.right ? 'chosen-answer is-wrong' : 'chosen-answer'
          }
        >
          <LessonProse text={localize(chosen.say)} />
          <SpokenFullStop after={localize(chosen.say)} />
        </p>
      )}
      {step.answers !== undefined && given === null && !isOutcomeShown && !presenting && (
        <small className="in-words">{words.skipped}</small>
      )}
      {!presenting && <FirstAnswerNote current={current} runDescription={runDescription} />}
      {judged.length > 0 && <AnswerFeedback judged={judged} chosen={chosen} />}
      {step.answers !== undefined && isPictureLater && !hidesFeedback && (
        <small>{words.pictureLater}</small>
      )}
      {step.points !== undefined && (
        <WrittenAnswerField current={current} runDescription={runDescription} />
      )}
    </>
  );
}

/** Says which answer is graded, if the learner has returned to a scored question of a lesson. */
function FirstAnswerNote({
  current: { lesson, step, progress },
  runDescription,
}: StepProps): Markup {
  const words = useLessonWords();
  const localize = useLocalizer();
  if (lesson.test || step.answers === undefined || !isScored(step)) return null;
  const first = savedAnswerIndex(runDescription, progress.step);
  if (first === undefined || first === progress.said[progress.step]) return null;
  const answer = first === null ? undefined : step.answers[first];
  return (
    <small className="first-answer">
      {answer === undefined ? words.skippedFirst : words.firstAnswer(localize(answer.say))}
    </small>
  );
}

/**
 * The possible answers, each with its number as a shortcut. After a skipped question, they stay until the outcome
 * is shown. In a test, the previous choice is marked. The answers are plain text, because only names that occur in
 * the run can be styled, which would give the right answer away.
 */
function AnswerButtons({
  answers,
  isOpen,
  labelledBy,
  testStep,
}: {
  readonly answers: readonly LessonAnswer[];
  readonly isOpen: boolean;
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
  const areShort = answers.every(({ say }) => localize(say).length <= SHORT_ANSWER_LENGTH);
  const idAt = (index: number | null) => (index === null ? null : (answers[index]?.id ?? index));
  const buttonProps = (index: number | null) => ({
    'aria-pressed': testStep === null ? undefined : idAt(index) === savedAnswer,
    disabled: !isOpen,
    onClick: ignoreDoubleClick(() => answerLessonQuestion(raftarium, index)),
  });
  return (
    <>
      {/* The list is unordered so that its numbers are not announced. Screen readers use the digit keys themselves. */}
      <ul
        className={isOpen ? 'answer-list answers' : 'answer-list'}
        aria-labelledby={labelledBy}
        data-short={areShort || undefined}
        tabIndex={isOpen ? -1 : undefined}
        data-open-question={isOpen || undefined}
      >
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
      {isOpen && <p className="in-words">{words.pressTab}</p>}
    </>
  );
}

/** The feedback for the chosen answer, and then the correct answer with its reason. */
function AnswerFeedback({
  judged,
  chosen,
}: {
  readonly judged: readonly LessonAnswer[];
  readonly chosen: LessonAnswer | undefined;
}): Markup {
  const words = useLessonWords();
  const localize = useLocalizer();
  return (
    <ul className="answer-feedback">
      {judged.map((option) => {
        const Icon = option.right ? Check : X;
        const verdict = option.right ? 'right' : 'wrong';
        const say = localize(option.say);
        return (
          <li key={say} className={`with-icon ${verdict}`}>
            <Icon size="1.1em" strokeWidth={3} aria-hidden="true" />
            <p>
              <b>
                {option === chosen ? (
                  words.verdicts[verdict]
                ) : (
                  <LessonProse
                    text={words.correction + say + (lacksFullStop(say) ? words.fullStop : '')}
                  />
                )}
              </b>{' '}
              <LessonProse text={localize(option.reply)} />
            </p>
          </li>
        );
      })}
    </ul>
  );
}

const lacksFullStop = (text: string): boolean => /[\p{L}\p{N}]$/u.test(text);

/** Ends an answer with the language's full stop when it is read aloud, unless the answer has its own punctuation. */
function SpokenFullStop({ after }: { readonly after: string }): Markup | null {
  const { fullStop } = useLessonWords();
  return lacksFullStop(after) ? <span className="in-words">{fullStop}</span> : null;
}
