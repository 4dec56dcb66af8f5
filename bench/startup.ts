import type { Browser } from '@playwright/test';
import type { BenchBrowser } from './bench-browser.js';
import { measureInTurn, throttle, type Compared } from './comparison.js';
import { median, type Measurement } from './measurements.js';

const CHANGED_FRAMES = 10;
const LATENCY_MS = 60;

/** The moments of a first visit, each with the largest allowed ratio of its time to the release's time. */
const MILESTONES = [
  { name: 'first_paint', entry: 'first-contentful-paint', maxRatio: 1.05 },
  { name: 'servers_visible', entry: 'servers-visible', maxRatio: 1.05 },
  { name: 'page_usable', entry: 'page-usable', maxRatio: 1.1 },
  { name: 'moving', entry: 'moving', maxRatio: 1.1 },
] as const;

/**
 * Measures a first visit with an empty cache: the time from navigation until the first paint, until the servers are
 * visible, until the page is usable, and until the tenth frame in which the drawing has changed. The figures named
 * `local` are measured without slowing the CPU or the network.
 */
export async function measureStartup(
  { browser, folder }: BenchBrowser,
  releaseFolder: string,
  rounds = 9,
): Promise<readonly Measurement[]> {
  const folders = { page: folder, release: releaseFolder };
  const visit = (isSlowed: boolean): Promise<Visits> =>
    measureInTurn(
      folders,
      rounds,
      (url) => timeMilestones(browser, url, isSlowed),
      isSlowed ? LATENCY_MS : 0,
    );
  return [
    ...compareVisits('startup', await visit(true)),
    ...compareVisits('startup.local', await visit(false)),
  ];
}

type Visits = Compared<readonly (readonly number[])[]>;

function compareVisits(prefix: string, visits: Visits): readonly Measurement[] {
  return MILESTONES.flatMap(({ name, maxRatio }, i) => {
    const pageMs = median(visits.page.map((times) => times[i] ?? NaN));
    const releaseMs = median(visits.release.map((times) => times[i] ?? NaN));
    return [
      { name: `${prefix}.${name}_ms`, value: pageMs, unit: 'ms' },
      { name: `${prefix}.release.${name}_ms`, value: releaseMs, unit: 'ms' },
      {
        name: `${prefix}.${name}.per_release`,
        value: pageMs / releaseMs,
        unit: '×',
        atMost: maxRatio,
      },
    ];
  });
}

/** Returns the time of each milestone, in ms. */
async function timeMilestones(
  browser: Browser,
  url: string,
  isSlowed: boolean,
): Promise<readonly number[]> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 625 } });
  if (isSlowed) await throttle(page);
  await page.addInitScript(markMilestones, CHANGED_FRAMES);
  await page.goto(url, { waitUntil: 'commit' });
  const found = await page.waitForFunction(
    (names) => {
      const times = names.map((name) => performance.getEntriesByName(name)[0]?.startTime ?? NaN);
      return times.every(Number.isFinite) ? times : null;
    },
    MILESTONES.map(({ entry }) => entry),
    { polling: 200 },
  );
  const times = await found.jsonValue();
  await page.close();
  return times ?? [];
}

/** Runs in the page before any other script. `frames` is the number of frames in which the live stage must change. */
function markMilestones(frames: number): void {
  // Only the live page has servers that can be pressed.
  const liveServer = '.stage [data-node]';
  const markWhenPainted = (name: string, selector: string) =>
    requestAnimationFrame(() => {
      // The frame has been painted by the time the next task runs.
      void scheduler.postTask(
        () => {
          if (document.querySelector(selector) === null) markWhenPainted(name, selector);
          else performance.mark(name);
        },
        { priority: 'user-blocking' },
      );
    });
  markWhenPainted('servers-visible', '.stage .disc');
  markWhenPainted('page-usable', liveServer);

  let hasChanged = false;
  let count = 0;
  new MutationObserver((records) => {
    hasChanged ||= records.some(({ target }) => target.parentElement?.closest('.stage') != null);
  }).observe(document, { attributes: true, childList: true, subtree: true });
  requestAnimationFrame(function countFrame() {
    if (hasChanged && document.querySelector(liveServer) !== null) count++;
    hasChanged = false;
    if (count < frames) requestAnimationFrame(countFrame);
    else performance.mark('moving');
  });
}
