import type { Browser } from '@playwright/test';
import { encodeRunLink } from '../src/formats/run-link.js';
import { parseScenario } from '../src/formats/run-file.js';
import type { ScenarioDocument } from '../src/teaching/scenarios/scenario-document.js';
import type { BenchBrowser } from './bench-browser.js';
import { serveCompressed, throttle, urlOf, visitInTurn } from './comparison.js';
import { buildRunWithCommands } from './link-length.js';
import { median, type Measurement } from './measurements.js';

/** The round trip of a slow phone's network. */
const LATENCY_MS = 150;
const PHONE = { viewport: { width: 390, height: 664 }, serviceWorkers: 'block' } as const;
const MAX_RATIO = 1.25;
const MAX_FILES = 20;

const HOST_PAGE = '<iframe src="./#scenario=figure-8" style="width: 100%; height: 620px"></iframe>';

interface Shown {
  /** The time since the page's own navigation began, in ms. */
  readonly ms: number;
  readonly files: number;
}

/**
 * Measures a first visit to each kind of address on a slow phone, until the live page has drawn the servers. A lesson
 * must also show its first button.
 */
export async function measureLinkStartup(
  { browser, folder }: BenchBrowser,
  releaseFolder: string,
  rounds = 9,
): Promise<readonly Measurement[]> {
  const server = await serveCompressed(folder, LATENCY_MS, { '/host.html': HOST_PAGE });
  const release = await serveCompressed(releaseFolder, LATENCY_MS);
  const home = urlOf(server);
  const urls = {
    home,
    built_in_lesson: `${home}lesson/majority/`,
    released_lesson: `${urlOf(release)}lesson/majority/`,
    editor_lesson: `${home}#run=${await encodeRunLink(buildLesson())}`,
    scenario: `${home}scenario/figure-8/`,
    shared_run: `${home}#run=${await encodeRunLink(buildRunWithCommands(20))}`,
    embed: `${home}host.html`,
  };
  const {
    home: homeVisits,
    released_lesson: releasedVisits,
    ...links
  } = await visitInTurn(urls, rounds, (url, name) =>
    waitUntilShown(browser, url, name.endsWith('lesson')),
  ).finally(() => {
    server.close();
    release.close();
  });
  const homeMs = medianOf(homeVisits, 'ms');
  return [
    { name: 'startup.home.shown_ms', value: homeMs, unit: 'ms' },
    {
      name: 'startup.built_in_lesson.per_release',
      value: medianOf(links.built_in_lesson, 'ms') / medianOf(releasedVisits, 'ms'),
      unit: '×',
      atMost: 1.1,
    },
    ...Object.entries(links).flatMap(([name, visits]) => [
      {
        name: `startup.${name}.per_home`,
        value: medianOf(visits, 'ms') / homeMs,
        unit: '×',
        atMost: MAX_RATIO,
      },
      {
        name: `startup.${name}.files`,
        value: medianOf(visits, 'files'),
        unit: '',
        atMost: MAX_FILES,
      },
    ]),
  ];
}

const medianOf = (visits: readonly Shown[], field: keyof Shown): number =>
  median(visits.map((visit) => visit[field]));

/** A lesson with three questions, as the editor writes it. */
function buildLesson(): ScenarioDocument {
  const steps = [400, 800, 1200].map((at) => ({
    ask: `Who leads at ${at} ms?`,
    answers: [{ say: 'S1' }, { say: 'S3', right: true }],
    until: { at },
  }));
  const parsed = parseScenario({ raftarium: 1, title: 'Homework', seed: 1, steps });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

async function waitUntilShown(browser: Browser, url: string, isLesson: boolean): Promise<Shown> {
  const page = await browser.newPage(PHONE);
  await throttle(page);
  await page.addInitScript(watchPage, isLesson);
  await page.goto(url, { waitUntil: 'commit' });
  const shown = await page.waitForFunction((): unknown => Reflect.get(window, 'shown'), null, {
    polling: 200,
  });
  const result = (await shown.jsonValue()) as Shown;
  await page.close();
  return result;
}

/** Runs in each frame before any other script. Sets `shown` in the top window. */
function watchPage(isLesson: boolean): void {
  requestAnimationFrame(function look() {
    const needed = ['[data-node]', ...(isLesson ? ['[class*=lesson] button'] : [])];
    if (needed.some((selector) => document.querySelector(selector) === null)) {
      requestAnimationFrame(look);
      return;
    }
    const shown = { ms: performance.now(), files: performance.getEntriesByType('resource').length };
    Reflect.set(window.top ?? window, 'shown', shown);
  });
}
