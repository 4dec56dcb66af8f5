// @module-tag slow
/*
 * Records every step of the "Start here" scenarios in `transcripts/`. After an intended change, update the files with
 * `npx vitest run step-transcripts --update`, and read their diff.
 */
import { expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { STARTER_SCENARIOS } from '../../../../src/app/features/course/scenarios/scenario-order.js';
import { currentStop } from '../../../../src/app/store/playback/scenario-stops.js';
import type { Raftarium } from '../../../../src/app/store/store.js';
import { en, type Words } from '../../../../src/i18n/en/words.js';
import { scenarioAt } from '../../../support/opened-scenario.js';

/** A language in which each headline is its own key, so that rewording a text changes no transcript. */
const keys: Words = {
  ...en,
  facts: {
    ...en.facts,
    texts: {
      ...en.facts.texts,
      ...Object.fromEntries(Object.keys(en.facts.texts).map((key) => [key, key])),
      'servers-do': '{clause}',
      'servers-do-both': '{clause} + {next}',
      'steps-down-and': 'clause-steps-down + {clause}',
      'same-for': '{title}',
    },
  },
};

/** Returns the step's time, and its headline's key. A stop shows its author's text, so it is listed by its number. */
function describeStep(page: Raftarium): string {
  const state = page.store.getState();
  const stop = currentStop(state);
  const time = `${page.playhead().time} ms`.padStart(7);
  if (stop === null) return `${time}  ${currentHeadline(state, keys).title}\n`;
  return `${time}  [${stop.place === 'start' || stop.place === 'end' ? stop.place : `stop ${stop.number}`}]\n`;
}

it.each(STARTER_SCENARIOS)('The steps of %s match their transcript', async (name) => {
  const page = scenarioAt(name);
  let transcript = describeStep(page);
  while (page.store.getState().lastStop?.place !== 'end') {
    page.stepOver(1);
    transcript += describeStep(page);
  }
  await expect(transcript).toMatchFileSnapshot(`transcripts/${name}.txt`);
});
