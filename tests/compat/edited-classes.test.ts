// @module-tag slow
/*
 * Opens every class that a release has saved. `snapshots/edited-classes.txt` was recorded with 352f42d0 and ce63423b,
 * and must not change. Stops that the page drafts at each opening are not stored work, so only their start is listed.
 */
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { openClassItem } from '../../src/app/features/presenting/class/open-class-item.js';
import { ClassLibrary } from '../../src/app/features/presenting/my-classes/class-library.js';
import { importOldClass } from '../../src/app/features/presenting/my-classes/import-old-class.js';
import { classDocumentOf } from '../../src/app/features/presenting/my-classes/stored-class.js';
import { activeStops } from '../../src/app/store/playback/scenario-stops.js';
import { createDrafts } from '../../src/app/store/state/drafts.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { openUserFiles } from '../../src/app/features/explore/open-files/open-files.js';
import type { ClassItem } from '../../src/formats/class-document.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { openPage, visitStops } from './sample-pages.js';
import { itemsOfLink, stubBrowserStorage } from './stored-samples.js';

const SAMPLES = [
  '7cff5ffc/class-link.txt',
  '7cff5ffc/browser-storage.json',
  '888b1a75/class-link.txt',
  '888b1a75/browser-storage.json',
  'aa3d412d/class-link.txt',
  'aa3d412d/class-version-12.json',
  'aa3d412d/browser-storage.json',
  '0789de0e/class-link.txt',
  '0789de0e/class-version-13.json',
  '0789de0e/browser-storage.json',
  'c7e6b734/class-version-14.json',
  '352f42d0/class-version-15.json',
  'ce63423b/class-storage.json',
];

async function itemsOf(sample: string): Promise<readonly ClassItem[]> {
  const text = readFileSync(`tests/compat/stored-${sample}`, 'utf8');
  const isStorage = sample.endsWith('storage.json');
  stubBrowserStorage(isStorage ? text : '{ "localStorage": {}, "sessionStorage": {} }');
  if (sample.endsWith('.txt')) return itemsOfLink(text.trim());
  if (!isStorage) {
    const page = await openPage((one) => openUserFiles(one, [new File([text], 'class.json')]));
    return page.store.getState().activeClass!.document.items;
  }
  const library = new ClassLibrary(createDrafts(() => false));
  await importOldClass(library, 'Class 1');
  return library.list().flatMap(({ stored }) => classDocumentOf(stored).items);
}

/** Lists each stop's moment. An edited stop also has its view, its typed text and what is highlighted. */
async function describeItem(item: ClassItem): Promise<readonly unknown[]> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openClassItem(page, item, 1, () => {});
  const visited = visitStops(page);
  if ('scenario' in item) return visited.map((stop) => stop.slice(0, 2));
  if (page.store.getState().runDescription?.savedAs !== undefined) return visited.slice(0, 1);
  return activeStops(page.store.getState()).map((stop, i) => {
    page.goToStop(stop);
    const { events = [], highlightedServers = [] } = page.store.getState().highlight ?? {};
    return [...visited[i]!, events.map(({ after }) => after.events), highlightedServers];
  });
}

afterEach(() => void vi.unstubAllGlobals());

it('keeps every edited stop, text, picture and start of the saved classes', async () => {
  await loadAllLanguages();
  const lines: string[] = [];
  for (const sample of SAMPLES)
    for (const [i, item] of (await itemsOf(sample)).entries()) {
      const stops = 'run' in item || 'scenario' in item ? await describeItem(item) : [];
      lines.push(`${sample}, item ${i + 1}`, ...stops.map((stop) => `  ${JSON.stringify(stop)}`));
    }
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('snapshots/edited-classes.txt');
}, 120_000);
