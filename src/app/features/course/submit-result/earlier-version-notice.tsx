import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import {
  findEarlierAttempts,
  listEarlierTexts,
  loadLessonProgress,
  type EarlierAttempt,
} from '../progress/load-progress.js';
import { questionsOf } from '../progress/lesson-id.js';
import { stepsWithCarriedAnswers } from '../progress/progress-storage.js';
import { buildEarlierResult } from './build-result.js';
import { SubmitResultForm } from './submit-result.js';

/** Lists the attempts at earlier versions that a step mentions: the first step, and the one at which the attempt continues. */
function attemptsShownAt(runDescription: RunDescription, step: number): readonly EarlierAttempt[] {
  const { answers } = loadLessonProgress(runDescription);
  return findEarlierAttempts(runDescription).filter((attempt) => {
    const { progress } = attempt;
    // If the questions are the same, the lesson's own result is that of the attempt, unless the learner answered again.
    if (attempt.asksSameQuestions)
      return (
        step === 0 &&
        attempt.isFinished &&
        questionsOf(runDescription).some(({ id }) => answers[id] !== progress.answers[id])
      );
    if (progress.step === 0 && Object.keys(progress.answers).length === 0) return false;
    return step === 0 || step === attempt.continuesAt;
  });
}

/**
 * Tells a learner that the lesson has changed since their attempt, and offers that attempt's result if they finished
 * it. Their written answers that the lesson no longer shows appear with it, in the first and the last step, and beside a text field.
 */
export function EarlierVersionNotice({
  runDescription,
  step,
}: {
  readonly runDescription: RunDescription;
  readonly step: number;
}): Markup {
  const words = useLessonWords().earlierVersion;
  const localize = useLocalizer();
  const { lesson } = runDescription;
  const { sawResult = false } = loadLessonProgress(runDescription);
  const attempts = attemptsShownAt(runDescription, step);
  const isAmongKeptAnswers = stepsWithCarriedAnswers(runDescription).some((one) => one >= step);
  const hasChanged =
    !sawResult && (isAmongKeptAnswers || attempts.some((one) => !one.asksSameQuestions));
  const results = attempts.filter(({ isFinished }) => isFinished).map(buildEarlierResult);
  const steps = lesson === undefined ? [] : stepsOfLesson(lesson);
  const showsTexts =
    attempts.length > 0 ||
    [0, steps.length - 1].includes(step) ||
    steps[step]?.points !== undefined;
  const texts = showsTexts ? listEarlierTexts(runDescription) : [];
  if (!hasChanged && results.length === 0 && texts.length === 0) return null;
  return (
    <div className="earlier-version stack">
      {hasChanged && <p>{lesson?.test ? words.testChanged : words.lessonChanged}</p>}
      {texts.length > 0 && (
        <details className="earlier-texts">
          <summary>{words.texts}</summary>
          {texts.map(({ question, text }) => (
            <figure key={text}>
              {question !== null && <figcaption>{localize(question)}</figcaption>}
              <blockquote translate="no">{text}</blockquote>
            </figure>
          ))}
        </details>
      )}
      {results.map((result) => {
        const version = result.version ?? '1';
        return (
          <SubmitResultForm
            key={version}
            result={result}
            lesson={runDescription}
            title={words.result(version)}
          />
        );
      })}
    </div>
  );
}
