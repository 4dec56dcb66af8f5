import { createElement } from 'react';
import { expect, it } from 'vitest';
import { StoryList } from '../../../../../src/app/features/panels/story/story-list.js';
import { listSummaryRows } from '../../../../../src/app/features/panels/story/summary-rows.js';
import { historyOfBranch } from '../../../../../src/app/store/state/playhead.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { renderInPage } from '../../../../support/render-in-page.js';
import { filterOfScope } from '../../../../../src/teaching/story/story-filter.js';
import {
  repairAll,
  crashLeader,
  titleIn,
  writeOf,
  giveLecture,
} from '../../../../support/live-lecture.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { crash } from '../../../../support/short-runs.js';

const storyOf = (page: Raftarium): string =>
  renderInPage(page, createElement(StoryList, { filter: filterOfScope('main'), follows: false }))
    .replaceAll(/<button[^>]*aria-current[^>]*>/g, 'CURRENT ')
    .replaceAll('</li>', '\n')
    .replaceAll(/<[^>]+>/g, '')
    .replaceAll(/[^\S\n]/g, ' ');

it('lists a split vote, and later reaches its row, at the same step as the headline', () => {
  const { page } = giveLecture({ seed: 303, nodes: 5 }, writeOf('SET x = 1'));
  page.dispatch(crash(findLeader(page.playhead().moment.world)!.id));
  while (!titleIn(page.store.getState()).startsWith('Split vote')) {
    expect(storyOf(page)).not.toContain('split vote');
    page.stepOver(1);
  }
  expect(storyOf(page)).toMatch(/CURRENT .*split vote/);
  page.stepOver(-1);
  expect(storyOf(page)).not.toMatch(/CURRENT .*split vote/);
});

it('lists a conclusion before the next action, and a repair only once', () => {
  const demonstrations = [crashLeader, writeOf('SET x = 1'), repairAll];
  const story = storyOf(giveLecture({ seed: 1, nodes: 3 }, ...demonstrations).page);
  expect(story).toMatch(/took over.*\n.*sends x = 1/);
  expect(story.match(/caught up/g)).toHaveLength(1);
});

it('drops a conclusion that it has found ahead if the user acts before it', () => {
  const { page } = giveLecture({ seed: 1, nodes: 3 }, writeOf('SET x = 1'));
  page.dispatch(crash(findLeader(page.playhead().moment.world)!.id));
  const found = () => listSummaryRows(page.branch(), historyOfBranch(page.run(), page.branch().id));
  for (let ms = 0; ms < 1000 && found().length === 0; ms++) page.seekBy(1);
  const { event } = found().at(-1)!;
  expect(event).toBeGreaterThan(page.playhead().moment.world.events);
  page.sendClientRequest('SET x = 2');
  page.seekBy(500);
  expect(found().map((row) => row.event)).not.toContain(event);
});
