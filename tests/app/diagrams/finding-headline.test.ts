import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineSourceOf } from '../../../src/app/diagrams/headline/headline-source.js';
import { describeMomentChange } from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { shownHeadlineOf } from '../../../src/app/features/course/scenarios/shown-headline.js';
import { openCorrectedBranch } from '../../../src/app/features/real-systems/recordings/open-corrected-branch.js';
import { servePostMessageApi } from '../../../src/app/features/sharing/embed/post-message-api.js';
import { PictureHeadline } from '../../../src/app/features/sharing/export/picture-headline.js';
import { createScratchPage } from '../../../src/app/features/sharing/export/scratch-page.js';
import { HeadlineBar } from '../../../src/app/shell/headline/headline-bar.js';
import { createConsoleApi } from '../../../src/app/store/console-api.js';
import { openTraceFiles } from '../../../src/app/store/runs/open-traces.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { JudgeFinding } from '../../../src/external/judge/finding.js';
import {
  formatFinding,
  formatFindingRule,
  traceFindingWords,
} from '../../../src/i18n/catalogs/trace-findings.js';
import { en } from '../../../src/i18n/en/words.js';
import { loadAllLanguages, loadedWords, type Language } from '../../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';
import { textOfClass } from '../../support/rendered-replication.js';
import { recordedRunOf } from '../../support/recorded-run.js';

beforeAll(loadAllLanguages);
afterEach(() => void vi.unstubAllGlobals());

/** Opens a sample recording, paused at an event or else at its worst finding. */
async function openSample(name: string, event?: number): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const text = readFileSync(`tests/external/judge/samples/${name}.ndjson`, 'utf8');
  expect(await openTraceFiles(page, [{ name, text }])).toEqual([]);
  if (event !== undefined) page.seekEvent(event);
  return page;
}

const findingOf = (page: Raftarium): JudgeFinding =>
  recordedRunOf(page).findingAt(page.playhead().moment.world.events)!;

/** Joins texts without their spaces, because markup and line-breaking rules change those. */
const compact = (...texts: readonly (string | undefined)[]): string =>
  texts.join('').replaceAll(/\s/g, '');

const findingTextOf = (page: Raftarium, language: Language = 'en'): string =>
  compact(
    formatFinding(findingOf(page), language, ({ place }) =>
      traceFindingWords[language].place(place, null),
    ),
  );

const findingWithRuleOf = (page: Raftarium): string =>
  compact(findingTextOf(page), formatFindingRule(findingOf(page), 'en'));

const renderedTextOf = (html: string): string =>
  compact(textOfClass(html, 'headline').replaceAll('&#x27;', "'"));

describe.each([
  { sample: 'vote-forgotten', event: 83, style: 'by-run' },
  // This finding's event also violates a safety property.
  { sample: 'half', event: 13, style: 'by-broken' },
])('The finding in $sample', ({ sample, event, style }) => {
  it('is the headline of the page, with its rule', async () => {
    const page = await openSample(sample, event);
    const html = renderInPage(page, createElement(HeadlineBar));
    expect(renderedTextOf(html)).toContain(findingWithRuleOf(page));
    expect(html).toContain(`headline-bar ${style}`);
  });

  it.each(['en', 'zh'] as const)(
    'is the headline of the lecturer’s window in %s',
    async (language) => {
      const page = await openSample(sample, event);
      const { title, why } = shownHeadlineOf(page.store.getState(), loadedWords(language));
      expect(compact(title, why)).toBe(findingTextOf(page, language));
    },
  );

  it('is the headline of a picture, which is made from a copy of the run', async () => {
    const page = await openSample(sample, event);
    const html = renderInPage(createScratchPage(page), createElement(PictureHeadline));
    expect(renderedTextOf(html)).toBe(findingWithRuleOf(page));
  });

  it('is reported by an embed', async () => {
    const page = await openSample(sample, event);
    vi.stubGlobal('window', new EventTarget());
    const postMessage = vi.fn<(message: { sentence: string; why: string }) => void>();
    servePostMessageApi({ postMessage } as unknown as Window, page, createConsoleApi(page), null);
    const { sentence, why } = postMessage.mock.calls[0]![0];
    expect(compact(sentence, why)).toBe(findingTextOf(page));
  });

  it('is announced when the user moves to its event', async () => {
    const page = await openSample(sample, event);
    page.seekEvent(event - 1);
    const before = page.store.getState();
    page.seekEvent(event);
    expect(compact(describeMomentChange(page.store.getState(), before, en)!)).toContain(
      findingTextOf(page),
    );
  });
});

const isShown = (page: Raftarium): boolean =>
  headlineSourceOf(page.store.getState()).kind === 'finding';

describe('A finding', () => {
  it('is not the headline of the event before it', async () => {
    const page = await openSample('half');
    page.seekEvent(page.playhead().moment.world.events - 1);
    expect(isShown(page)).toBe(false);
  });

  it('is not the headline during playback', async () => {
    const { store } = await openSample('half');
    expect(headlineSourceOf({ ...store.getState(), playing: true }).kind).toBe('episode');
  });

  it('is not the headline of the same event on the corrected branch', async () => {
    const page = await openSample('half');
    const { events } = page.playhead().moment.world;
    openCorrectedBranch(page, recordedRunOf(page), findingOf(page).step, 'Corrected');
    page.seekEvent(events);
    expect([page.branch().id, page.playhead().moment.world.events, isShown(page)]).toEqual([
      1,
      events,
      false,
    ]);
  });

  it('stays when the recording gets another description', async () => {
    const page = await openSample('half');
    page.setRunDescription({ name: null, title: 'Week 6', watch: null, expect: null });
    const { title, why } = currentHeadline(page.store.getState(), en);
    expect(compact(title, why)).toBe(findingTextOf(page));
  });
});
