import type { Lesson } from '../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { LESSON_URL_PARAM, pageBaseUrl } from './page-urls.js';

/**
 * The URL of each lesson that was opened with `?lesson=`. Editing a lesson replaces its `parts`, and so drops the URL.
 */
const urlByLesson = new WeakMap<Lesson['parts'], string>();

export function rememberRemoteLessonUrl({ parts }: Lesson, url: string): void {
  urlByLesson.set(parts, url);
}

/** A link that fetches this lesson from its server; null for any other run. */
export function remoteLessonLink({ runDescription }: ScenarioDocument): string | null {
  const url = runDescription?.lesson && urlByLesson.get(runDescription.lesson.parts);
  return url === undefined ? null : linkToHostedFile(url);
}

export function linkToHostedFile(url: string): string {
  return `${pageBaseUrl()}?${LESSON_URL_PARAM}=${encodeURIComponent(url).replaceAll(/%3A|%2F/g, decodeURIComponent)}`;
}
