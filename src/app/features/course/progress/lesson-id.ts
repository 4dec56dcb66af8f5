import {
  listLessonQuestions,
  type MultipleChoiceQuestion,
} from '../../../../teaching/scenarios/lesson-questions.js';
import { isBuiltInLesson } from '../../../../teaching/scenarios/lesson-versions.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import type { Lesson, RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { stableLessonName } from '../../../../formats/migrations/records/old-lesson-titles.js';
import { isSameWording } from './same-wording.js';

/** The stable name of a lesson or, if it has none, its title in its first language. */
export function lessonIdOf({ title, lesson }: RunDescription): string {
  if (lesson?.name != null) return lesson.name;
  const name = stableLessonName(textInFirstLanguage(title ?? ''));
  // Built-in lessons in old links have a translated title and no name. A plain title such as "Figure 8" is a teacher's.
  return typeof title === 'string' && isBuiltInLesson(name) ? `${title} (custom)` : name;
}

/** False if a lesson is known by its title, or was before the editor corrected it. Other lessons can have that title. */
export const hasOwnId = ({ name, corrects }: Lesson): boolean =>
  name !== null && corrects === undefined;

/** True if an edition of a lesson can have this ID. A title can have a typo too. */
export function isEditionId(runDescription: RunDescription, id: string): boolean {
  const { lesson } = runDescription;
  const own = lessonIdOf(runDescription);
  return id === own || (lesson !== undefined && !hasOwnId(lesson) && isSameWording(id, own));
}

/** Returns a lesson's multiple-choice questions, or an empty list if the run is not a lesson. */
export const questionsOf = ({ lesson }: RunDescription): readonly MultipleChoiceQuestion[] =>
  lesson === undefined ? [] : listLessonQuestions(lesson);
