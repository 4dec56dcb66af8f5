import { resultChecksum } from '../../../../formats/lesson-result.js';
import { isScored } from '../../../../teaching/scenarios/lesson-questions.js';
import knownChecksums from '../../../../teaching/scenarios/question-checksums.json';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../teaching/scenarios/run-description.js';
import { lessonIdOf, questionsOf } from './lesson-id.js';

/** The checksums of each built-in lesson in its current and its released wordings, which old links still contain. */
const CHECKSUMS_BY_LESSON = new Map<string, readonly string[]>(Object.entries(knownChecksums));

/** Returns a checksum of all that marking takes from a built-in lesson: its title, version, questions and answers. */
export function questionChecksumOf(runDescription: RunDescription): string {
  const { title, version, lesson } = runDescription;
  const choices = questionsOf(runDescription).map((question) => [
    question.id,
    question.ask,
    question.figure,
    question.answers.map(({ id, say, right }) => [id, say, right]),
    isScored(question),
  ]);
  const written = (lesson === undefined ? [] : stepsOfLesson(lesson))
    .filter(({ points }) => points !== undefined)
    .map(({ ask }) => ask);
  return resultChecksum(JSON.stringify([title, version, choices, written]));
}

const checksumCache = new WeakMap<RunDescription, string>();

/**
 * Returns the ID of a lesson if it is the built-in lesson or test with that ID, with its title and questions unchanged.
 * Any other lesson is a teacher's, even if it keeps the ID.
 */
export function builtInLessonOf(runDescription: RunDescription): string | null {
  const id = lessonIdOf(runDescription);
  const known = CHECKSUMS_BY_LESSON.get(id);
  if (known === undefined) return null;
  const checksum = checksumCache.get(runDescription) ?? questionChecksumOf(runDescription);
  checksumCache.set(runDescription, checksum);
  return known.includes(checksum) ? id : null;
}
