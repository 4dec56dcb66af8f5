import { Suspense, useEffect, useState, type ReactNode } from 'react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { scoreLessonResult } from '../../../../formats/lesson-result.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { ClientSessionTable } from './client-table.js';
import { goalOfferedBy } from './offered-goal.js';
import { InheritedAnswersPrompt } from './inherited-answers-prompt.js';
import { QuestionFacts } from './question-facts.js';
import { pictureOfStep, showsRun } from './step-picture.js';
import { QuestionLogsFigure } from './question-logs-figure.js';
import { buildLessonResult } from '../submit-result/build-result.js';
import { SubmitResultForm, UnsavedProgressWarning } from '../submit-result/submit-result.js';
import { EarlierVersionNotice } from '../submit-result/earlier-version-notice.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { loadLessonProgress } from '../progress/load-progress.js';
import { saveResultSeen } from '../progress/progress-storage.js';
import { continuesIntroduction } from '../progress/syllabus.js';
import { LessonProse } from './lesson-prose.js';
import { LessonQuestion } from './lesson-question.js';
import { FinishedNotice } from './finished-notice.js';
import { StartOver } from './start-over.js';
import { StudentNameLine } from './student-name.js';
import { useProgressUpdates } from '../progress/use-progress-updates.js';
import { useLessonFocus } from './use-lesson-focus.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { InlineQuorumQuiz } from '../../controls/members/lazy.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { lazyComponent } from '../../../ui/lazy-component.js';
import type { StepProps } from './use-active-step.js';
import { lessonGoalOf } from '../../../store/state/app-state.js';
import { isInClass } from '../../../store/modes/class-item.js';

const WrongAnswersReview = lazyComponent(
  async () => (await import('./wrong-answers-review.js')).WrongAnswersReview,
);

/** A step's text, question and outcome. */
export function LessonStepContent({
  current,
  runDescription,
  narration,
}: StepProps & { readonly narration: ReactNode }) {
  const { lesson, step, range, progress, phase } = current;
  const words = useLessonWords();
  const localize = useLocalizer();
  const text = useAnnouncedRef<HTMLDivElement>();
  const presenting = useAppState((state) => state.presenting);
  const inClass = useAppState(isInClass);
  useProgressUpdates();
  // Answers that may belong to another lesson get no feedback and cannot be handed in.
  const isInDoubt = !presenting && loadLessonProgress(runDescription).inherited === 'unconfirmed';
  useLessonFocus();
  const isDone = phase === 'complete' && progress.step === countLessonSteps(lesson) - 1;
  const isTestOver = isDone && lesson.test;
  // A result that the ending repeats is what the lesson is for.
  const isKeyPoint = lesson.ending?.points.map(localize).includes(localize(step.seen ?? ''));
  return (
    <>
      {progress.step === 0 && !isDone && <StudentNameLine runDescription={runDescription} />}
      {!presenting && !inClass && (
        <EarlierVersionNotice runDescription={runDescription} step={progress.step} />
      )}
      {!isInDoubt && <FinishedNotice current={current} runDescription={runDescription} />}
      <div className="step stack" ref={text}>
        {step.say !== undefined && !isTestOver && (
          <p className="premise">
            <LessonProse text={localize(step.say)} />
          </p>
        )}
        {step.figure !== undefined && !isTestOver && (
          // Outside a test, the figure is the step's picture, and this copy is for screen readers.
          <div className={lesson.test ? 'test-figure' : 'in-words'}>
            <QuestionLogsFigure rows={step.figure} />
          </div>
        )}
        {phase === 'awaiting-answer' && showsRun(pictureOfStep(current)) && <QuestionFacts />}
        <LessonQuestion
          current={current}
          hidesFeedback={isInDoubt}
          runDescription={runDescription}
        />
        {step.bet === true && (
          <section aria-label={words.exercise} tabIndex={-1} data-open-question>
            <Suspense>
              <InlineQuorumQuiz />
            </Suspense>
          </section>
        )}
        {step.do !== undefined && (phase === 'running' || phase === 'complete') && (
          <small className="in-words">{withNonBreakingPhrases(words.did(localize(step.do)))}</small>
        )}
        {phase === 'complete' && range.lacks !== null && <p className="seen">{words.lost}</p>}
        {phase === 'complete' && range.lacks === null && step.seen !== undefined && (
          <p className={isKeyPoint ? 'seen key-point' : 'seen'}>
            <LessonProse text={localize(step.seen)} />
          </p>
        )}
      </div>
      {narration}
      {step.points === undefined && <ClientSessionTable />}
      {progress.step === 0 && <UnsavedProgressWarning />}
      {isInDoubt && <InheritedAnswersPrompt runDescription={runDescription} />}
      {isDone && (
        <LessonSummary runDescription={runDescription} canSubmit={!isInDoubt && !inClass} />
      )}
      {isTestOver && !isInDoubt && (
        <Suspense>
          <WrongAnswersReview runDescription={runDescription} />
        </Suspense>
      )}
    </>
  );
}

/** The score, the form for submitting it, and a way to start over. */
export function LessonSummary({
  runDescription,
  canSubmit,
}: {
  readonly runDescription: RunDescription;
  readonly canSubmit: boolean;
}) {
  const words = useLessonWords();
  const { gap } = useWords().facts.grammar;
  const result = buildLessonResult(runDescription, useLocalizer());
  const { right, questions } = scoreLessonResult(result);
  const isSingleQuestion =
    runDescription.lesson?.test === false && countLessonSteps(runDescription.lesson) === 1;
  const hasAnswered = result.choices.some(({ chosen }) => chosen !== null);
  const isGoalAhead =
    useAppState(
      (state) => goalOfferedBy(state) !== undefined && lessonGoalOf(state.tool) === undefined,
    ) &&
    !continuesIntroduction(runDescription) &&
    runDescription.lesson?.ending === undefined;
  const [isReopened] = useState(() => loadLessonProgress(runDescription).sawResult === true);
  const score = useAnnouncedRef<HTMLParagraphElement>();
  useEffect(() => saveResultSeen(runDescription), [runDescription]);
  return (
    <div className="lesson-summary">
      {/* A lesson with a single question needs no score at first, because the feedback already gives the result. */}
      {(isReopened || (!isSingleQuestion && !isGoalAhead)) && (
        <p ref={score}>
          {words.finished}
          {gap}
          {questions > 0 &&
            hasAnswered &&
            words.score(right, questions, runDescription.lesson?.test === true)}
        </p>
      )}
      {canSubmit && (
        <SubmitResultForm result={result} lesson={runDescription} isFolded={isSingleQuestion} />
      )}
      <StartOver runDescription={runDescription} />
      <StudentNameLine runDescription={runDescription} />
    </div>
  );
}
