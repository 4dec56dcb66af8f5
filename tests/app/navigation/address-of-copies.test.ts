import { afterEach, expect, it, vi } from 'vitest';
import { openLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { openUserFiles } from '../../../src/app/features/explore/open-files/open-files.js';
import { updateStep } from '../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { syncRunWithBrowser } from '../../../src/app/navigation/run-url-and-storage-sync.js';
import { toRunDocument } from '../../../src/app/store/runs/run-document.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { scenarioToJson } from '../../../src/teaching/scenarios/scenario-document.js';
import { BrowserTab } from '../../support/browser-tab.js';

/** Opens the page at an address, which then follows the open run. */
async function openAt(hash: string): Promise<Raftarium> {
  const tab = new BrowserTab();
  await tab.load(hash);
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  Object.assign(document, { addEventListener() {}, querySelectorAll: () => [] });
  syncRunWithBrowser(tab.page, hash);
  return tab.page;
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each([
  [{}, '#scenario=leader-crash'],
  [{ seed: 77 }, ''],
])(
  'After a copy of a scenario with %j is opened, the address ends in "%s"',
  async (changes, hash) => {
    const page = await openAt('#scenario=leader-crash');
    const file = { ...(scenarioToJson(toRunDocument(page)) as object), ...changes };
    expect(await openUserFiles(page, [new File([JSON.stringify(file)], 'copy.json')])).toBe(true);
    expect(window.location.hash).toBe(hash);
  },
);

it('A built-in lesson loses its address when it is edited', async () => {
  const page = await openAt('#lesson=majority');
  expect(window.location.hash).toBe('#lesson=majority');
  updateStep(page, 0, { say: 'Mine' });
  expect(window.location.hash).toBe('');
});

it('A built-in lesson keeps its address at a later step, but does not hand it to another lesson', async () => {
  const page = await openAt('#lesson=majority');
  openLessonStep(page, page.store.getState().runDescription!, 3);
  expect(window.location.hash).toBe('#lesson=majority');
  await openLessonByName(page, 'one-two');
  expect(window.location.hash).not.toContain('majority');
});
