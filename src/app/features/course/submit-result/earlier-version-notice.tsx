import type { LessonResult } from '../../../../formats/lesson-result.js';
import { versionLabelOf } from '../../../../teaching/scenarios/earlier-versions.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import {
  asksSameQuestions,
  isAttemptFinished,
  keptAnswersOf,
  stepToContinueAt,
  type EarlierAttempt,
} from '../progress/earlier-attempt.js';
import {
  findEarlierAttempts,
  loadLessonProgress,
  openedVersionOf,
} from '../progress/progress-storage.js';
import { SubmitResultForm, effortOf } from './submit-result.js';

/** Builds the result that the earlier version itself would have offered. */
function buildEarlierResult({
  lesson: { name, version, correctAnswers },
  progress,
}: EarlierAttempt): Omit<LessonResult, 'studentName' | 'word'> {
  return {
    about: name,
    firstAnswers: correctAnswers.map((_, id) => progress.answers[id] ?? null),
    correctAnswers,
    run: null,
    ...effortOf(progress),
    ...(version !== undefined && { version }),
  };
}

/**
 * Tells a learner that the lesson has changed since their attempt, and offers that attempt's result if they finished
 * it. It appears in the first step, and in the step at which the attempt continues.
 */
export function EarlierVersionNotice({
  runDescription,
  step,
}: {
  readonly runDescription: RunDescription;
  readonly step: number;
}): Markup {
  const words = useLessonWords().earlierVersion;
  if (builtInLessonOf(runDescription) === null) return null;
  const opened = openedVersionOf(runDescription);
  const { answers, sawResult = false } = loadLessonProgress(runDescription);
  function isShown(attempt: EarlierAttempt): boolean {
    const { progress } = attempt;
    // If the questions are the same, the lesson's own result is that of the attempt, unless the learner answered again.
    if (asksSameQuestions(attempt, opened))
      return (
        step === 0 &&
        isAttemptFinished(attempt) &&
        opened.questions.some(({ id }) => answers[id] !== progress.answers[id])
      );
    if (progress.step === 0 && Object.keys(progress.answers).length === 0) return false;
    return step === 0 || step === stepToContinueAt(keptAnswersOf(attempt, opened), opened);
  }
  const attempts = findEarlierAttempts(runDescription).filter(isShown);
  const hasChanged = !sawResult && attempts.some((one) => !asksSameQuestions(one, opened));
  const results = attempts.filter(isAttemptFinished).map(buildEarlierResult);
  if (!hasChanged && results.length === 0) return null;
  return (
    <div className="earlier-version stack">
      {hasChanged && <p>{runDescription.lesson?.test ? words.testChanged : words.lessonChanged}</p>}
      {results.map((result) => {
        const version = versionLabelOf(result.about, result.version) ?? '';
        return <SubmitResultForm key={version} result={result} title={words.result(version)} />;
      })}
    </div>
  );
}
