import type { Lesson, ScenarioDocument } from '../../../teaching/scenarios/document.js';
import { FILE, pageAddress } from './address.js';

/** The file of each lesson that was opened with `?lesson=`. An edited lesson has other parts. */
const files = new WeakMap<Lesson['parts'], string>();

export function rememberServed({ parts }: Lesson, file: string): void {
  files.set(parts, file);
}

/** The address that fetches this lesson from its course's server; null for any other run. */
export function servedAddress({ subject }: ScenarioDocument): string | null {
  const file = subject?.lesson && files.get(subject.lesson.parts);
  if (file === undefined) return null;
  return `${pageAddress()}?${FILE}=${encodeURIComponent(file).replaceAll(/%3A|%2F/g, decodeURIComponent)}`;
}
