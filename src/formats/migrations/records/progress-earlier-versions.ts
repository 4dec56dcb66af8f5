/* Converts attempts at the replaced versions of a built-in lesson. */
import { versionsBefore, type EarlierVersion } from './earlier-versions.js';
import earlierWrittenQuestions from './earlier-written-questions.json';
import { lessonVersionKey } from '../../../teaching/scenarios/lesson-versions.js';
import type { LocalizedText } from '../../../teaching/scenarios/localized-text.js';
import {
  listSavedTexts,
  restartsOf,
  type SavedAnswers,
  type StoredProgress,
  type SavedText,
} from '../../lesson-progress.js';
import {
  readVersionProgress,
  stepAfterAnswers,
  type OpenedLesson,
  type ProgressRecords,
} from './progress-records.js';

/** What a learner did in an earlier version of a built-in lesson, and how that relates to the opened version. */
export interface EarlierAttempt {
  readonly lesson: EarlierVersion;
  readonly progress: StoredProgress;
  /** The written question in that version's last step, or null if it had none. */
  readonly writtenQuestion: LocalizedText | null;
  /** True if the attempt reached the last step or answered every question. */
  readonly isFinished: boolean;
  readonly asksSameQuestions: boolean;
  /** The answers to the questions that have kept their meaning. */
  readonly keptAnswers: SavedAnswers;
  /** The step of the opened version at which the learner continues with those answers. */
  readonly continuesAt: number;
}

const WRITTEN_QUESTIONS = new Map<string, LocalizedText>(Object.entries(earlierWrittenQuestions));

function listAllAttempts(
  records: ProgressRecords,
  opened: OpenedLesson,
): readonly EarlierAttempt[] {
  return versionsBefore(opened.id, opened.version).flatMap((lesson) => {
    const progress = readVersionProgress(records, opened, lesson.version);
    if (progress === undefined) return [];
    const { step, reached = 0, answers } = progress;
    const keptAnswers = Object.fromEntries(
      opened.questions
        .filter(({ id }) => id in answers && !lesson.reusedIds?.includes(id))
        .map(({ id }) => [id, answers[id] ?? null]),
    );
    return {
      lesson,
      progress,
      writtenQuestion: WRITTEN_QUESTIONS.get(lessonVersionKey(lesson.name, lesson.version)) ?? null,
      // `done` is no proof, because it may come from another version.
      isFinished:
        Math.max(step, reached) >= lesson.steps - 1 ||
        lesson.correctAnswers.every((correct, id) => correct === null || id in answers),
      asksSameQuestions: lesson.sameAs !== undefined && lesson.sameAs === opened.version,
      keptAnswers,
      continuesAt: stepAfterAnswers(keptAnswers, opened),
    };
  });
}

/** Lists the learner's attempts at earlier versions of a lesson, oldest first. Starting over ends those attempts. */
export function listEarlierAttempts(
  records: ProgressRecords,
  opened: OpenedLesson,
): readonly EarlierAttempt[] {
  const own = readVersionProgress(records, opened, opened.version);
  return listAllAttempts(records, opened).filter(
    ({ progress }) => own === undefined || restartsOf(own) <= restartsOf(progress),
  );
}

/** Lists what the learner typed in earlier versions of a lesson, even if they have started over since. */
export function listTextsOfEarlierVersions(
  records: ProgressRecords,
  opened: OpenedLesson,
): readonly SavedText[] {
  const isStillAsked = opened.steps.some(({ points }) => points !== undefined);
  return listAllAttempts(records, opened).flatMap(({ lesson, progress, writtenQuestion }) =>
    listSavedTexts(progress, (step) =>
      step === lesson.steps - 1
        ? { question: writtenQuestion, isStillAsked }
        : { question: null, isStillAsked: false },
    ),
  );
}

/** Converts an attempt to progress in the opened version. Returns undefined if none of it applies there. */
function convertAttempt(attempt: EarlierAttempt, opened: OpenedLesson): StoredProgress | undefined {
  const { lesson, progress, asksSameQuestions, keptAnswers: answers } = attempt;
  if (asksSameQuestions && lesson.steps === opened.steps.length) return progress;
  if (Object.keys(answers).length === 0) return undefined;
  const { began, finishedAt, done, restarts, wrote, compared, sawResult } = progress;
  // A built-in lesson asks for a written answer only in its last step.
  const [lastBefore, last] = [lesson.steps - 1, opened.steps.length - 1];
  const endsWithWrittenAnswer = opened.steps[last]?.points !== undefined;
  const text = endsWithWrittenAnswer ? wrote?.[lastBefore] : undefined;
  const hasCompared = endsWithWrittenAnswer && compared?.[lastBefore];
  return {
    step: asksSameQuestions && attempt.isFinished ? last : attempt.continuesAt,
    began,
    done,
    answers,
    ...(finishedAt !== undefined && { finishedAt }),
    ...(restarts !== undefined && { restarts }),
    ...(text !== undefined && { wrote: { [last]: text } }),
    ...(hasCompared && { compared: { [last]: true } }),
    ...(asksSameQuestions && sawResult && { sawResult }),
  };
}

/**
 * Adds an earlier attempt to the progress in the opened version (`own`). If the learner has answered questions in both,
 * they keep their place and their answers in the opened version.
 */
export function continueAttempt(
  own: StoredProgress | undefined,
  attempt: EarlierAttempt,
  opened: OpenedLesson,
): StoredProgress | undefined {
  const earlier = convertAttempt(attempt, opened);
  if (own === undefined || earlier === undefined) return own ?? earlier;
  if (Object.keys(earlier.answers).length === 0) return own;
  if (Object.keys(own.answers).length === 0) return { ...earlier, done: own.done || earlier.done };
  return {
    ...own,
    answers: { ...earlier.answers, ...own.answers },
    ...(earlier.wrote && { wrote: { ...earlier.wrote, ...own.wrote } }),
    ...(restartsOf(earlier) > restartsOf(own) && { restarts: restartsOf(earlier) }),
  };
}
