import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { parseScenario } from '../../src/formats/run-file.js';
import { FEWEST_STEPS_BY_CHALLENGE } from '../../src/teaching/scenarios/challenge-names.js';
import { SCENARIO_NAMES, type ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { playScenario } from '../../src/teaching/scenarios/play-scenario.js';
import type { World } from '../../src/core/simulation/world.js';
import { IS_SOAK } from '../support/sample-size.js';
import { findStageOverlaps } from './support/stage-overlap.js';
import { waitForSteadyLayout } from './support/steady-layout.js';
import { expect, test } from './support/fixtures.js';
import { WINDOW_SIZES } from './support/window-sizes.js';
import { findUnreadableText } from './support/unreadable-text.js';

/** Times with much text in little space. They are checked in every window size. */
const TEXT_HEAVY_TIMES: Readonly<Partial<Record<ScenarioName, readonly number[]>>> = {
  'first-election': [0],
  'minority-leader': [750],
  'figure-8-mistake': [500, 645, 3000],
};

/** Each of two tests takes half of its language's window sizes. */
const PARTS = [0, 1];

/** Each window size is checked in one language, and each scenario in one size. A soak checks all combinations. */
const SCENARIO_STRIDE = IS_SOAK ? 1 : WINDOW_SIZES.length;

for (const [localeIndex, locale] of ['zh-CN', 'en'].entries()) {
  test.describe(`In ${locale}`, () => {
    test.use({ locale, contextOptions: { reducedMotion: 'reduce' } });

    for (const part of PARTS) {
      const localeWindows = WINDOW_SIZES.filter((_, i) => IS_SOAK || i % 2 === localeIndex);
      const windows = localeWindows.filter((_, i) => i % PARTS.length === part);
      const widths = windows.map(([width]) => width).join(', ');

      test(`nothing on the stage overlaps, and no text is cut off, at widths of ${widths} px`, async ({
        app,
        page,
      }) => {
        await app.open();
        const found: string[] = [];
        // Resizing a window takes longer than opening a scenario.
        for (const size of windows) {
          const [width, height] = size;
          await page.setViewportSize({ width, height });
          for (const { name, wordy, times } of casesForWindow(WINDOW_SIZES.indexOf(size))) {
            await page.evaluate(`location.hash = '#scenario=${name}'`);
            await page.waitForURL(`**/scenario/${name}/**`);
            // Some scenarios open in Replication.
            await page.locator('.tab-cluster').dispatchEvent('click');
            // The stage for a cluster with capabilities may still be loading.
            await page.waitForFunction(() =>
              document.querySelector('.stage-box .disc')?.checkVisibility(),
            );
            for (const time of times) {
              await app.seek(time);
              await waitForSteadyLayout(page);
              for (const problem of await findLayoutProblems(page, wordy.includes(time)))
                found.push(`#scenario=${name} at ${time} ms, ${width} × ${height}: ${problem}`);
            }
          }
        }
        expect(found).toEqual([]);
      });
    }
  });
}

test('All six replies of a split vote are drawn with their signs, and one has a label', async ({
  app,
  page,
}) => {
  await app.open('/scenario/split-vote/?play=no');
  await app.seek(124);
  await expect(page.locator('.stage .message:has(> .anchor[points]) .sign')).toHaveCount(6);
  await expect(page.locator('.stage .message-label[opacity="1.0"]')).toHaveCount(1);
});

/** The scenarios and times to check in the window size with this index. */
function casesForWindow(windowIndex: number) {
  return SCENARIO_NAMES.flatMap((name, i) => {
    const wordy = TEXT_HEAVY_TIMES[name] ?? [];
    const times = new Set([
      ...wordy,
      ...((i + windowIndex) % SCENARIO_STRIDE === 0 ? busiestTimes(name) : []),
    ]);
    return times.size === 0 ? [] : [{ name, wordy, times }];
  });
}

async function findLayoutProblems(page: Page, checksText: boolean): Promise<readonly string[]> {
  return [
    ...(await findStageOverlaps(page)),
    ...(checksText ? await findUnreadableText(page) : []),
  ];
}

/** The times at which most messages are in flight, and most nodes are candidates. */
function busiestTimes(name: ScenarioName): readonly number[] {
  const times = busiestTimesCache.get(name) ?? findBusiestTimes(name);
  busiestTimesCache.set(name, times);
  return times;
}

const busiestTimesCache = new Map<ScenarioName, readonly number[]>();

function findBusiestTimes(name: ScenarioName): readonly number[] {
  const folder = name in FEWEST_STEPS_BY_CHALLENGE ? 'challenges' : 'library';
  const scenario = parseScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/${folder}/${name}.json`, 'utf8')),
  );
  if (!scenario.ok) throw new Error(`${name} cannot be read`);
  const worlds: World[] = [];
  let last: World | null = null;
  const sampleWorld = ({ world }: { readonly world: World }) => {
    const missing = Math.ceil(Math.min(world.time, END_MS) / SAMPLE_INTERVAL_MS) - worlds.length;
    for (let i = 0; i < missing; i++) worlds.push(last ?? world);
    last = world;
  };
  playScenario(scenario.value, [], sampleWorld, END_MS);
  const timeOfMax = (count: (world: World) => number) => {
    // A challenge can have no event at all before the user acts.
    const counts = worlds.map(count);
    return SAMPLE_INTERVAL_MS * Math.max(0, counts.indexOf(Math.max(...counts)));
  };
  return [
    timeOfMax(({ exchanges }) => exchanges.length),
    timeOfMax(({ servers }) => servers.filter(({ node }) => node.candidacy !== null).length),
  ];
}

/** In ms: the end of the part that is checked, and the interval between checks. */
const END_MS = 3000;
const SAMPLE_INTERVAL_MS = 30;
