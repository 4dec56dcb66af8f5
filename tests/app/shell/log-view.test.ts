import { createElement } from 'react';
import { beforeAll, expect, it } from 'vitest';
import { openLessonByName } from '../../../src/app/features/course/lesson/resume-lesson.js';
import { loadValues } from '../../../src/app/features/panels/values/lazy.js';
import { LogView } from '../../../src/app/shell/log-view.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { loadLanguage } from '../../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { renderInPage } from '../../support/render-in-page.js';

const partsOf = (page: Raftarium) =>
  renderInPage(page, createElement(LogView)).match(
    /(?<=class=")(log-view|enlarged-logs|log-rows|machines)(?=[" ])/g,
  );

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);

beforeAll(() => Promise.all([loadLanguage('en'), loadValues()]));

it('The logs are enlarged only in a lesson', async () => {
  const page = newPage();
  expect(partsOf(page)).toEqual(['log-view', 'log-rows']);
  await openLessonByName(page, 'write');
  expect(partsOf(page)).toEqual(['log-view', 'enlarged-logs', 'log-rows', 'machines']);
});

it('Values keeps the logs, and does not enlarge them in a lesson', async () => {
  const [own, lesson] = [newPage(), newPage()];
  await openLessonByName(lesson, 'write');
  for (const page of [own, lesson]) {
    page.showLogView('values');
    expect(partsOf(page)).toEqual(['log-view', 'log-rows', 'machines']);
  }
});

it('The logs are not repeated beside Replication', () => {
  const page = newPage();
  page.showView('replication');
  expect(partsOf(page)).toBeNull();
});
