/* Decides what an edit means for the students who have a lesson: a correction, or a new lesson. */
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import type { Raftarium } from '../../../store/store.js';
import { builtInLessonOf } from '../../course/progress/built-in-lesson.js';
import {
  findLessonEdit,
  LESSON_EDIT_KEY,
  type LessonEdit,
} from '../../course/progress/lesson-edit.js';
import { EMPTY_DESCRIPTION, saveEditedDescription } from './lesson-draft.js';
import {
  asNewLesson,
  listSharedSteps,
  withLastingIds,
  withStatedIds,
} from './lesson-editing-ids.js';

const editableCache = new WeakMap<RunDescription, RunDescription>();

/**
 * Returns a run description as the editor shows it, with all ids stated. It loses the name of a library scenario. The
 * outline is dropped, because an edit invalidates it. The open description stays as it is until the first change.
 */
export function editableRunDescription(runDescription: RunDescription | null): RunDescription {
  if (runDescription === null) return EMPTY_DESCRIPTION;
  let editable = editableCache.get(runDescription);
  if (editable === undefined) {
    const { outline: _, savedAs: __, isChangedCopy: ___, ...rest } = runDescription;
    const description = { ...rest, name: null };
    editable = rest.lesson === undefined ? description : withStatedIds(description, rest.lesson);
    editableCache.set(runDescription, editable);
  }
  return editable;
}

const newLessonEdit = ({ lesson }: RunDescription): LessonEdit => ({
  lessonId: lesson!.name!,
  sharedSteps: [],
  isDecided: true,
});

/** Saves a changed lesson. The first change to a shared lesson is a correction, until the author says otherwise. */
export function saveLessonEdit(
  raftarium: Raftarium,
  description: RunDescription,
  lesson: Lesson,
): void {
  const open = raftarium.store.getState().runDescription;
  const changed =
    lesson.name === null ? asNewLesson(description, lesson) : { ...description, lesson };
  let edit = findLessonEdit(raftarium.drafts, changed);
  if (edit === undefined) {
    const shared = open && builtInLessonOf(open) === null && editableRunDescription(open).lesson;
    edit = shared
      ? { ...newLessonEdit(changed), sharedSteps: listSharedSteps(shared), isDecided: false }
      : newLessonEdit(changed);
    raftarium.drafts.write(LESSON_EDIT_KEY, edit);
  }
  saveEditedDescription(raftarium, {
    ...changed,
    lesson: withLastingIds(changed.lesson!, edit.sharedSteps),
  });
}

/** Takes the author's answer to the question what their changes to a shared lesson are. */
export function decideKindOfEdit(raftarium: Raftarium, kind: 'correction' | 'new-lesson'): void {
  const { drafts, store } = raftarium;
  const description = editableRunDescription(store.getState().runDescription);
  const edit = findLessonEdit(drafts, description);
  if (edit === undefined || description.lesson === undefined) return;
  if (kind === 'correction') return drafts.write(LESSON_EDIT_KEY, { ...edit, isDecided: true });
  const separate = asNewLesson(description, description.lesson);
  // The draft comes first. Without its new ID, it would count as a correction if only the answer could be stored.
  saveEditedDescription(raftarium, separate);
  drafts.write(LESSON_EDIT_KEY, newLessonEdit(separate));
}
