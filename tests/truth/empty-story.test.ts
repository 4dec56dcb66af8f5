import { createElement } from 'react';
import { beforeAll, expect, it } from 'vitest';
import { StoryList } from '../../src/app/features/panels/story/story-list.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { roleOf } from '../../src/core/raft/node.js';
import type { Origin, World } from '../../src/core/simulation/world.js';
import { enStory } from '../../src/i18n/en/story.js';
import { loadLanguage } from '../../src/i18n/languages.js';
import { filterOfScope } from '../../src/teaching/story/story-filter.js';
import { continuedOrigin, logsFromDigits } from '../support/continued-logs.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderInPage } from '../support/render-in-page.js';

beforeAll(() => loadLanguage('en'));

const ledByS1 = (logs: string): Origin =>
  continuedOrigin({ logs: logsFromDigits(logs), currentTerms: 3, leader: 0 });

const storyOf = (page: Raftarium): string =>
  renderInPage(page, createElement(StoryList, { filter: filterOfScope('main'), follows: false }));

/** What the servers store, apart from their timers. */
const stateOf = ({ servers }: World): string =>
  JSON.stringify(
    servers.map(({ node }) => [
      roleOf(node),
      node.candidacy?.granted,
      node.leaderId,
      node.commitIndex,
      node.leadership?.nextIndex,
      node.leadership?.matchIndex,
    ]),
  );

const termsAndLogsOf = ({ servers }: World): string =>
  JSON.stringify(servers.map(({ node }) => [node.currentTerm, [...node.log]]));

it.each<[string, () => Origin]>([
  ['a long repair', () => ledByS1('111333333|111222222|111')],
  ['a leader’s first heartbeats', () => ledByS1('11|11|11')],
  ['a pre-vote', () => ({ seed: 1, capabilities: ['pre-vote'] })],
])('During %s, Story says that nothing has happened only until a server changes', (_, origin) => {
  const page = createRaftarium(origin(), returningVisitorPreferences);
  const first = page.playhead().moment.world;
  expect(storyOf(page)).toContain(enStory.empty);
  const stories: string[] = [];
  for (let step = 0; step < 4; step++) {
    page.stepOver(1);
    page.finishStepAnimation();
    const { world } = page.branch().tip;
    if (termsAndLogsOf(world) !== termsAndLogsOf(first)) break;
    if (stateOf(world) !== stateOf(first)) stories.push(storyOf(page));
  }
  expect(stories).not.toEqual([]);
  for (const story of stories) {
    expect(story).not.toContain(enStory.empty);
    expect(story).toContain(enStory.noMainEvent);
    expect(story).toContain('story-row');
  }
});

it('Story lists only main events once there is one', () => {
  const page = createRaftarium(ledByS1('1133|1122|11'), returningVisitorPreferences);
  page.seekBy(500);
  const story = storyOf(page);
  expect(story).toContain(enStory.outcomes.caughtUp(['S2', 'S3'], 'S1'));
  expect(story).not.toContain(enStory.noMainEvent);
  expect(story).not.toContain('rejects');
});
