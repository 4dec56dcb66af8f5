// @module-tag slow
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import {
  describeMomentChange,
  describeNewHeadline,
} from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { enStory } from '../../../src/i18n/en/story.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatStoryEvent } from '../../../src/i18n/format-story-event.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { outcomePattern } from '../../support/words.js';

const send = (command: string) => ({ do: 'request', to: 'S1', command }) as const;
const returned = (key: string, value: string): RegExp =>
  outcomePattern('read-returned', { key, value });

/** Opens a run in which the leader S1 has committed a city, and then gives the commands. */
function openWith(...commands: readonly SimulationCommand[]): Raftarium {
  const page = createRaftarium(
    {
      seed: 1,
      nodes: 3,
      capabilities: ['lease-reads'],
      agenda: [
        { at: 149, command: { do: 'time-out', node: 'S1' } },
        { at: 300, command: send('SET city = Paris') },
      ],
    },
    returningVisitorPreferences,
  );
  page.seekBy(500);
  page.dispatchAll(commands);
  return page;
}

/** Plays for 30 seconds of real time. Returns the headlines that a screen reader gets, including the first. */
function listen(page: Raftarium): string {
  page.play();
  const { title, why } = currentHeadline(page.store.getState(), en);
  const heard = [title, why];
  for (let now = 100; now < 30_000; now += 100) {
    const before = page.store.getState();
    page.tick(100, now);
    heard.push(describeNewHeadline(before, page.store.getState(), en) ?? '');
  }
  return heard.join(' ');
}

/** Takes 20 steps. Returns the paused headlines that a screen reader gets, including the first. */
function stepThrough(page: Raftarium): string {
  page.pause();
  const heard = [currentHeadline(page.store.getState(), en).title];
  for (let step = 0; step < 20; step++) {
    const before = page.store.getState();
    page.stepOver(1);
    // At rest, the headline describes the whole cluster instead of a step.
    if (page.store.getState().span === null) break;
    heard.push(describeMomentChange(page.store.getState(), before, en) ?? '');
  }
  return heard.join(' ');
}

const storyOf = (page: Raftarium): string =>
  mainEventsOf(page.playhead().moment.feed)
    .items.map((item) => `${formatStoryEvent(item, enStory, en.facts).text}.`)
    .join(' ');

describe.each(['log', 'index', 'lease', 'local'] as const)('A read by %s', (read) => {
  describe.each(['S1', 'S2'])('at %s', (to) => {
    const get = (key: string): SimulationCommand => ({ ...send(`GET ${key}`), to, read });

    it.each([
      ['city', returned('city', 'Paris')],
      ['name', outcomePattern('read-returned-nothing', { key: 'name' })],
    ])('leaves the result for %s in the title and in Story', (key, result) => {
      const page = openWith(get(key));
      expect(listen(page)).toMatch(result);
      expect(currentHeadline(page.store.getState(), en).title).toMatch(result);
      expect(storyOf(page)).toMatch(result);
    });

    it('has a step that gives its result', () => {
      expect(stepThrough(openWith(get('city')))).toMatch(returned('city', 'Paris'));
    });

    it('is not shown under writes that were sent after its answer, and stays in Story', () => {
      const writes = [1, 2, 3, 4, 5].map((value) => send(`SET x = ${value}`));
      const page = openWith(...writes, get('city'), ...writes);
      const isAnswered = returned('city', 'Paris').test(storyOf(page));
      const isHeard = listen(page).includes('Paris');
      expect(isAnswered && isHeard).toBe(false);
      expect(storyOf(page)).toMatch(returned('city', 'Paris'));
    });
  });
});

it('A step that answers several requests gives the last read’s result, and Story has both', () => {
  const get = { ...send('GET city'), read: 'log' } as const;
  const page = openWith(send('SET x = 1'), get, send('SET city = Rome'), get);
  expect(stepThrough(page)).toMatch(returned('city', 'Rome'));
  expect(storyOf(page)).toMatch(returned('city', 'Paris'));
  expect(storyOf(page)).toMatch(returned('city', 'Rome'));
});
