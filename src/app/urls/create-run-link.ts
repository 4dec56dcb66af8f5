import { encodeRunLink } from '../../formats/run-link.js';
import { INTRODUCTION_NAME } from '../../teaching/scenarios/lesson-loaders.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { isEmbedded } from '../ui/is-embedded.js';
import { lessonUrl, pageBaseUrl, RUN_HASH_PREFIX } from './page-urls.js';
import { remoteLessonLink } from './remote-lesson-link.js';

/** A link to this run; null if it would be too long. */
export async function createRunLink(document: ScenarioDocument): Promise<string | null> {
  // The introduction is too long for a link that contains it.
  if (document.runDescription?.lesson?.name === INTRODUCTION_NAME && document.says === undefined)
    return lessonUrl(INTRODUCTION_NAME);
  // In a frame, a remote lesson is linked by its URL, so that later corrections still reach it.
  const lessonLink =
    isEmbedded() && document.says === undefined ? remoteLessonLink(document) : null;
  if (lessonLink !== null) return lessonLink;
  const text = await encodeRunLink(document);
  return text === null ? null : `${pageBaseUrl()}${RUN_HASH_PREFIX}${text}`;
}
