import { toComparableJson } from '../../core/history/run-file-json.js';
import { encodeRunLink } from '../../formats/run-link.js';
import { LESSON_LOADERS } from '../../teaching/scenarios/lesson-loaders.js';
import { INTRODUCTION_NAME } from '../../teaching/scenarios/lesson-names.js';
import {
  documentForLesson,
  readBuiltInFile,
  scenarioToJson,
  type ScenarioDocument,
} from '../../teaching/scenarios/scenario-document.js';
import { lessonUrl, pageBaseUrl, RUN_HASH_PREFIX } from './page-urls.js';
import { remoteLessonLink } from './remote-lesson-link.js';

/** A link to this run; null if it would be too long. */
export async function createRunLink(document: ScenarioDocument): Promise<string | null> {
  // Only a link that contains the run can carry a note.
  const address = document.says === undefined ? await findLessonAddress(document) : null;
  if (address !== null) return address;
  const text = await encodeRunLink(document);
  return text === null ? null : `${pageBaseUrl()}${RUN_HASH_PREFIX}${text}`;
}

/**
 * Returns an address at which exactly this lesson opens, or null. A hosted lesson is linked by its URL, so that later
 * corrections still reach it. The introduction is too long for a link that contains it.
 */
async function findLessonAddress(document: ScenarioDocument): Promise<string | null> {
  return (
    remoteLessonLink(document) ??
    ((await isUnchangedIntroduction(document)) ? lessonUrl(INTRODUCTION_NAME) : null)
  );
}

/** Compares the whole content, because a teacher's copy may keep the lesson's ID. */
async function isUnchangedIntroduction(document: ScenarioDocument): Promise<boolean> {
  if (document.runDescription?.lesson?.name !== INTRODUCTION_NAME) return false;
  const builtIn = readBuiltInFile((await LESSON_LOADERS[INTRODUCTION_NAME]()).default);
  return lessonFileOf(builtIn) === lessonFileOf(document);
}

/** Serializes a lesson, whichever of its runs is open. */
const lessonFileOf = ({ runDescription }: ScenarioDocument): string | undefined =>
  runDescription?.lesson &&
  toComparableJson(
    scenarioToJson(documentForLesson(runDescription, { ...runDescription.lesson, part: 0 })),
  );
