import earlierWrittenQuestions from '../../../../teaching/scenarios/earlier-written-questions.json';
import {
  versionsBefore,
  type EarlierVersion,
} from '../../../../teaching/scenarios/earlier-versions.js';
import { lessonVersionKey } from '../../../../teaching/scenarios/lesson-versions.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type Lesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf } from './built-in-lesson.js';
import { lessonIdOf } from './lesson-id.js';
import { findEditions, loadAllProgress, loadLessonProgress } from './progress-storage.js';
import { pairSteps, stepIdentitiesOf } from './step-identity.js';
import { restartsOf, type StoredProgress } from './stored-progress.js';

/** An answer that the learner typed. Its question is null if the release that saved the answer did not record it. */
export interface TypedText {
  readonly question: LocalizedText | null;
  readonly text: string;
}

interface SavedText extends TypedText {
  readonly isStillAsked: boolean;
  readonly restarts: number;
}

const WRITTEN_QUESTIONS = new Map<string, LocalizedText>(Object.entries(earlierWrittenQuestions));

/** Returns the written question in the last step of a built-in lesson's earlier version, or null if it had none. */
export const writtenQuestionOf = ({ name, version }: EarlierVersion): LocalizedText | null =>
  WRITTEN_QUESTIONS.get(lessonVersionKey(name, version)) ?? null;

/**
 * Lists what the learner typed in any version of a lesson, unless one of the lesson's text fields contains it now.
 * Starting over clears only the answers to questions that the lesson still asks.
 */
export function listEarlierTexts(runDescription: RunDescription): readonly TypedText[] {
  const { lesson } = runDescription;
  if (lesson === undefined) return [];
  const progress = loadLessonProgress(runDescription);
  const inFields = stepsOfLesson(lesson).map(({ points }, step) =>
    points === undefined ? '' : (progress.wrote?.[step] ?? ''),
  );
  const saved = [
    ...(builtInLessonOf(runDescription) === null
      ? textsOfEditions(runDescription, lesson)
      : textsOfVersions(runDescription, lesson)),
    // Earlier releases saved a teacher's lesson under its name alone, even if that was a built-in lesson's.
    ...textsIn(progressOfVersion(runDescription, runDescription.version), (step) => ({
      question: null,
      isStillAsked: stepsOfLesson(lesson)[step]?.points !== undefined,
    })),
  ];
  return saved
    .filter(({ isStillAsked, restarts }) => !isStillAsked || restarts >= restartsOf(progress))
    .filter(({ text }) => !inFields.some((one) => one.includes(text)))
    .filter(({ text }, i, all) => all.findIndex((one) => one.text === text) === i);
}

function textsOfVersions(runDescription: RunDescription, lesson: Lesson): readonly SavedText[] {
  const isStillAsked = stepsOfLesson(lesson).some(({ points }) => points !== undefined);
  return versionsBefore(lessonIdOf(runDescription), runDescription.version).flatMap((earlier) =>
    textsIn(progressOfVersion(runDescription, earlier.version), (step) =>
      step === earlier.steps - 1
        ? { question: writtenQuestionOf(earlier), isStillAsked }
        : { question: null, isStillAsked: false },
    ),
  );
}

function textsOfEditions(runDescription: RunDescription, lesson: Lesson): readonly SavedText[] {
  return findEditions(runDescription).flatMap((edition) => {
    const { steps = [] } = edition;
    const stillAsked = pairSteps(stepIdentitiesOf(lesson), steps);
    return textsIn(edition, (step) => ({
      question: steps[step]?.text.trim() ?? null,
      isStillAsked: stillAsked.includes(step),
    }));
  });
}

/** Returns the progress under a lesson's name and a version. The oldest format is left out, because it has no texts. */
function progressOfVersion(
  runDescription: RunDescription,
  version: string | undefined,
): StoredProgress | undefined {
  const key = lessonVersionKey(lessonIdOf(runDescription), version);
  const stored = new Map(Object.entries(loadAllProgress())).get(key);
  return stored && 'answers' in stored ? stored : undefined;
}

const textsIn = (
  progress: StoredProgress | undefined,
  describeStep: (step: number) => Pick<SavedText, 'question' | 'isStillAsked'>,
): readonly SavedText[] =>
  progress === undefined
    ? []
    : Object.entries(progress.wrote ?? {})
        .filter(([, text]) => typeof text === 'string' && text.trim() !== '')
        .map(([step, text]) => ({
          ...describeStep(Number(step)),
          text: text.trim(),
          restarts: restartsOf(progress),
        }));
