import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { loadLessonProgress } from '../../src/app/features/course/progress/load-progress.js';
import { buildLessonResult } from '../../src/app/features/course/submit-result/build-result.js';
import { openClassFromHash } from '../../src/app/features/presenting/class/open-class.js';
import { ClassLibrary } from '../../src/app/features/presenting/my-classes/class-library.js';
import { importOldClass } from '../../src/app/features/presenting/my-classes/import-old-class.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createDrafts } from '../../src/app/store/state/drafts.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { ValidationResult } from '../../src/core/history/validation.js';
import type { ClassItem } from '../../src/formats/class-document.js';
import { decodeClassLink } from '../../src/formats/class-link.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { fakeHistory } from '../support/fake-history.js';
import { MemoryStorage } from '../support/memory-storage.js';
import { returningVisitorPreferences } from '../support/preferences.js';

export function documentOf(read: ValidationResult<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

/** Opens a run on a new page, which must report no problem and no difference from the saved run. */
export function openWithoutNotes(
  document: ScenarioDocument,
  descriptionOf?: Parameters<typeof openRunDocument>[2],
): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(openRunDocument(page, document, descriptionOf)).toEqual([]);
  expect(page.store.getState().loadNotes).toBeNull();
  return page;
}

/** Provides the parts of a browser window that read and replace its address. */
export function stubAddress(hash: string): void {
  const location = new URL(`https://raftarium.example/${hash}`);
  const window = Object.assign(new EventTarget(), { location, history: fakeHistory(location) });
  vi.stubGlobal('window', Object.assign(window, { parent: window }));
  vi.stubGlobal('document', { baseURI: location.href, querySelector: () => null });
}

/** Opens a class link at an item, counted from 1. The page must be presenting, and report no problem. */
export async function openItemOfLink(link: string, at: number): Promise<Raftarium> {
  stubAddress('');
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openClassFromHash(page, `${link}&at=${at}`);
  expect(page.store.getState()).toMatchObject({ presenting: true, problems: [] });
  return page;
}

export function progressIn(read: ValidationResult<ScenarioDocument>): object {
  const lesson = documentOf(read).runDescription!;
  return { ...loadLessonProgress(lesson), ...scoreLessonResult(buildLessonResult(lesson, String)) };
}

/** Replaces `localStorage` and `sessionStorage` with the contents of a sample. */
export function stubBrowserStorage(json: string): void {
  const stored = JSON.parse(json) as Record<string, Record<string, string>>;
  for (const [name, items] of Object.entries(stored))
    vi.stubGlobal(name, new MemoryStorage(Object.entries(items)));
}

/** Gives each test the browser storage that a release saved. Returns a function that reads that release's files. */
export function installSamplesOf(release: string): (name: string) => string {
  const readSample = (name: string): string =>
    readFileSync(`tests/compat/stored-${release}/${name}`, 'utf8');
  beforeEach(() => stubBrowserStorage(readSample('browser-storage.json')));
  afterEach(() => void vi.unstubAllGlobals());

  return readSample;
}

export const itemsOfLink = async (link: string): Promise<readonly ClassItem[]> =>
  (await decodeClassLink(link.replace('#class=', ''))).document.items;

/** Returns the items of the first class, after the stored class of an earlier release has been migrated. */
export async function migratedItems(): Promise<readonly ClassItem[]> {
  const library = new ClassLibrary(createDrafts(() => false));
  await importOldClass(library, 'Class 1');
  return classDocumentOf(library.list()[0]!.stored).items;
}

/** Returns the student, the lesson, its version and the score of each result in a text. */
export const marksOfResultsIn = (text: string) =>
  findResultLines(text)
    .map(({ result }) => result!)
    .map((result) => [result.studentName, result.about, result.version, scoreLessonResult(result)]);
