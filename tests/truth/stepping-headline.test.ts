import { expect, it } from 'vitest';
import { currentHeadline } from '../../src/app/diagrams/headline/current-headline.js';
import { headlineForMoment } from '../../src/app/diagrams/headline/headline-content.js';
import { isNotableEvent } from '../../src/app/store/playback/step-targets.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { en } from '../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { SEED } from '../support/seed.js';
import { createRandom, randomCommand } from './runs.js';

const RUNS = Number(process.env['RUNS'] ?? 20);
const STEPS = 60;

/** A vote also tells of the split that it belongs to. */
const SPLIT = /(?:Split vote|No candidate can win)[^.]*\./;

/** Returns the headlines of a random run that are not about their step. */
function findStrayHeadlines(seed: number): readonly string[] {
  const random = createRandom(seed);
  const origin = { seed, nodes: random.pick([3, 5]) };
  const page = createRaftarium(origin, returningVisitorPreferences, false);
  const stray: string[] = [];
  for (let step = 0; step < STEPS; step++) {
    if (random.chance(0.2)) page.dispatch(randomCommand(page.playhead().moment.world, random));
    const before = page.playhead().moment.world;
    page.stepOver(1);
    const state = page.store.getState();
    const { moment } = state;
    const { event, events } = moment.world;
    if (events === before.events || moment.safety.violations.length > 0) break;
    // The events of one ms share a picture.
    if (!isNotableEvent(moment) && moment.world.time === before.time) continue;
    const { title, why = '' } = currentHeadline(state, en);
    if (!isNotableEvent(moment) && title === headlineForMoment(moment, en, []).title) continue;
    const named = `${title} ${why.replace(SPLIT, '')}`.match(/S\d/g) ?? [];
    const isOwn =
      title === headlineForMoment(moment, en, event.facts).title &&
      !/Too few servers|asks for votes|to confirm/.test(`${title} ${why}`) &&
      named.every((id) => JSON.stringify(event).includes(id));
    if (!isOwn) stray.push(`seed ${seed}, event ${events}: ${title} ${why}`);
  }
  return stray;
}

it('A step’s headline is about its own event, or the present after a routine reply', () => {
  const seeds = Array.from({ length: RUNS }, (_, i) => SEED * 10_000 + i);
  expect(seeds.flatMap(findStrayHeadlines)).toEqual([]);
}, 0);
