import {
  boundedStringValidator,
  nullableValidator,
  numberValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import { tryValidate } from '../../../../core/history/validation.js';
import { submittedExerciseValidator } from '../../../../formats/exercise-result.js';
import { type SubmittedExercise } from '../../../../formats/lesson-result.js';
import {
  formatAssignment,
  LATEST_GENERATOR_VERSION,
  normalizeName,
  type Assignment,
} from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../../../teaching/log-questions/exercises/exercise-generator.js';
import { TASK_KINDS } from '../../../../teaching/log-questions/exercises/exercise-task.js';
import { readStored, writeStored } from '../../../store/util/browser-storage.js';

const STORAGE_KEY = 'raftarium.exercises';

/** The assignment code used for practice, which needs no student name and has no result to submit. */
export const PRACTICE_ASSIGNMENT_CODE = 'practice';

export const MAX_NAME_LENGTH = 60;

/** A student's only attempt at an assignment. It is saved, so that a reload does not allow a second one. */
export interface ExerciseAttempt {
  readonly code: string;
  readonly who: string;
  readonly exercise: SubmittedExercise;
  /** The start and finish times, in ms since 1970. `finished` is null until the student asks for the solution. */
  readonly began: number;
  readonly finished: number | null;
}

const validateAttempt = objectValidator<ExerciseAttempt>({
  code: boundedStringValidator(MAX_NAME_LENGTH),
  who: boundedStringValidator(MAX_NAME_LENGTH),
  exercise: submittedExerciseValidator,
  began: numberValidator,
  finished: nullableValidator(numberValidator),
});

/** The attempts that the browser has refused to save. They last as long as the page. */
let unsavedAttempts: readonly ExerciseAttempt[] = [];

export const areAttemptsSaved = (): boolean => unsavedAttempts.length === 0;

/** Forgets the attempts that could not be stored, as closing the page does. */
export function discardUnsavedAttempts(): void {
  unsavedAttempts = [];
}

/** Returns the stored attempts, and the records that this release cannot read. */
function readRecords(): { readonly valid: ExerciseAttempt[]; readonly unreadable: unknown[] } {
  const stored = readStored('local', STORAGE_KEY);
  const records = { valid: [] as ExerciseAttempt[], unreadable: [] as unknown[] };
  for (const one of Array.isArray(stored) ? (stored as unknown[]) : []) {
    const attempt = tryValidate((ctx) => validateAttempt(one, '', ctx));
    if (attempt.ok) records.valid.push(attempt.value);
    else records.unreadable.push(one);
  }
  return records;
}

const withUnsaved = (stored: readonly ExerciseAttempt[]): readonly ExerciseAttempt[] =>
  unsavedAttempts.reduce(withAttempt, stored);

type AttemptKey = Pick<ExerciseAttempt, 'code' | 'who'>;

const isSameAttempt = (a: AttemptKey, b: AttemptKey): boolean =>
  a.code === b.code && normalizeName(a.who) === normalizeName(b.who);

export const findAttempt = (key: AttemptKey): ExerciseAttempt | undefined =>
  withUnsaved(readRecords().valid).find((one) => isSameAttempt(one, key));

const withAttempt = (
  attempts: readonly ExerciseAttempt[],
  attempt: ExerciseAttempt,
): readonly ExerciseAttempt[] => [
  ...attempts.filter((one) => !isSameAttempt(one, attempt)),
  attempt,
];

function saveAttempt(attempt: ExerciseAttempt): ExerciseAttempt {
  const { valid, unreadable } = readRecords();
  const records = [...unreadable, ...withAttempt(withUnsaved(valid), attempt)];
  const isSaved = writeStored('local', STORAGE_KEY, records);
  unsavedAttempts = isSaved ? [] : withAttempt(unsavedAttempts, attempt);
  return attempt;
}

function createAttempt(key: AttemptKey, assignment: Assignment): ExerciseAttempt {
  const exercise = {
    generator: assignment.generator,
    tasks: generateExercise(assignment, key.who),
  };
  return { ...key, exercise, began: Date.now(), finished: null };
}

export function startOrResumeAttempt(assignment: Assignment, name: string): ExerciseAttempt {
  const key = { code: formatAssignment(assignment), who: name.trim() };
  return saveAttempt(findAttempt(key) ?? createAttempt(key, assignment));
}

const randomAssignmentId = (): string =>
  Math.floor(Math.random() * 36 ** 4)
    .toString(36)
    .padStart(4, '0');

/** Creates an assignment with every kind of question, five servers and new random logs. */
export const newAssignment = (tasksPerKind: number): Assignment => ({
  kinds: TASK_KINDS,
  servers: 5,
  tasksPerKind,
  id: randomAssignmentId(),
  generator: LATEST_GENERATOR_VERSION,
});

const PRACTICE_KEY: AttemptKey = { code: PRACTICE_ASSIGNMENT_CODE, who: '' };

export const findPractice = (): ExerciseAttempt | undefined => findAttempt(PRACTICE_KEY);

/** Starts a practice exercise, which replaces the previous one. */
export function startPractice(): ExerciseAttempt {
  return saveAttempt(createAttempt(PRACTICE_KEY, newAssignment(1)));
}

/** Changes the saved attempt, unless another tab has finished or replaced it. Returns the attempt that counts. */
function updateAttempt(
  shown: ExerciseAttempt,
  change: (saved: ExerciseAttempt) => Partial<ExerciseAttempt>,
): ExerciseAttempt {
  const saved = findAttempt(shown) ?? shown;
  const isOpen = saved.finished === null && saved.began === shown.began;
  return isOpen ? saveAttempt({ ...saved, ...change(saved) }) : saved;
}

export const saveSelectedOptions = (
  attempt: ExerciseAttempt,
  at: number,
  ticked: readonly string[],
): ExerciseAttempt =>
  updateAttempt(attempt, ({ exercise }) => ({
    exercise: {
      ...exercise,
      tasks: exercise.tasks.map((task, i) => (i === at ? { ...task, ticked } : task)),
    },
  }));

/** Records that an attempt ended at `finished`, in ms since 1970. */
export const finishAttempt = (attempt: ExerciseAttempt, finished: number): ExerciseAttempt =>
  updateAttempt(attempt, () => ({ finished }));
