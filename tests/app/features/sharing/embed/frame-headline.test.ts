import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import {
  activeLessonStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { servePostMessageApi } from '../../../../../src/app/features/sharing/embed/post-message-api.js';
import { createConsoleApi } from '../../../../../src/app/store/console-api.js';
import { activeStops } from '../../../../../src/app/store/playback/scenario-stops.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import { localizeText } from '../../../../../src/i18n/localized-text.js';
import { scenarioAt } from '../../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { crash, timeOut, write } from '../../../../support/short-runs.js';

beforeAll(() => loadLanguage('en'));
afterEach(() => void vi.unstubAllGlobals());

/** Returns the message that a frame sends when it is ready. */
function reportOf(page: Raftarium): unknown {
  vi.stubGlobal('window', new EventTarget());
  const postMessage = vi.fn<(message: unknown) => void>();
  servePostMessageApi({ postMessage } as unknown as Window, page, createConsoleApi(page), null);
  return postMessage.mock.calls[0]![0];
}

it('reports a scenario’s description at its start, and the author’s text at each stop', () => {
  const page = scenarioAt('first-election');
  expect(reportOf(page)).toMatchObject({ why: enScenarios.descriptions['first-election'].watch });
  for (const stop of activeStops(page.store.getState()).slice(1)) {
    page.goToStop(stop);
    expect(reportOf(page)).toMatchObject({
      sentence: localizeText(stop.title!, 'en'),
      why: localizeText(stop.why!, 'en'),
    });
  }
});

it('reports the note that replaces the reason after a crash', () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.pause();
  page.dispatch(timeOut('S1'));
  page.seekBy(100);
  for (const command of [write(1), crash('S1')]) page.dispatch(command);
  expect(reportOf(page)).toMatchObject({ why: en.headline.stillInFlight('S1') });
});

it('reports a lesson’s open question, even under a note, and not the run’s headline', async () => {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openLessonByName(page, 'five-logs');
  openLessonStep(page, page.store.getState().runDescription!, 4);
  const { ask, say = '' } = activeLessonStep(page.store.getState())!.step;
  const question = { sentence: localizeText(ask!, 'en'), why: localizeText(say, 'en') };
  expect(reportOf(page)).toMatchObject(question);
  page.setSenderNote('Look at S1.');
  expect(reportOf(page)).toMatchObject(question);
});
