import { afterEach, expect, test, vi } from 'vitest';
import {
  createScratchPage,
  showStop,
  showEditedStop,
} from '../../../../../src/app/features/sharing/export/scratch-page.js';
import { currentRunPart } from '../../../../../src/app/features/sharing/hand-out/current-run-part.js';
import {
  stopsToPrint,
  type HandOutPart,
} from '../../../../../src/app/features/sharing/hand-out/hand-out-pages.js';
import { handOutPartOfItem } from '../../../../../src/app/features/sharing/hand-out/class-part.js';
import { showStops } from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { activeStops, currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { createStopLinker } from '../../../../../src/app/features/sharing/hand-out/stop-links.js';
import { openRunDocumentWithProgress } from '../../../../../src/app/store/runs/run-document.js';
import { decodeRunLink } from '../../../../../src/formats/run-link.js';
import { answerOnSlide } from '../../../../../src/teaching/log-questions/log-sheet.js';
import { openMovesAsItem, textAtStop } from '../../../../support/drafted-class.js';
import { scenarioAt } from '../../../../support/opened-scenario.js';

async function opened(part: HandOutPart, page = scenarioAt('figure-8')): Promise<Raftarium> {
  const scratch = createScratchPage(page);
  await part.open(scratch);
  return scratch;
}

afterEach(() => vi.unstubAllGlobals());

test('prints every stop of the open scenario', async () => {
  const page = scenarioAt('figure-8');
  expect(stopsToPrint(await opened(currentRunPart('Run'), page))).toEqual(
    activeStops(page.store.getState()),
  );
});

test('prints an own run from its start when the playhead is at its end', async () => {
  const page = scenarioAt('figure-8');
  page.returnToFreePlay();
  page.seekBy(1000);
  const stops = stopsToPrint(await opened(currentRunPart('Run'), page));
  expect(stops.filter((stop) => stop !== null && stop.at < 500).length).toBeGreaterThan(1);
  expect(page.store.getState().runDescription).toBeNull();
});

test('shows an edited stop without playing the run on the page', () => {
  const page = scenarioAt('figure-8');
  const { tip } = page.branch();
  const edited = { ...activeStops(page.store.getState())[2]!, title: 'Who wins?' };
  const scratch = createScratchPage(page);
  showStops(page, 'Mine', activeStops(page.store.getState()).with(2, edited));
  showEditedStop(scratch, page, edited);
  expect(currentStop(scratch.store.getState())).toEqual(edited);
  expect(page.branch().tip).toBe(tip);
});

test('links a drafted stop to its moment and its headline', async () => {
  const page = await openMovesAsItem([400]);
  vi.stubGlobal('window', { location: new URL('https://raftarium.example/') });
  vi.stubGlobal('document', { baseURI: window.location.href, querySelector: () => null });
  const createLink = createStopLinker(page, 'Run');
  for (const stop of activeStops(page.store.getState()).slice(1)) {
    showStop(page, stop);
    const decoded = await decodeRunLink((await createLink())!.split('#run=')[1]!);
    const reader = scenarioAt('figure-8');
    if (decoded.ok) await openRunDocumentWithProgress(reader, decoded.value);
    expect(reader.playhead().moment.world.events).toBe(stop.events);
    expect(textAtStop(reader.store.getState())).toEqual(textAtStop(page.store.getState()));
  }
});

test.each([
  ['1,1/1/1', [null, 'occur', 'elect', 'safe']],
  ['1,1/1/1&hide=elect', [null, 'occur', 'safe']],
  ['1,2/2,2/1', [null, 'occur']],
])('gives the logs %s a page, and one for each answer that is not hidden', (logs, pages) => {
  expect(
    handOutPartOfItem({ title: 'Logs', logs }, 'Logs').logSlides?.().map(answerOnSlide),
  ).toEqual(pages);
});

test('gives a lesson one page, and saves no progress in it', async () => {
  const setItem = vi.fn<Storage['setItem']>();
  vi.stubGlobal('localStorage', { getItem: () => null, setItem });
  expect(stopsToPrint(await opened(handOutPartOfItem({ lesson: 'leader' }, 'Lesson')))).toEqual([
    null,
  ]);
  expect(setItem).not.toHaveBeenCalled();
});

test('refuses a damaged item instead of printing an empty cluster', async () => {
  await expect(opened(handOutPartOfItem({ title: 'Run', run: {} }, 'Run'))).rejects.toThrow(
    'not-a-run',
  );
});
