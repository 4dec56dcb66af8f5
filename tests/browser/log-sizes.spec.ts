/* oxlint-disable unicorn/consistent-function-scoping -- A function that runs in the page cannot use this file's scope. */
/* Tries the logs in random windows. `SOAK=0` tries many more. */
import type { Frame, Page } from '@playwright/test';
import { randomLcg, range } from 'd3';
import { IS_SOAK } from '../support/sample-size.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { measureDiagrams } from './support/diagram-parts.js';
import { expect, test } from './support/fixtures.js';
import { findCoveredText } from './support/stage-overlap.js';
import { waitForSteadyLayout } from './support/steady-layout.js';

const TRIES = IS_SOAK ? 40 : 8;
const COMMANDS = ['x = 1', 'stock = 40', 'owner = bob', 'y = 2', 'seat = 12A'];
const MODES = { 'a page': '', 'a presentation': '&present=yes', 'an embed': '' };

type Mode = keyof typeof MODES;

async function open(page: Page, mode: Mode, path = '/'): Promise<Frame> {
  const address = `${path}?play=no${MODES[mode]}`;
  await page.route('/host', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<body style="margin:0"><iframe src="${address}" style="display:block;border:0;width:100vw;height:100vh"></iframe>`,
    }),
  );
  await page.goto(mode === 'an embed' ? '/host' : address);
  const frame = page.frames().at(-1)!;
  await frame.waitForFunction(() => 'raftarium' in window);
  return frame;
}

/** Returns a random case. Small windows are as likely as large ones, and an embed may be as low as its guide allows. */
function randomCase(random: () => number, mode: Mode) {
  const between = (least: number, most: number) => Math.round(least * (most / least) ** random());
  const width = between(320, 2560);
  const servers = 3 + Math.floor(5 * random());
  const isLow = mode === 'an embed' && width >= 480 && servers <= 5;
  const height = between(isLow ? 360 : 620, 1300);
  return { width, height, servers, entries: 1 + Math.floor(12 * random()), ms: between(2, 30) };
}

/** Starts a cluster in which S2 has missed entries and is back, and the last write is on its way. */
function scriptOf({ servers, entries, ms }: ReturnType<typeof randomCase>): string {
  const writes = range(entries).flatMap((i) => [
    ...(i === 1 ? [{ do: 'kill', node: 'S2' }] : []),
    ...(i === entries - 1 && i > 0 ? [{ do: 'restart', node: 'S2' }] : []),
    { do: 'request', to: 'leader', command: `SET ${COMMANDS[i % COMMANDS.length]}` },
    i === entries - 1 ? ms : 60,
  ]);
  return [
    { do: 'cluster', nodes: servers, preset: 'figure-2' },
    { do: 'time-out', node: 'S1' },
    90,
    ...writes,
  ]
    .map(
      (one) =>
        `await raftarium.${typeof one === 'number' ? 'advance' : 'dispatch'}(${JSON.stringify(one)});`,
    )
    .join('');
}

/** Lists rows that are not whole, a gap under the headings, and messages that hide each other. */
const findLayoutFaults = (frame: Frame): Promise<string[]> =>
  frame.evaluate(() => {
    const boxes = (selector: string) =>
      [...document.querySelectorAll(selector)]
        .filter((one) => one.checkVisibility())
        .map((one) => one.getBoundingClientRect());
    const [[axis], [list], rows] = [boxes('.log-axis'), boxes('.log-rows'), boxes('.log-row')];
    if (!axis || !list) return ['there are no logs'];
    const view = boxes('.replication')[0];
    const bottom = Math.min(list.bottom, innerHeight, view?.bottom ?? Infinity);
    const messages = boxes('.track-message');
    const overlap = (a: DOMRect, b: DOMRect) =>
      a !== b && Math.abs(a.top - b.top) < 1 && a.left <= b.left && b.left < a.right - 1;
    return [
      ...rows.flatMap((row, i) =>
        row.top < list.top - 1 || row.bottom > bottom + 1 ? `S${i + 1} is cut off` : [],
      ),
      ...(Math.abs(rows[0]!.top - axis.bottom) > 2 ? ['the headings do not touch the rows'] : []),
      ...(messages.some((a) => messages.some((b) => overlap(a, b)))
        ? ['a message hides another']
        : []),
      ...boxes('.strip p').flatMap((line) =>
        line.bottom > view!.bottom + 2 ? 'the strip is cut off' : [],
      ),
    ];
  });

/** The smallest clearances in px: under the top bar in any window, and around the strip in a window with room to spare. */
const CLEARANCE_PX = { headline: 2, roomyHeadline: 10, strip: 8 };

/** Lists parts that miss the page's left edge or come too close to a neighbour, and ticks that cover a cell's text. */
const findClearanceFaults = (frame: Frame): Promise<string[]> =>
  frame.evaluate((least) => {
    const boxes = (selector: string) =>
      [...document.querySelectorAll(selector)]
        .filter((one) => one.checkVisibility({ visibilityProperty: true }))
        .map((one) => one.getBoundingClientRect());
    const rem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
    const isRoomy = innerWidth >= 85 * rem && innerHeight >= 53 * rem;
    const [bar] = boxes('.headline-bar');
    const [title] = boxes('.headline h1');
    const [strip] = boxes('.strip');
    const [firstAction] = boxes('.acts > *');
    const hasMargins = isRoomy && boxes('.log-row').length <= 5;
    const isLessThan = (gap: number, px: number, name: string) => (gap < px ? [name] : []);
    // A narrow Replication gives its margin to the logs.
    const rows = '.replication:not([data-narrow]) :is(.log-name, .strip-result > p)';
    const edges = ['.main-view > .tabs > *', rows, '.acts > *', '.transport > .buttons'];
    // The box of a text includes its line spacing, so only its middle line counts.
    const covers = (badge: DOMRect, text: DOMRect) =>
      Math.abs(badge.left + badge.width / 2 - (text.left + text.width / 2)) <
        (badge.width + text.width) / 2 &&
      Math.abs(badge.top + badge.height / 2 - (text.top + text.height / 2)) < badge.height / 2;
    return [
      ...edges.flatMap((selector) => {
        const [first] = boxes(selector);
        return first && Math.abs(first.left - title!.left) > 1 ? `${selector} is off the edge` : [];
      }),
      ...isLessThan(
        title!.top - bar!.top,
        isRoomy ? least.roomyHeadline : least.headline,
        'the headline touches the top',
      ),
      ...(strip && hasMargins
        ? [
            ...isLessThan(firstAction!.top - strip.bottom, least.strip, 'the strip is too low'),
            ...boxes('.strip-cells').flatMap(({ top }) =>
              isLessThan(top - strip.top, least.strip, 'the cells touch the top of the strip'),
            ),
          ]
        : []),
      ...boxes('.badge:not(.dot)').flatMap((badge) =>
        boxes('.log-row .cell > *').some((text) => covers(badge, text)) ? 'a tick is on text' : [],
      ),
    ];
  }, CLEARANCE_PX);

async function findFaults(frame: Frame): Promise<string[]> {
  await waitForSteadyLayout(frame);
  const { parts } = await measureDiagrams(frame);
  return [
    ...(await findLayoutFaults(frame)),
    ...(await findClearanceFaults(frame)),
    ...findCoveredText(parts.filter(({ place }) => place === 'logs')),
  ];
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const view of ['replication', 'cluster']) {
  for (const [seed, mode] of (Object.keys(MODES) as Mode[]).entries()) {
    test(`The logs are whole and readable in ${view}, as ${mode} of any size`, async ({ page }) => {
      const random = randomLcg((seed + 1) / 7);
      const frame = await open(page, mode);
      const faults: string[] = [];
      await frame.locator(`.tab-${view}`).dispatchEvent('click');
      await frame.locator(view === 'cluster' ? '.stage' : '.replication').waitFor();
      const fixedSizes = [
        { width: 320, height: 620 },
        { width: 1440, height: 800 },
        ...(mode === 'an embed' ? [{ width: 480, height: 360 }] : []),
      ];
      for (const i of range(TRIES)) {
        const one = {
          ...randomCase(random, mode),
          ...(fixedSizes[i] && { ...fixedSizes[i], servers: 5 }),
        };
        await page.setViewportSize(one);
        await frame.evaluate(`(async () => {${scriptOf(one)}})()`);
        faults.push(
          ...(await findFaults(frame)).map((fault) => `${JSON.stringify(one)}: ${fault}`),
        );
      }
      await expect(frame.locator('.main-view')).toHaveAttribute('data-shows', view);
      expect(faults).toEqual([]);
    });
  }
}

test('An embed of Figure 7 shows all seven logs, in Cluster if Replication has no room', async ({
  page,
}) => {
  await page.setViewportSize({ width: 700, height: 507 });
  const frame = await open(page, 'an embed', '/scenario/figure-7/');
  await frame.evaluate('raftarium.seek(105)');
  await expect(frame.locator('.strip')).toBeVisible();
  expect(await findFaults(frame)).toEqual([]);
  await page.setViewportSize({ width: 700, height: 400 });
  await expect(frame.locator('.stage')).toBeVisible();
  expect(await findLayoutFaults(frame)).toEqual([]);
  await page.setViewportSize({ width: 700, height: 507 });
  await expect(frame.locator('.strip')).toBeVisible();
});

test('An empty slot leaves room for the number of missing entries', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  const frame = await open(page, 'a page', '/scenario/with-snapshots/');
  await frame.evaluate('raftarium.seek(540)');
  const slot = await boundingBoxOf(frame.locator('.empty-slot rect'));
  const label = await boundingBoxOf(frame.locator('.log-behind'));
  expect(label.x).toBeGreaterThanOrEqual(slot.x + slot.width);
});

/** Returns the smallest distance in px between a tick's circle and the letters of any entry. */
const measureTickClearance = (frame: Frame): Promise<number> =>
  frame.evaluate(() => {
    const texts = [...document.querySelectorAll('.log-row .cell > *')].filter((one) =>
      one.checkVisibility(),
    );
    const distances = [...document.querySelectorAll('.badge:not(.dot) circle')].flatMap((tick) => {
      const { left, top, width } = tick.getBoundingClientRect();
      return texts.map((text) => {
        const letters = document.createRange();
        letters.selectNodeContents(text);
        const box = letters.getBoundingClientRect();
        const halfHeight = 0.38 * Number.parseFloat(getComputedStyle(text).fontSize);
        const dx = Math.abs(left + width / 2 - box.left - box.width / 2) - box.width / 2;
        const dy = Math.abs(top + width / 2 - box.top - box.height / 2) - halfHeight;
        return Math.hypot(Math.max(0, dx), Math.max(0, dy)) - width / 2;
      });
    });
    return distances.length === 0 ? Number.NaN : Math.min(...distances);
  });

test('Ticks do not touch the text of full cells', async ({ page }) => {
  const size = { width: 1440, height: 800 };
  await page.setViewportSize(size);
  const frame = await open(page, 'a page');
  for (const entries of [2, 3, 7]) {
    await frame.evaluate(`(async () => {${scriptOf({ ...size, servers: 5, entries, ms: 1 })}})()`);
    await expect(async () => {
      await page.keyboard.press('ArrowRight');
      expect(await frame.locator('h1').textContent()).toContain('commits');
    }).toPass({ intervals: [100] });
    expect.soft(await measureTickClearance(frame), `${entries} entries`).toBeGreaterThan(0.5);
  }
});
