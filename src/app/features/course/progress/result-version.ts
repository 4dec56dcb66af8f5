import { resultChecksum } from '../../../../formats/lesson-result.js';
import {
  isScored,
  type MultipleChoiceQuestion,
} from '../../../../teaching/scenarios/lesson-questions.js';
import { isBuiltInLesson } from '../../../../teaching/scenarios/lesson-versions.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { builtInLessonOf, questionChecksumOf } from './built-in-lesson.js';
import { hasOwnId, lessonIdOf, questionsOf } from './lesson-id.js';

/**
 * Returns the version that a lesson's results state. It is the label that the author gave the lesson. In a teacher's
 * lesson, the default is a short checksum of the multiple-choice questions, or of the other questions if there are none.
 */
export function resultVersionOf(runDescription: RunDescription): string | undefined {
  const { version, lesson } = runDescription;
  if (builtInLessonOf(runDescription) !== null) return version;
  // A changed copy must not be marked together with any version of the built-in lesson, whose labels are numbers.
  if (isBuiltInLesson(lessonIdOf(runDescription)) && /^\d*$/.test(version ?? ''))
    return `${version ?? 1}-${questionChecksumOf(runDescription).slice(0, 4)}`;
  const choices = withScoredAsInVersion14(questionsOf(runDescription));
  const all = lesson?.parts.flatMap(({ steps }) => steps.map(({ ask }) => ask));
  const questions = choices.length > 0 ? choices : (all ?? []);
  return version ?? resultChecksum(JSON.stringify(questions)).slice(0, 4);
}

/**
 * True for a teacher's lesson that states an ID, an id for each question and answer, and no version. The version in its
 * results is then only a checksum of its wording, and the ids say which results belong together.
 */
export const hasLastingIds = (runDescription: RunDescription): boolean =>
  runDescription.version === undefined &&
  !isBuiltInLesson(lessonIdOf(runDescription)) &&
  statesQuestionIds(runDescription);

/** True for a lesson that states an ID which no other lesson has, and an id for each question and answer. */
export function statesQuestionIds({ lesson }: RunDescription): boolean {
  if (lesson === undefined || !hasOwnId(lesson)) return false;
  return stepsOfLesson(lesson).every(
    ({ id, answers }) =>
      answers === undefined || (id !== undefined && answers.every((one) => one.id !== undefined)),
  );
}

/**
 * States a choice of scored questions as file version 14 did, where only the questions that count have the field. A
 * lesson then keeps its checksum exactly as long as the same questions count.
 */
function withScoredAsInVersion14(
  questions: readonly MultipleChoiceQuestion[],
): readonly MultipleChoiceQuestion[] {
  const hasChoice =
    questions.some(({ scored }) => scored !== undefined) && questions.some(isScored);
  if (!hasChoice) return questions;
  return questions.map(({ scored, ...rest }) =>
    scored === false ? rest : { ...rest, scored: true },
  );
}
