import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { isBuiltInChallenge } from '../../src/teaching/scenarios/challenge-names.js';
import type { ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import type { Tour } from './tour.js';

const DEVICES = ['projector', 'laptop', 'phone'] as const;

/** Ends a tour that makes no progress. No scenario or lesson has this many views. */
const MAX_VIEWS = 150;

const PLAYING = ':is(.play, .pause) .lucide-pause';

/** Matches while a lesson plays to the end of a step, but not while it plays up to the learner's action. */
const PLAYING_TO_STEP_END = `body:has(${PLAYING}) .lesson-controls .forward`;

/**
 * Presses a key, if one is given, and then skips the playback if `skippable` matches. Both happen before the next
 * frame, so that the result does not depend on the machine's speed.
 */
async function pressAndSkip(page: Page, key: string | null, skippable: string): Promise<void> {
  await page.evaluate(
    async ([firstKey, selector]) => {
      const target = document.body;
      const press = (name: string) =>
        target.dispatchEvent(new KeyboardEvent('keydown', { key: name, bubbles: true }));
      if (firstKey !== null) press(firstKey);
      // React renders in a microtask.
      await Promise.resolve();
      if (document.querySelector(selector) !== null) press('PageDown');
    },
    [key, skippable] as const,
  );
  await page.waitForFunction((selector) => !document.querySelector(selector), PLAYING, {
    timeout: 90_000,
  });
}

const has = async (page: Page, selector: string) => (await page.locator(selector).count()) > 0;

/** Draws only the start, because a challenge has no stops. */
const visitChallenge: Tour['visit'] = (_, camera) => camera.takePicture('start');

/** Draws the start, each stop and the end. */
export const visitScenario: Tour['visit'] = async ({ page }, camera) => {
  await page.locator('.scenario-buttons').waitFor({ state: 'attached' });
  await camera.takePicture('start');
  for (let stop = 1; stop < MAX_VIEWS; stop++) {
    await pressAndSkip(page, 'PageDown', PLAYING);
    const hasEnded = await has(page, '.scenario-buttons .lucide-rotate-ccw');
    await camera.takePicture(hasEnded ? 'end' : `stop-${stop}`);
    if (hasEnded) return;
  }
  throw new Error('The scenario did not end.');
};

/** Draws each step whenever it waits for the learner, who always chooses the first answer. */
export const visitLesson: Tour['visit'] = async ({ page }, camera) => {
  const stepNumber = page.locator('.step-number');
  await stepNumber.waitFor({ state: 'attached' });
  await pressAndSkip(page, null, PLAYING_TO_STEP_END);
  const steps: number[] = [];
  while (steps.length < MAX_VIEWS) {
    const step = Number((await stepNumber.textContent())?.match(/\d+/)?.[0]);
    steps.push(step);
    await camera.takePicture(`step-${step}.${steps.length - steps.indexOf(step)}`);
    if (await has(page, '.lesson-summary')) return;
    const key = (await has(page, '.lesson-card .answers')) ? '1' : 'PageDown';
    await pressAndSkip(page, key, PLAYING_TO_STEP_END);
  }
  throw new Error('The lesson did not end.');
};

/** Lists a tour on each device for every scenario and lesson that any of the built sites has. */
export function listStopTours(siteFolders: readonly string[], language: string): Tour[] {
  return Object.entries({ lesson: visitLesson, scenario: visitScenario }).flatMap(
    ([kind, visit]) => {
      const names = new Set(siteFolders.flatMap((folder) => readdirSync(join(folder, kind))));
      return [...names].flatMap((name) =>
        DEVICES.map((window) => ({
          subject: `${kind}-${name}`,
          window,
          address: `/${kind}/${name}/?lang=${language}${window === 'projector' ? '&present=yes' : ''}`,
          visit:
            kind === 'scenario' && isBuiltInChallenge(name as ScenarioName)
              ? visitChallenge
              : visit,
        })),
      );
    },
  );
}
