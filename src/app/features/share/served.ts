import type { Lesson, ScenarioDocument } from '../../../teaching/scenarios/document.js';
import { FILE, pageAddress } from './address.js';

/**
 * The URL of each lesson that was opened with `?lesson=`. Editing a lesson replaces its `parts`, and so drops the URL.
 */
const files = new WeakMap<Lesson['parts'], string>();

export function rememberServed({ parts }: Lesson, file: string): void {
  files.set(parts, file);
}

/** A link that fetches this lesson from its server; null for any other run. */
export function servedAddress({ subject }: ScenarioDocument): string | null {
  const file = subject?.lesson && files.get(subject.lesson.parts);
  if (file === undefined) return null;
  return `${pageAddress()}?${FILE}=${encodeURIComponent(file).replaceAll(/%3A|%2F/g, decodeURIComponent)}`;
}
