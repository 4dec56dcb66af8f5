import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { openingTextOf } from '../../../../../src/app/features/course/scenarios/document-with-stops.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { shownHeadlineOf } from '../../../../../src/app/features/course/scenarios/shown-headline.js';
import { itemOfCurrentRun } from '../../../../../src/app/features/teacher-tools/class-editor/current-run-item.js';
import {
  openRunDocumentWithProgress,
  toRunDocument,
} from '../../../../../src/app/store/runs/run-document.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { BrowserTab } from '../../../../support/browser-tab.js';

/** Saves a built-in scenario as a file, changes the file, and opens it. */
async function openCopy(changes: object): Promise<Raftarium> {
  const { page } = new BrowserTab();
  openScenario(page, 'leader-crash');
  const file = { ...(scenarioToJson(toRunDocument(page)) as object), ...changes };
  await openRunDocumentWithProgress(page, documentOf(parseScenario(file)));
  return page;
}

beforeAll(loadAllLanguages);
afterEach(() => void vi.unstubAllGlobals());

it('A class refers to an unchanged scenario by its name', async () => {
  expect(itemOfCurrentRun(await openCopy({}))).toEqual({ scenario: 'leader-crash' });
});

it.each([
  { seed: 77 },
  { title: 'Mine' },
  { watch: 'Look.' },
  { end: { at: 2000, title: 'Done', why: 'So.' } },
])('A class contains a copy of a scenario that has %j', async (changes) => {
  const item = itemOfCurrentRun(await openCopy(changes));
  expect(item).toMatchObject({ run: changes });
  expect(item).not.toHaveProperty('run.isChangedCopy');
});

it('A copy of a scenario is introduced by its own texts', async () => {
  const page = await openCopy({ title: 'Mine', watch: 'Look.' });
  page.showDescription();
  const state = page.store.getState();
  const texts = { title: 'Mine', why: 'Look.' };
  expect(openingTextOf(state.runDescription)).toEqual(texts);
  expect(shownHeadlineOf(state, en)).toMatchObject(texts);
});

const { about, watch } = enScenarios.descriptions['leader-crash'];

it.each([
  [{ title: 'Mine' }, { title: 'Mine', why: watch }],
  [{ watch: 'Look.' }, { title: about, why: 'Look.' }],
  [
    { title: 'Mine', headline: 'Begin' },
    { title: 'Begin', why: watch },
  ],
])('A copy with %j takes only its missing texts from the scenario', async (changes, texts) => {
  const page = await openCopy(changes);
  page.showDescription();
  expect(shownHeadlineOf(page.store.getState(), en)).toMatchObject(texts);
});

it('A class contains an unchanged scenario once the teacher has acted in it', async () => {
  const page = await openCopy({});
  page.dispatch({ do: 'kill', node: 'S1' });
  expect(itemOfCurrentRun(page)).toHaveProperty('run');
});
