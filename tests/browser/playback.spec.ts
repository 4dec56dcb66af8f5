import type { Page } from '@playwright/test';
import { ANY_VALUE, textPattern } from '../support/text-pattern.js';
import { words } from '../support/words.js';
import { countTextSizeReads } from './support/text-size-reads.js';
import { nodeName } from './support/accessible-names.js';
import { expect, test } from './support/fixtures.js';

declare global {
  interface Window {
    /** Number of animation frames requested by the page. */
    framesAsked: number;
    /** The browser's own function, which is not counted. */
    ownFrame: typeof requestAnimationFrame;
    /** When each message appeared and how long it has moved, in real ms. It stands still during beats. */
    flights: Map<Element, { begin: number; movingMs: number; place: string | null }>;
  }
}

test.describe('Playback', () => {
  test('The first election starts within five seconds of opening, and each message moves for about a second', async ({
    app,
    page,
  }) => {
    // The page's clock is controlled by the test, so a busy machine makes no difference.
    await page.clock.install({ time: 0 });
    await page.clock.pauseAt(1000);
    await page.addInitScript(() => {
      const sampleMs = 50;
      window.flights = new Map();
      setInterval(() => {
        for (const anchor of document.querySelectorAll('[role="button"].message > .anchor')) {
          const place = anchor.getAttribute('points');
          const flight = window.flights.get(anchor) ?? {
            begin: performance.now(),
            movingMs: 0,
            place,
          };
          if (place !== flight.place) flight.movingMs += sampleMs;
          window.flights.set(anchor, { ...flight, place });
        }
      }, sampleMs);
    });
    await page.goto('/');
    // The scripts wait for the first frame.
    await page.clock.runFor(20);
    await expect(app.nodes()).toHaveCount(3);
    await page.clock.runFor(5000);
    const opened = await page.evaluate(
      () => [...window.flights.values()].map(({ begin }) => begin)[0] ?? Infinity,
    );
    expect(opened, 'ms from opening the page to the first request').toBeLessThan(5000);

    await page.clock.runFor(3000);
    await expect(
      app.cluster.getByRole('button', { name: textPattern(nodeName(ANY_VALUE, 'leader')) }),
    ).toBeVisible();
    const flights = await page.evaluate(() =>
      [...window.flights].flatMap(([anchor, { movingMs }]) => (anchor.isConnected ? [] : movingMs)),
    );
    expect(flights.length).toBeGreaterThan(1);
    for (const ms of flights) {
      expect(ms).toBeGreaterThan(350);
      expect(ms).toBeLessThan(2000);
    }
  });

  test('Keys and the slider control the playback', async ({ app, page }) => {
    await app.openPaused();

    await test.step('The space bar plays and pauses', async () => {
      await page.keyboard.press(' ');
      await expect(app.pauseButton).toBeVisible();
      await expect.poll(() => app.time()).toBeGreaterThan(0);
      await page.keyboard.press(' ');
      await expect(app.playButton).toBeVisible();
      const paused = await app.time();
      await app.waitForFrame();
      expect(await app.time()).toBe(paused);
    });

    await test.step('The keys + and - and the slider change the speed within its limits', async () => {
      await app.seek(0);
      await expect(app.speedButton).toContainText('50× slower');
      await page.keyboard.press('+');
      await expect(app.speedButton).toContainText('20× slower');
      await page.keyboard.press('-');
      await page.keyboard.press('-');
      await expect(app.speedButton).toContainText('100× slower');
      await pressRepeatedly(page, '-', 20);
      await expect(app.speedButton).toContainText('1000× slower');
      await pressRepeatedly(page, '+', 20);
      await expect(app.speedButton).toContainText('20× faster');
      await app.speedButton.click();
      // After a pointer click, the keys of a clicker step the run.
      await page.keyboard.press('Tab');
      const slider = page.getByRole('slider', { name: words.page.playback.speed });
      await slider.press('Home');
      await expect(app.speedButton).toContainText('1000× slower');
      await slider.press('ArrowRight');
      await expect(app.speedButton).toContainText('500× slower');
      expect(await app.time()).toBe(0);

      // At 20×, the time visibly runs.
      await slider.press('End');
      await app.playButton.click();
      await expect.poll(() => app.time()).toBeGreaterThan(5000);
    });
  });

  test('Steps force no layout, and follow the switches of the speed menu', async ({
    app,
    page,
  }) => {
    await app.openEmptyRun();

    await test.step('Steps do not measure the text size, which would force a layout', async () => {
      const countReads = await countTextSizeReads(page);
      await app.stepUntilLeader();
      expect(await countReads()).toBeLessThan(3);
    });

    await test.step('The speed menu switches quiet periods and the step size, and closes with Escape', async () => {
      await app.advanceUntilQuiet();
      await app.speedButton.click();
      const { skipQuiet, stepSizes } = words.page.playback;
      await expect(page.getByRole('switch', { name: skipQuiet })).toBeChecked();
      await page.getByRole('radio', { name: stepSizes.round }).check();
      await page.getByRole('radio', { name: stepSizes.event }).check();
      await page.keyboard.press('Escape');
      await expect(page.getByRole('radio', { name: stepSizes.event })).toBeHidden();
      const countEvents = () => page.evaluate<number>('raftarium.world().events');
      const before = await countEvents();
      await app.stepThrough(4);
      expect(await countEvents()).toBe(before + 4);
    });
  });

  test('The page requests animation frames only while it plays in a visible tab', async ({
    app,
    page,
  }) => {
    await countFrames(page);
    await app.open('/');

    await test.step('A paused run requests no animation frames', async () => {
      await expect.poll(() => framesRequested(page)).toBeGreaterThan(10);
      await app.step();
      await expect(app.playButton).toBeVisible();
      await waitForFrames(page, 5);
      const before = await framesRequested(page);
      await waitForFrames(page, 30);
      expect(await framesRequested(page)).toBe(before);

      // Without its animation, a step needs one frame.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.keyboard.press('ArrowRight');
      await waitForFrames(page, 30);
      expect((await framesRequested(page)) - before).toBeGreaterThan(0);
      expect((await framesRequested(page)) - before).toBeLessThan(4);
    });

    await test.step('A hidden tab pauses, requests no frames, and says so when it is shown again', async () => {
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      // A paused run is not affected.
      await setHidden(page, true);
      await setHidden(page, false);
      await expect(page.getByText(words.page.playback.hidden)).toHaveCount(0);

      await page.evaluate(() => {
        window.framesAsked = 0;
      });
      await app.playButton.click();
      await expect.poll(() => framesRequested(page)).toBeGreaterThan(10);
      await setHidden(page, true);
      await waitForFrames(page, 5);
      const before = await framesRequested(page);
      await waitForFrames(page, 30);
      expect(await framesRequested(page)).toBe(before);

      await setHidden(page, false);
      await expect(app.headlineRegion).toContainText(words.page.playback.hidden);
      const paused = await app.time();
      await waitForFrames(page, 10);
      expect(await app.time()).toBe(paused);
      await app.playButton.click();
      await expect(app.headlineRegion).not.toContainText(words.page.playback.hidden);
      await expect.poll(() => app.time()).toBeGreaterThan(paused);
    });
  });

  test('With reduced motion, the run starts paused, and a newcomer is told to press Play', async ({
    app,
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await app.open('/');
    await expect(app.playButton).toBeVisible();
    await expect(app.headlineRegion).toContainText(words.page.greeting.pressPlay);
    const begin = await app.time();
    await waitForFrames(page, 20, false);
    expect(await app.time()).toBe(begin);

    // It can still be played.
    await app.playButton.click();
    await expect(app.headlineRegion).not.toContainText(words.page.greeting.pressPlay);
    await expect.poll(() => app.time()).toBeGreaterThan(begin);
  });
});

/** Presses a key inside the page, which is faster than separate calls. */
async function pressRepeatedly(page: Page, key: string, times: number): Promise<void> {
  await page.evaluate(
    (press) => {
      for (let i = 0; i < press.times; i++)
        document.dispatchEvent(new KeyboardEvent('keydown', { key: press.key }));
    },
    { key, times },
  );
}

async function countFrames(page: Page): Promise<void> {
  await page.addInitScript(() => {
    window.framesAsked = 0;
    window.ownFrame = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => {
      window.framesAsked++;
      return window.ownFrame(callback);
    };
  });
}

function framesRequested(page: Page): Promise<number> {
  return page.evaluate(() => window.framesAsked);
}

/** Waits for a number of the browser's frames, optionally without counting them. */
async function waitForFrames(page: Page, frames: number, counted = true): Promise<void> {
  await page.evaluate(
    async ([count, own]) => {
      const frame = own ? window.ownFrame : window.requestAnimationFrame.bind(window);
      for (let i = 0; i < count; i++) {
        await new Promise((done) => {
          frame(done);
        });
      }
    },
    [frames, counted] as const,
  );
}

/** Simulates that the tab is hidden or shown again. */
async function setHidden(page: Page, hidden: boolean): Promise<void> {
  await page.evaluate((is) => {
    Object.defineProperty(document, 'hidden', { configurable: true, get: () => is });
    Object.defineProperty(document, 'visibilityState', {
      configurable: true,
      get: () => (is ? 'hidden' : 'visible'),
    });
    document.dispatchEvent(new Event('visibilitychange'));
  }, hidden);
}
