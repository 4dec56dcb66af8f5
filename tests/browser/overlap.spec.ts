import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { readScenario } from '../../src/teaching/scenarios/document.js';
import {
  challenges,
  scenarioNames,
  type ScenarioName,
} from '../../src/teaching/scenarios/names.js';
import { play } from '../../src/teaching/scenarios/play.js';
import type { World } from '../../src/core/simulation/world.js';
import { IS_SOAK } from './support/looks.js';
import { overlaps } from './support/overlap.js';
import { expect, test } from './support/test.js';
import { WINDOWS } from './support/windows.js';
import { spoiltWriting } from './support/writing.js';

/** Times with much text in little space. They are checked in every window size. */
const WORDY: Readonly<Partial<Record<ScenarioName, readonly number[]>>> = {
  'first-election': [0],
  'minority-leader': [750],
  'figure-8-mistake': [500, 645, 3000],
};

/** Each of two tests takes half of its language's window sizes. */
const PARTS = [0, 1];

/** Each window size is checked in one language, and each scenario in one size. A soak checks all combinations. */
const APART = IS_SOAK ? 1 : WINDOWS.length;

for (const [turn, locale] of ['zh-CN', 'en'].entries()) {
  test.describe(`In ${locale}`, () => {
    test.use({ locale, contextOptions: { reducedMotion: 'reduce' } });

    for (const part of PARTS) {
      const own = WINDOWS.filter((_, i) => IS_SOAK || i % 2 === turn);
      const windows = own.filter((_, i) => i % PARTS.length === part);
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
          for (const { name, wordy, times } of shownIn(WINDOWS.indexOf(size))) {
            await page.evaluate(`location.hash = '#scenario=${name}'`);
            await page.waitForURL(`**/scenario/${name}/**`);
            // The stage for a cluster with capabilities may still be loading.
            await page.waitForFunction(() =>
              document.querySelector('.stage-box .disc')?.checkVisibility(),
            );
            for (const time of times) {
              await app.seek(time);
              await app.drawn();
              for (const what of await spoilt(page, wordy.includes(time)))
                found.push(`#scenario=${name} at ${time} ms, ${width} × ${height}: ${what}`);
            }
          }
        }
        expect(found).toEqual([]);
      });
    }
  });
}

/** The scenarios and times to check in the window size with this index. */
function shownIn(turn: number) {
  return scenarioNames.flatMap((name, i) => {
    const wordy = WORDY[name] ?? [];
    const times = new Set([...wordy, ...((i + turn) % APART === 0 ? busiest(name) : [])]);
    return times.size === 0 ? [] : [{ name, wordy, times }];
  });
}

async function spoilt(page: Page, isWordy: boolean): Promise<readonly string[]> {
  return [...(await overlaps(page)), ...(isWordy ? await spoiltWriting(page) : [])];
}

/** The times at which most messages are in flight, and most nodes are candidates. */
function busiest(name: ScenarioName): readonly number[] {
  const times = known.get(name) ?? findBusiest(name);
  known.set(name, times);
  return times;
}

const known = new Map<ScenarioName, readonly number[]>();

function findBusiest(name: ScenarioName): readonly number[] {
  const folder = name in challenges ? 'challenges' : 'library';
  const scenario = readScenario(
    JSON.parse(readFileSync(`src/teaching/scenarios/${folder}/${name}.json`, 'utf8')),
  );
  if (!scenario.ok) throw new Error(`${name} cannot be read`);
  const worlds: World[] = [];
  let last: World | null = null;
  const look = ({ world }: { readonly world: World }) => {
    const missing = Math.ceil(Math.min(world.time, END) / STRIDE) - worlds.length;
    for (let i = 0; i < missing; i++) worlds.push(last ?? world);
    last = world;
  };
  play(scenario.value, [], look, END);
  const most = (count: (world: World) => number) => {
    const counts = worlds.map(count);
    return STRIDE * counts.indexOf(Math.max(...counts));
  };
  return [
    most(({ exchanges }) => exchanges.length),
    most(({ servers }) => servers.filter(({ node }) => node.candidacy !== null).length),
  ];
}

/** In ms: the end of the part that is checked, and the interval between checks. */
const END = 3000;
const STRIDE = 30;
