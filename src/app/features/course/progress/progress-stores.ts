/* Chooses the store that holds the progress in a lesson: a student's, or a temporary one. */
import { PROGRESS_STORAGE_KEY } from '../../../../formats/lesson-progress.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { listStudents, studentInTab, studentListIdOf } from './lesson-students.js';
import { browserRecords, temporaryRecords, type RecordStore } from './record-storage.js';

/** The stores of the lessons that their authors are trying out. A lesson keeps its `parts` for as long as it is open. */
const trialStores = new WeakMap<Lesson['parts'], RecordStore>();

/** Takes what is done before a name is given, as in a presentation. */
const storeWithoutName = temporaryRecords();

/** Returns a copy of a lesson that starts without answers, and stores none. */
export function asTrialLesson(runDescription: RunDescription): RunDescription {
  if (runDescription.lesson === undefined) return runDescription;
  const parts = [...runDescription.lesson.parts];
  trialStores.set(parts, temporaryRecords());
  return { ...runDescription, lesson: { ...runDescription.lesson, parts } };
}

const trialStoreOf = ({ lesson }: RunDescription): RecordStore | undefined =>
  lesson && trialStores.get(lesson.parts);

const isTrialLesson = (runDescription: RunDescription): boolean =>
  trialStoreOf(runDescription) !== undefined;

/** True if work on a lesson has been handed in, and this tab has not said whose work it shows. */
export function lacksStudentName(runDescription: RunDescription): boolean {
  const id = studentListIdOf(runDescription);
  return (
    !isTrialLesson(runDescription) && listStudents(id).length > 0 && studentInTab(id) === undefined
  );
}

/** Returns the ID of the list of students who can hand in a lesson's work, or null if that work is temporary. */
export const handInIdOf = (runDescription: RunDescription): string | null =>
  isTrialLesson(runDescription) || lacksStudentName(runDescription)
    ? null
    : studentListIdOf(runDescription);

/** Returns the store of the tab's student, or else that of the browser's first user. */
export const storeOfStudent = (id: string): RecordStore =>
  browserRecords('local', studentInTab(id)?.storageKey ?? PROGRESS_STORAGE_KEY);

/** Returns the store whose answers a lesson shows and changes. */
export function progressStoreOf(runDescription: RunDescription): RecordStore {
  const id = handInIdOf(runDescription);
  return id === null ? (trialStoreOf(runDescription) ?? storeWithoutName) : storeOfStudent(id);
}
