import { tryValidate } from '../../../../core/history/validation.js';
import { resultChecksum } from '../../../../formats/lesson-result.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { MultipleChoiceQuestion } from '../../../../teaching/scenarios/lesson-questions.js';
import {
  isBuiltInLesson,
  versionKeyCoversLesson,
  lessonVersionKey,
} from '../../../../teaching/scenarios/lesson-versions.js';
import { versionsBefore } from '../../../../teaching/scenarios/earlier-versions.js';
import { readStoredFields, writeStored } from '../../../store/util/browser-storage.js';
import {
  findLegacyLesson,
  stableLessonName,
  type LegacyLessonLayout,
} from '../../../../formats/migrations/records/old-lesson-titles.js';
import { carryOverProgress, couldBelongTo } from './carry-over-progress.js';
import {
  continueAttempt,
  stepToContinueAt,
  type EarlierAttempt,
  type OpenedVersion,
} from './earlier-attempt.js';
import { builtInLessonOf } from './built-in-lesson.js';
import { lessonIdOf, questionsOf } from './lesson-id.js';
import { progressForCopy } from './copied-progress.js';
import { adaptToStepOrder, questionStepsOf } from './reordered-progress.js';
import { isSameWording } from './same-wording.js';
import { stepIdentitiesOf, stepIdentitiesValidator } from './step-identity.js';
import { countLessonSteps } from './step-lookup.js';
import {
  PROGRESS_STORAGE_KEY,
  restartsOf,
  type SavedAnswers,
  type StoredProgress,
} from './stored-progress.js';

/** The old format of saved progress. `first` maps a step's number to the index of the chosen answer. */
interface LegacyProgress extends Pick<StoredProgress, 'step' | 'began'> {
  readonly first: SavedAnswers;
}

type ProgressByLesson = Readonly<Record<string, StoredProgress | LegacyProgress>>;

/** The progress that the browser has refused to save. It lasts as long as the page. */
let unsaved: ProgressByLesson = {};

/** False if the browser refused to save the latest progress, as in a sandboxed frame. */
export const isProgressSaved = (): boolean => Object.keys(unsaved).length === 0;

/** Forgets the progress that could not be stored, as closing the page does. */
export function discardUnsavedProgress(): void {
  unsaved = {};
}

export function loadAllProgress(): ProgressByLesson {
  const stored = Object.entries(readStoredFields('local', PROGRESS_STORAGE_KEY)).flatMap(
    ([key, one]) => (isValidProgress(one) ? [[key, one] as const] : []),
  );
  return { ...Object.fromEntries(stored), ...unsaved };
}

function isValidProgress(value: unknown): value is StoredProgress | LegacyProgress {
  const { step, began, answers, first, steps } = (value ?? {}) as Partial<
    StoredProgress & LegacyProgress
  >;
  const anyAnswers = answers ?? first;
  return (
    Number.isInteger(step) &&
    Number.isFinite(began) &&
    typeof anyAnswers === 'object' &&
    anyAnswers !== null &&
    (steps === undefined || tryValidate((ctx) => stepIdentitiesValidator(steps, '', ctx)).ok)
  );
}

/** Returns the lesson if it is a teacher's. */
const customLessonOf = (runDescription: RunDescription): Lesson | undefined =>
  builtInLessonOf(runDescription) === null ? runDescription.lesson : undefined;

/** The key under which progress is saved. Each edition of a teacher's lesson has its own key. */
export function progressKeyOf(runDescription: RunDescription): string {
  const name = lessonIdOf(runDescription);
  const lesson = customLessonOf(runDescription);
  return lesson === undefined
    ? lessonVersionKey(name, runDescription.version)
    : `${name}#${resultChecksum(JSON.stringify(stepIdentitiesOf(lesson)))}`;
}

const emptyProgress = (): StoredProgress => ({
  step: 0,
  began: Date.now(),
  isSeparate: true,
  done: false,
  answers: {},
});

export function loadLessonProgress(runDescription: RunDescription): StoredProgress {
  const lesson = customLessonOf(runDescription);
  return lesson === undefined
    ? loadBuiltInProgress(runDescription)
    : loadCustomProgress(runDescription, lesson);
}

/** Lists the progress in every edition of a teacher's lesson that the learner has opened. */
export function findEditions(
  runDescription: RunDescription,
  all: ProgressByLesson = loadAllProgress(),
): readonly StoredProgress[] {
  const name = lessonIdOf(runDescription);
  const isEditionKey = (key: string): boolean => {
    const otherName = key.slice(0, key.lastIndexOf('#'));
    // A title can have a typo too.
    return runDescription.lesson?.name === null
      ? isSameWording(otherName, name)
      : otherName === name;
  };
  return Object.entries(all).flatMap(([key, one]) =>
    'steps' in one && isEditionKey(key) ? [one] : [],
  );
}

/** Loads the progress in a teacher's lesson, with the answers that the learner gave to its questions in any edition. */
function loadCustomProgress(runDescription: RunDescription, lesson: Lesson): StoredProgress {
  const name = lessonIdOf(runDescription);
  const steps = stepIdentitiesOf(lesson);
  const stored = loadAllProgress();
  const all = new Map(Object.entries(stored));
  const editions = findEditions(runDescription, stored);
  const saved = all.get(progressKeyOf(runDescription));
  const own = editions.find((one) => one === saved);
  const progress = carryOverProgress(steps, own, editions);
  if (progress !== undefined) return progress;
  if (isBuiltInLesson(name)) {
    const shared = findVersionProgress(stored, runDescription, runDescription.version);
    return shared === undefined ? emptyProgress() : progressForCopy(shared, runDescription, lesson);
  }
  // Earlier releases saved progress under the name alone. Only the first lesson that it fits may take it.
  const old = all.get(name);
  if (old === undefined || editions.some(({ inherited }) => inherited !== undefined))
    return emptyProgress();
  const migrated = inCurrentFormat(old, runDescription);
  if (lesson.name !== null) return { ...migrated, inherited: 'confirmed' };
  return couldBelongTo(migrated, steps)
    ? { ...migrated, inherited: 'unconfirmed' }
    : emptyProgress();
}

/** Records whether inherited answers belong to this lesson. If not, they are left for another lesson to take. */
export function resolveInheritedAnswers(runDescription: RunDescription, areOwn: boolean): void {
  const progress = loadLessonProgress(runDescription);
  if (progress.inherited !== 'unconfirmed') return;
  saveProgress(runDescription, areOwn ? { ...progress, inherited: 'confirmed' } : emptyProgress());
}

/**
 * Loads the progress in a built-in lesson, with the answers from earlier versions that still apply. The lesson counts
 * as finished if the learner finished any version.
 */
function loadBuiltInProgress(runDescription: RunDescription): StoredProgress {
  const name = lessonIdOf(runDescription);
  const opened = openedVersionOf(runDescription);
  const all = loadAllProgress();
  const stored = findVersionProgress(all, runDescription, runDescription.version);
  const own = stored && adaptToStepOrder(stored, progressKeyOf(runDescription), opened.questions);
  const progress = findEarlierAttempts(runDescription, all).reduceRight(
    (later, attempt) => continueAttempt(later, attempt, opened),
    own,
  );
  // A learner who stopped at the result stays there, even if the lesson has gained an ending since.
  const last = opened.steps - 1;
  if (progress?.sawResult && progress.step === last - 1 && progress.reached === last - 1)
    return { ...progress, step: last, reached: last };
  if (progress !== undefined && progress.step < opened.steps) return progress;
  if (progress !== undefined) {
    // An earlier release saved the progress of a longer copy under the same key.
    return { ...progress, step: stepToContinueAt(progress.answers, opened) };
  }
  const done = Object.entries(all).some(
    ([otherKey, other]) =>
      versionKeyCoversLesson(stableLessonName(otherKey), name) &&
      inCurrentFormat(other, runDescription).done,
  );
  return { ...emptyProgress(), done };
}

/** Returns the progress that was saved in one version of a built-in lesson. */
function findVersionProgress(
  all: ProgressByLesson,
  runDescription: RunDescription,
  version: string | undefined,
): StoredProgress | undefined {
  const name = lessonIdOf(runDescription);
  // Progress under an old title belongs to the lesson's first version.
  const title = version === undefined ? findLegacyLesson(name)?.title : undefined;
  const stored =
    all[lessonVersionKey(name, version)] ?? (title === undefined ? undefined : all[title]);
  return stored && inCurrentFormat(stored, runDescription);
}

/** Lists the learner's attempts at earlier versions of a lesson, oldest first. Starting over ends those attempts. */
export function findEarlierAttempts(
  runDescription: RunDescription,
  all: ProgressByLesson = loadAllProgress(),
): readonly EarlierAttempt[] {
  const own = findVersionProgress(all, runDescription, runDescription.version);
  return versionsBefore(lessonIdOf(runDescription), runDescription.version).flatMap((lesson) => {
    const progress = findVersionProgress(all, runDescription, lesson.version);
    if (progress === undefined || (own && restartsOf(own) > restartsOf(progress))) return [];
    return [{ lesson, progress }];
  });
}

export const openedVersionOf = (runDescription: RunDescription): OpenedVersion => ({
  version: runDescription.version,
  steps: currentLayout(runDescription).steps,
  questions: questionsOf(runDescription),
  endsWithWrittenAnswer: runDescription.lesson?.parts.at(-1)?.steps.at(-1)?.points !== undefined,
});

const inCurrentFormat = (
  stored: StoredProgress | LegacyProgress,
  runDescription: RunDescription,
): StoredProgress =>
  'answers' in stored
    ? stored
    : migrateProgress(
        stored,
        findLegacyLesson(lessonIdOf(runDescription)) ?? currentLayout(runDescription),
      );

const currentLayout = (runDescription: RunDescription): LegacyLessonLayout => ({
  steps: runDescription.lesson === undefined ? 0 : countLessonSteps(runDescription.lesson),
  asked: questionsOf(runDescription).map(({ step }) => step),
});

/** Converts progress from the old format. The old positions of questions and answers become their ids. */
function migrateProgress(
  { step, began, first }: LegacyProgress,
  { steps, asked }: LegacyLessonLayout,
): StoredProgress {
  const answers = asked.flatMap((at, id) => (at in first ? [[id, first[at] ?? null]] : []));
  const last = steps - 1;
  return {
    step,
    began,
    done: steps > 0 && (step >= last || last in first),
    answers: Object.fromEntries(answers) as SavedAnswers,
    // The old format also has an entry for a written answer that the learner has compared.
    ...(last in first && !asked.includes(last) && { compared: { [last]: true } }),
  };
}

const workedOn = (progress: StoredProgress): StoredProgress => ({
  ...progress,
  finishedAt: Date.now(),
});

export function saveCurrentStep(runDescription: RunDescription, step: number): void {
  const progress = loadLessonProgress(runDescription);
  const { lesson } = runDescription;
  const done = progress.done || (lesson !== undefined && step >= countLessonSteps(lesson) - 1);
  const furthest = furthestStepReached(runDescription);
  const advanced = step > furthest && !progress.done ? workedOn(progress) : progress;
  saveProgress(runDescription, { ...advanced, step, done, reached: Math.max(furthest, step) });
}

/** Returns the highest step that the learner has reached, even if they have gone back since. */
export function furthestStepReached(runDescription: RunDescription): number {
  const { step, reached = 0 } = loadLessonProgress(runDescription);
  return Math.max(step, reached);
}

/** Saves a written answer. It is called as the learner types. */
export function saveFreeTextAnswer(
  runDescription: RunDescription,
  step: number,
  text: string,
): void {
  const progress = loadLessonProgress(runDescription);
  const timed = progress.sawResult ? progress : workedOn(progress);
  saveProgress(runDescription, { ...timed, wrote: { ...progress.wrote, [step]: text } });
}

/**
 * Saves an answer. A lesson grades the first answer to each question. A test grades the last answer given before the
 * test ends.
 */
export function saveLessonAnswer(
  runDescription: RunDescription,
  step: number,
  answerIndex: number | null,
): void {
  const questions = questionsOf(runDescription);
  const question = questions.find((one) => one.step === step);
  const progress = loadLessonProgress(runDescription);
  if (question === undefined) {
    saveProgress(runDescription, { ...progress, compared: { ...progress.compared, [step]: true } });
    return;
  }
  const isLastAnswered = (questions.at(-1)?.id ?? -1) in progress.answers;
  const canStillChange = runDescription.lesson?.test === true && !isLastAnswered;
  if (question.id in progress.answers && !canStillChange) return;
  const answer = answerIndex === null ? null : (question.answers[answerIndex]?.id ?? null);
  saveProgress(runDescription, {
    ...workedOn(progress),
    answers: { ...progress.answers, [question.id]: answer },
  });
}

/**
 * A question with the id of the learner's graded answer. The id is null if the learner revealed the solution, and
 * undefined if the question is unanswered.
 */
export interface AnsweredQuestion extends MultipleChoiceQuestion {
  readonly answerId: number | null | undefined;
}

export function questionsWithSavedAnswers(
  runDescription: RunDescription,
): readonly AnsweredQuestion[] {
  const { answers } = loadLessonProgress(runDescription);
  return questionsOf(runDescription).map((question) => ({
    ...question,
    answerId: answers[question.id],
  }));
}

/**
 * Returns the index of the learner's graded answer among a step's options. Returns null if the learner continued
 * without choosing, and undefined if the question is unanswered.
 */
export function savedAnswerIndex(
  runDescription: RunDescription,
  step: number,
): number | null | undefined {
  const question = questionsWithSavedAnswers(runDescription).find((one) => one.step === step);
  if (question === undefined)
    return loadLessonProgress(runDescription).compared?.[step] ? null : undefined;
  if (question.answerId === null) return null;
  const index = question.answers.findIndex(({ id }) => id === question.answerId);
  return index === -1 ? undefined : index;
}

export function saveResultSeen(runDescription: RunDescription): void {
  saveProgress(runDescription, { ...loadLessonProgress(runDescription), sawResult: true });
}

/**
 * Clears the learner's progress. The restart is counted if there were any answers, because the learner now knows the
 * correct ones.
 */
export function resetLessonProgress(runDescription: RunDescription): void {
  const {
    answers,
    wrote = {},
    restarts: before = 0,
    inherited,
  } = loadLessonProgress(runDescription);
  const restarts = before + Number(Object.keys({ ...answers, ...wrote }).length > 0);
  const cleared: StoredProgress = {
    ...emptyProgress(),
    ...(inherited && { inherited: 'confirmed' }),
  };
  saveProgress(runDescription, restarts > 0 ? { ...cleared, restarts } : cleared);
}

function saveProgress(runDescription: RunDescription, progress: StoredProgress): void {
  const lesson = customLessonOf(runDescription);
  const asked = questionStepsOf(progressKeyOf(runDescription), questionsOf(runDescription));
  const record = {
    ...progress,
    ...(asked && { asked }),
    ...(lesson && { steps: stepIdentitiesOf(lesson) }),
  };
  const changes = { ...unsaved, [progressKeyOf(runDescription)]: record };
  unsaved = writeStored('local', PROGRESS_STORAGE_KEY, { ...loadAllProgress(), ...changes })
    ? {}
    : changes;
}
