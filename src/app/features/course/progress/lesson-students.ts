/*
 * Knows whose work on a lesson this browser holds. Work has no name until it is handed in. From then on, each tab must
 * give a name, and each further name gets a store of its own, so no record is ever moved.
 */
import {
  boundedStringValidator,
  listValidator,
  objectValidator,
} from '../../../../core/history/json-validators.js';
import { tryValidate } from '../../../../core/history/validation.js';
import { PROGRESS_STORAGE_KEY } from '../../../../formats/lesson-progress.js';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { isEditionId, lessonIdOf } from './lesson-id.js';
import { isRewritten } from './matching-steps.js';
import { browserRecords } from './record-storage.js';

export const MAX_STUDENT_NAME_LENGTH = 60;

/** A student who has worked on a lesson in this browser. The field names are part of the stored format. */
export interface LessonStudent {
  /** Each spelling of the name under which the work was handed in, the latest first. */
  readonly names: readonly string[];
  /** The key in local storage that holds the student's progress. */
  readonly storageKey: string;
}

const anyText = boundedStringValidator(Infinity);

const studentsValidator = listValidator(
  Infinity,
  objectValidator<LessonStudent>({ names: listValidator(Infinity, anyText), storageKey: anyText }),
);

/** Both are indexed by the lesson's ID. */
const studentLists = browserRecords('local', 'raftarium.lesson-students');
const namesInTab = browserRecords('session', 'raftarium.lesson-names');

/** Returns the ID under which the students of all editions of a lesson are listed. */
export function studentListIdOf(runDescription: RunDescription): string {
  const id = lessonIdOf(runDescription);
  const ids = Object.keys(studentLists.load());
  return ids.includes(id) ? id : (ids.find((one) => isEditionId(runDescription, one)) ?? id);
}

export function listStudents(id: string): readonly LessonStudent[] {
  const stored = studentLists.load()[id];
  if (stored === undefined) return [];
  const students = tryValidate((ctx) => studentsValidator(stored, '', ctx));
  return students.ok ? students.value : [];
}

const hasName = ({ names }: LessonStudent, name: string): boolean =>
  names.some((one) => normalizeName(one) === normalizeName(name));

const findStudent = (id: string, name: string): LessonStudent | undefined =>
  listStudents(id).find((one) => hasName(one, name));

/** Returns the student whose name this tab has given for a lesson. */
export function studentInTab(id: string): LessonStudent | undefined {
  const name = namesInTab.load()[id];
  return typeof name === 'string' ? findStudent(id, name) : undefined;
}

/** Makes this tab show a student's work. The first name takes the unnamed work, and any later one starts afresh. */
export function enterStudentName(id: string, name: string): void {
  const students = listStudents(id);
  if (findStudent(id, name) === undefined) {
    const suffix = students.length === 0 ? '' : `.${normalizeName(name)}`;
    const student = { names: [name.trim()], storageKey: PROGRESS_STORAGE_KEY + suffix };
    studentLists.save({ [id]: [...students, student] });
  }
  namesInTab.save({ [id]: name });
}

/** Makes this tab ask for the name again. */
export function forgetStudentName(id: string): void {
  namesInTab.save({ [id]: null });
}

/** True if the tab's work has no name yet, or if `name` only corrects or extends its name, as a student number does. */
export function mayHandInAs(id: string, name: string): boolean {
  const student = studentInTab(id);
  if (student === undefined || hasName(student, name)) return true;
  const isCorrection = student.names.some(
    (one) => !isRewritten(normalizeName(one), normalizeName(name)),
  );
  return isCorrection && findStudent(id, name) === undefined;
}

/** Records that the tab's work was handed in under a name. Its earlier names still bring it back. */
export function recordHandIn(id: string, name: string): void {
  const student = studentInTab(id);
  if (student === undefined) return enterStudentName(id, name);
  const renamed = { ...student, names: [...new Set([name, ...student.names])] };
  studentLists.save({
    [id]: listStudents(id).map((one) => (one.storageKey === student.storageKey ? renamed : one)),
  });
}
