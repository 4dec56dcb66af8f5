// @module-tag slow
import { expect, it } from 'vitest';
import type { Moment } from '../../src/core/history/moment.js';
import type { World } from '../../src/core/simulation/world.js';
import { enStory } from '../../src/i18n/en/story.js';
import { en } from '../../src/i18n/en/words.js';
import { formatStoryEvent } from '../../src/i18n/format-story-event.js';
import { mainEventsOf } from '../../src/teaching/story/main-events.js';
import { runCount } from '../support/sample-size.js';
import { runsOfEveryKind, scriptedWorlds } from './runs.js';
import { scenesOf } from './scene.js';

const RUNS = runCount(5, 20);

/** The leader, S3, gets a read. Before it answers, both followers forward the same read to it. */
const readsAtEveryServer = (): Iterable<World> =>
  scriptedWorlds(
    {
      seed: 1,
      agenda: ['S3', 'S1', 'S2'].map((to) => ({
        at: 500,
        command: { do: 'request', to, command: 'GET x' },
      })),
    },
    200,
  );

it('Story names the server that answered a read, and the server that forwarded it', () => {
  const rows: {
    place: string;
    detail: string | undefined;
    expected: string;
    isForwarded: boolean;
  }[] = [];
  for (const { name, worlds } of [
    { name: 'three reads', worlds: readsAtEveryServer() },
    ...runsOfEveryKind(RUNS),
  ]) {
    for (const scene of scenesOf(worlds)) {
      if (!scene.after.event.facts.some(({ kind }) => kind === 'client-answered')) continue;
      const { exchange } = scene;
      const relayed = exchange?.path === '/request' && exchange.phase === 'reply' ? exchange : null;
      for (const item of mainEventsOf((scene.moment as Moment).feed).items) {
        if (item.event !== scene.after.events || item.read === undefined) continue;
        rows.push({
          place: `${name}, event ${item.event}`,
          detail: formatStoryEvent(item, enStory, en.facts).detail,
          expected: relayed
            ? enStory.lines.forwardedAndAnswered(relayed.from, relayed.to)
            : enStory.lines.answeredBy(scene.actor),
          isForwarded: Boolean(relayed),
        });
      }
    }
  }
  expect(new Set(rows.map(({ isForwarded }) => isForwarded))).toEqual(new Set([true, false]));
  expect(rows.filter(({ detail, expected }) => detail !== expected)).toEqual([]);
}, 0);
