import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Frame, Page } from '@playwright/test';
import { factPattern, words } from '../support/words.js';
import { expect, test as base } from './support/fixtures.js';
import { ReleaseServer } from './support/release-server.js';
import { boundingBoxOf } from './support/bounding-box.js';

/** The example page in docs/reference/embed.md, whose frames come from `https://raftarium.example/`. */
const EXAMPLE =
  /```html\n(?<page><!doctype html>[\s\S]*?)```/.exec(
    readFileSync('docs/reference/embed.md', 'utf8'),
  )?.groups?.['page'] ?? '';

/** Pages with another origin than the frames in them. */
const test = base.extend<{ serve: (html: string) => Promise<string> }>({
  serve: async ({ baseURL }, provide) => {
    let page = '';
    const server = createServer(({ url }, response) => {
      response.writeHead(url === '/' ? 200 : 204, { 'content-type': 'text/html; charset=utf-8' });
      response.end(url === '/' ? page : undefined);
    });
    await new Promise<void>((done) => {
      server.listen(0, '127.0.0.1', done);
    });
    await provide((html) => {
      page = html.replaceAll('https://raftarium.example', baseURL ?? '');
      return Promise.resolve(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    });
    server.close();
  },
});

const waitForRun = (one: Page | Frame) => one.waitForFunction(() => 'raftarium' in window);

const timeIn = (frame: Frame): Promise<number> => frame.evaluate('raftarium.world().time');

test('The example in docs/reference/embed.md controls a frame from another origin, and receives its replies', async ({
  page,
  serve,
}) => {
  await page.goto(await serve(EXAMPLE));
  const lastReply = page.locator('#heard');
  const frame = page.frameLocator('#raft');
  // It is paused, and has a link to the full page.
  await expect(lastReply).toHaveText(/^\d+ ms: /);
  await expect(
    frame.getByRole('button', { name: words.page.playback.play, exact: true }),
  ).toBeVisible();
  await expect(frame.getByRole('link', { name: words.page.top.wholePage })).toBeInViewport();
  for (const part of [words.page.stage.label, words.page.log.title, words.page.headline.label])
    await expect(frame.getByRole('region', { name: part })).toBeInViewport();

  await page.getByRole('button', { name: 'To 250 ms' }).click();
  await expect(frame.getByRole('timer')).toContainText('250 ms');
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(lastReply).toHaveText(factPattern('you-crashed', { node: 'S1' }));
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(lastReply).toHaveText(factPattern('node-down', { node: 'S1' }));
  await page.evaluate(`ask('dispatch', { do: 'kil', node: 'S1' })`);
  await expect(lastReply).toContainText('kil');
  await page.evaluate(`ask('prefer', { theme: 'dark' })`);
  await expect(lastReply).toHaveText(
    'Unknown call. Known calls: play, pause, advance, seek, dispatch.',
  );

  // After a click in the frame, the keys of a clicker still reach the slides around it.
  await page.evaluate(`addEventListener('keydown', ({ key }) => (document.title = key))`);
  await frame.getByRole('button', { name: words.page.playback.step }).click();
  await expect(frame.locator('[data-tapped]')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(page).toHaveTitle('PageDown');
  // After typing, the first one returns the focus.
  await page.evaluate(`document.title = ''`);
  await frame.getByRole('button', { name: words.page.actions.more }).click();
  await frame.getByRole('textbox', { name: words.page.client.command }).click();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageDown');
  await expect(page).toHaveTitle('PageDown');

  await page.getByRole('button', { name: words.page.playback.play, exact: true }).click();
  await expect(
    frame.getByRole('button', { name: words.page.playback.pause, exact: true }),
  ).toBeVisible();
  // The message that reveal.js sends when a slide is left.
  await page.evaluate(`raft.postMessage('slide:stop', '*')`);
  await expect(
    frame.getByRole('button', { name: words.page.playback.play, exact: true }),
  ).toBeVisible();

  const [fullPage] = await Promise.all([
    page.context().waitForEvent('page'),
    frame.getByRole('link', { name: words.page.top.wholePage }).click(),
  ]);
  await waitForRun(fullPage);
  expect(await fullPage.evaluate('raftarium.world().servers[0].status')).toBe('down');
});

test('A frame’s link to the full page returns to the editor while its question is open', async ({
  page,
  context,
  serve,
}) => {
  const { make } = words.lesson;
  await context.grantPermissions(['clipboard-write']);
  await page.goto(
    await serve(
      '<iframe src="https://raftarium.example/" width="1200" height="700" allow="clipboard-write"></iframe>',
    ),
  );
  const frame = page.frameLocator('iframe');
  await frame.locator('.to-menu').click();
  await frame.locator('.bar .to-lessons').click();
  await frame.getByRole('button', { name: words.page.sheets.make }).click();
  await frame.getByLabel(make.ask).fill('Who wil lead?');
  await frame.getByLabel(make.answer(1), { exact: true }).fill('S1');
  await frame.getByLabel(make.answer(2), { exact: true }).fill('S2');
  await frame.getByRole('radio', { name: make.right }).first().click();
  await frame.getByRole('button', { name: words.share.copy }).click();
  await expect(frame.getByText(make.copied)).toBeVisible();
  await frame.getByLabel(make.ask).fill('Who will lead?');
  await frame.getByRole('button', { name: make.take }).click();
  const correction = frame.getByRole('button', { name: make.kindOfEdit.correction.label });
  await expect(correction).toHaveCount(0);

  await frame.getByRole('link', { name: words.page.top.wholePage }).click();
  await expect(correction).toBeVisible();
  expect(context.pages()).toEqual([page]);
});

test('Three frames on one page run independently, each with the options in its URL', async ({
  page,
  serve,
}) => {
  const addresses = ['?play=yes&speed=1', 'scenario/figure-8/?lang=zh&theme=dark', '?parts=log'];
  const url = await serve(
    addresses
      .map(
        (one) =>
          `<iframe src="https://raftarium.example/${one}" width="480" height="360"></iframe>`,
      )
      .join(''),
  );
  await page.goto(url);
  const frames = page.frames().slice(1);
  await Promise.all(frames.map((frame) => waitForRun(frame)));
  const [playingFrame, pausedFrame, logFrame] = frames as [Frame, Frame, Frame];
  await expect.poll(() => timeIn(playingFrame)).toBeGreaterThan(100);
  await playingFrame.evaluate('raftarium.pause()');
  expect(await timeIn(logFrame)).toBe(0);

  await expect(pausedFrame.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(pausedFrame.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(pausedFrame.locator('.stage .node')).toHaveCount(5);
  await expect(logFrame.locator('.stage')).toBeHidden();
  await expect(logFrame.getByRole('region', { name: words.page.log.title })).toBeInViewport();
});

test('A frame on the same origin neither restores the last run nor writes to storage', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(400);
  // Another page with a frame.
  await page.route('**/course.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<iframe src="/" width="800" height="580">' }),
  );
  await page.goto('/course.html');
  const readStorage = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  const before = await readStorage();
  expect(before).toContain('raftarium.run');
  const frame = page.frames()[1] as Frame;
  await waitForRun(frame);
  expect(await timeIn(frame)).toBe(0);
  await frame.getByRole('button', { name: words.page.top.menu }).click();
  await frame.getByRole('button', { name: words.page.top.themes.dark }).click();
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.evaluate(() => document.querySelector('iframe')?.remove());
  expect(await readStorage()).toBe(before);
});

test('A page limited to some parts shows the panel only while it is needed', async ({ page }) => {
  await page.setViewportSize({ width: 1600, height: 900 });
  await page.goto('/scenario/figure-8/?parts=stage,log');
  await expect(page.locator('.log')).toBeVisible();
  await expect(page.locator('.panel')).toBeHidden();
  await page.waitForFunction(() => 'raftarium' in window);
  await page.keyboard.press('i');
  await expect(page.locator('.panel')).toBeVisible();
  // Horizontal scrolling through time must not leave the page.
  await expect(page.locator('html')).toHaveCSS('overscroll-behavior-x', 'none');
});

test('A frame keeps its scenario on Escape, and shows the link if it may not open a tab', async ({
  page,
  serve,
}) => {
  await page.goto(
    await serve(
      '<iframe src="https://raftarium.example/scenario/figure-8/" sandbox="allow-scripts allow-same-origin" width="800" height="580"></iframe>',
    ),
  );
  await waitForRun(page.frames()[1] as Frame);
  await page.frames()[1]?.evaluate('window.open = () => null');
  const frame = page.frameLocator('iframe');
  const link = frame.getByRole('link', { name: words.page.top.wholePage });
  await link.press('Escape');
  await expect(frame.locator('.mode-name')).toContainText('Figure 8');
  await link.click();
  await expect(frame.getByRole('textbox', { name: words.share.link })).toHaveValue(/#run=/);
});

test('An embedded lesson does not change the host page’s focus or scroll position', async ({
  page,
  serve,
}) => {
  await page.goto(
    await serve(
      '<!doctype html><input autofocus><p style="height: 2000px"></p><iframe src="https://raftarium.example/lesson/still-true/" width="760" height="551"></iframe>',
    ),
  );
  const frame = page.frameLocator('iframe');
  await expect(frame.locator('.lesson-card')).toBeVisible();
  await expect(page.locator('input')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  expect(
    await frame.locator('main').evaluate((main) => main.scrollHeight - main.clientHeight),
  ).toBe(0);
});

const sandboxed = (address: string) =>
  `<iframe sandbox="allow-scripts" src="https://raftarium.example/${address}" width="1200" height="700"></iframe>`;

test.describe('In a frame with sandbox="allow-scripts"', () => {
  test.beforeEach(async ({ page }) => {
    await page.route('**/assets/*', async (route) => {
      const path = `dist${new URL(route.request().url()).pathname}`;
      await route.fulfill({ path, headers: { 'access-control-allow-origin': '*' } });
    });
  });

  test('a click, Enter and R each send one request', async ({ page, serve }) => {
    await page.goto(await serve(sandboxed('?parts=bar,sentence,stage,actions,log')));
    const frame = page.frames()[1] as Frame;
    await waitForRun(frame);
    const entriesLater = () =>
      frame.evaluate('raftarium.advance(1000), raftarium.world().servers[0].node.log.length');
    const before = Number(await entriesLater());
    const send = frame.locator('.client-form').getByRole('button');
    await send.click();
    expect(await entriesLater()).toBe(before + 1);
    const field = frame.locator('.client-form').getByRole('textbox');
    await field.fill('SET y = 1');
    await field.press('Enter');
    expect(await entriesLater()).toBe(before + 2);
    await send.press('r');
    expect(await entriesLater()).toBe(before + 3);
  });

  for (const way of ['a click', 'Enter']) {
    test(`${way} starts an exercise`, async ({ page, serve }) => {
      await page.goto(await serve(sandboxed('#exercise=occur.elect.safe-5-1-m7q2-v2')));
      const frame = page.frameLocator('iframe');
      await frame.getByLabel(words.exercise.name).fill('Ann');
      if (way === 'Enter') await page.keyboard.press('Enter');
      else await frame.getByRole('button', { name: words.exercise.start, exact: true }).click();
      await expect(frame.locator('.exercise-task')).toHaveCount(3);
    });
  }
});

test('A browser without popovers gets an unsupported-browser notice, also in the custom element', async ({
  page,
  serve,
}) => {
  await page.addInitScript(`
    delete URL.canParse;
    const find = document.querySelector.bind(document);
    document.querySelector = (selector) => find(selector.replace(':popover-open', ':unknown'));
  `);
  await page.goto('/');
  await expect(page.getByText('This browser is too old')).toBeInViewport();
  await expect(page.getByRole('button')).toHaveCount(0);
  await page.goto(
    await serve(
      '<script src="https://raftarium.example/element.js"></script><raftarium-run scenario="figure-8"></raftarium-run>',
    ),
  );
  await expect(page.frameLocator('iframe').getByText('This browser is too old')).toBeInViewport();
});

const element = (attributes: string): string =>
  `<!doctype html><body style="margin: 16px"><script src="https://raftarium.example/element.js"></script><raftarium-run ${attributes}></raftarium-run>`;

for (const attributes of ['scenario="figure-8"', 'lesson="majority"']) {
  test(`On a phone, an element with ${attributes} needs no scrolling, and an explicit height takes precedence`, async ({
    page,
    serve,
  }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(await serve(element(attributes)));
    const frame = page.frameLocator('iframe');
    await expect(frame.locator(':is(.headline-actions, .lesson-controls) .primary')).toBeInViewport(
      { ratio: 1 },
    );
    expect(
      await frame.locator('main').evaluate((main) => main.scrollHeight - main.clientHeight),
    ).toBe(0);
    await page.addStyleTag({ content: 'raftarium-run { height: 400px }' });
    await expect(page.locator('iframe')).toHaveCSS('height', '400px');
  });
}

/** Leaves the element's content twice with these keys, and returns to it with Exit and then with the logo. */
async function expectExitAndLogoToReturn(
  page: Page,
  leavingKeys: readonly string[],
): Promise<void> {
  const frame = page.frameLocator('iframe');
  await page.waitForFunction(`document.querySelector('raftarium-run').state !== null`);
  const [name, logo, exit] = [
    frame.locator('.mode-name'),
    frame.locator('.brand'),
    frame.locator('.exit'),
  ];
  await expect(name.locator('b').first()).not.toBeEmpty();
  const title = (await name.textContent()) ?? '';
  await expect(exit).toHaveCount(0);
  for (const wayBack of [exit, logo]) {
    for (const key of leavingKeys) await logo.press(key);
    await expect(exit).toBeVisible();
    await wayBack.click();
    await expect(name).toHaveText(title);
    await expect(exit).toHaveCount(0);
  }
}

for (const [address, leavingKeys] of Object.entries({
  'scenario=figure-8': ['Shift+N'],
  'lesson=majority': ['?'],
  'logs=1,1/1/1': ['?', '?'],
})) {
  test(`Exit and the logo return to an embedded ${address}`, async ({ page, serve }) => {
    await page.goto(await serve(element(`run="#${address}"`)));
    await expectExitAndLogoToReturn(page, leavingKeys);
  });
}

test('An embedded exercise opens as a whole page, and Exit and the logo return to it', async ({
  page,
  serve,
}) => {
  await page.goto(await serve(element('run="#exercise=occur.elect.safe-5-1-m7q2-v2"')));
  await test.step('the "Whole page" link opens the exercise', async () => {
    const [fullPage] = await Promise.all([
      page.context().waitForEvent('page'),
      page.frameLocator('iframe').getByRole('link', { name: words.page.top.wholePage }).click(),
    ]);
    await expect(fullPage.getByLabel(words.exercise.name)).toBeVisible();
    await fullPage.close();
  });
  await test.step('Exit and the logo return to it', () => expectExitAndLogoToReturn(page, ['?']));
});

for (const [kind, unknown, known] of [
  ['scenario', 'figure8', 'figure-8'],
  ['lesson', 'majorty', 'majority'],
]) {
  test(`An element with an unknown ${kind} names it and rejects calls, also on a plain static server`, async ({
    page,
    serve,
  }) => {
    await page.route(`**/${kind}/${unknown}/**`, (route) =>
      route.fulfill({ status: 404, body: 'Not found' }),
    );
    await page.goto(await serve(element(`${kind}="${unknown}"`)));
    const run = `document.querySelector('raftarium-run')`;
    const seek = () =>
      page.evaluate(`${run}.seek(10).then(() => 'done', ({ message }) => message)`);
    expect(await seek()).toContain(unknown);
    await expect(page.locator('raftarium-run p')).toContainText(`“${unknown}”`);
    expect(await seek()).toContain(unknown);
    await page.evaluate(`${run}.setAttribute('${kind}', '${known}')`);
    expect(await page.evaluate(`${run}.pause().then(({ playing }) => playing)`)).toBe(false);
  });
}

/** Calls the element, and returns `done` or the reason for the rejection. */
const callElement = (page: Page): Promise<string> =>
  page.evaluate(
    `document.querySelector('raftarium-run').pause().then(() => 'done', ({ message }) => message)`,
  );

test('The element ignores empty attributes', async ({ page, serve, baseURL }) => {
  await page.goto(await serve(element('scenario="figure-8" lesson="" run="" src="" parts=""')));
  await expect(page.locator('iframe')).toHaveAttribute('src', `${baseURL}/#scenario=figure-8`);
});

test('An element far below the screen answers a call', async ({ page, serve }) => {
  await page.goto(await serve(element('style="margin-top: 20000px"')));
  expect(await callElement(page)).toBe('done');
});

test.describe('When files do not arrive', () => {
  test.use({ expectedErrors: /^(?!uncaught)|dynamically imported/ });

  test('an element opens although its cached page is from the previous release', async ({
    page,
    serve,
  }) => {
    const site = await ReleaseServer.open();
    await page.goto(await serve(element(`src="${site.address}" scenario="figure-8"`)));
    expect(await callElement(page)).toBe('done');
    site.release('second');
    await page.locator('raftarium-run').evaluate((run) => run.setAttribute('lesson', 'leader'));
    expect(await callElement(page)).toBe('done');
    await expect(page.frameLocator('iframe').locator('script[src*="index-second"]')).toBeAttached();
    await site.close();
  });

  for (const file of ['index', 'words-en', 'link', 'lesson', 'console-api', 'embed']) {
    test(`an element without ${file} rejects calls until Try again succeeds`, async ({
      page,
      serve,
    }) => {
      let isBlocked = true;
      await page.route(`**/assets/${file}-*.js`, (route) =>
        isBlocked ? route.abort() : route.continue(),
      );
      await page.goto(await serve(element('lesson="leader"')));
      expect(await callElement(page)).toMatch(/^Raftarium could not be loaded/);
      isBlocked = false;
      await page.frameLocator('iframe').locator('.start-failed button').click();
      await expect.poll(() => callElement(page)).toBe('done');
    });
  }

  test('an element rejects a call when its frame shows an error page', async ({
    page,
    serve,
    baseURL,
  }) => {
    await page.clock.install();
    await page.route(`${baseURL}/`, (route) => route.fulfill({ status: 503, body: 'Unavailable' }));
    await page.goto(await serve(element('lesson="leader"')));
    await page.evaluate(
      `void document.querySelector('raftarium-run').pause().catch(({ message }) => (document.title = message))`,
    );
    await page.clock.fastForward('01:00');
    await expect(page).toHaveTitle(/did not open/);
  });
});

for (const [kind, html] of Object.entries({
  frame:
    '<!doctype html><iframe src="https://raftarium.example/scenario/figure-8/" width="1000" height="600"></iframe>',
  element: element('scenario="figure-8" style="height: 600px"'),
})) {
  test(`Over an embedded ${kind}, the wheel scrolls the host page, and zooms only with Ctrl`, async ({
    page,
    serve,
  }) => {
    await page.goto(await serve(`${html}<p style="height: 2000px">`));
    await expect(page.frameLocator('iframe').locator('.scrubber')).toBeVisible();
    const frame = page.frames()[1] as Frame;
    await waitForRun(frame);
    await frame.evaluate('raftarium.advance(3000)');
    await frame.locator('.brand').press('v');
    // Both diagrams share one zoom, and this button appears when either of them is zoomed.
    const follow = frame.getByRole('button', { name: words.spaceTime.follow });
    const hostScroll = () => page.evaluate(() => scrollY);
    for (const selector of ['.scrubber', '.diagram'])
      await test.step(selector, async () => {
        await page.evaluate(() => scrollTo(0, 40));
        const { x, y, width } = await boundingBoxOf(frame.locator(selector));
        const moveOverIt = () => page.mouse.move(x + width / 2, y + 10);
        await moveOverIt();
        await page.keyboard.down('Control');
        await page.mouse.wheel(0, -100);
        await page.keyboard.up('Control');
        await expect(follow).toBeVisible();
        expect(await hostScroll()).toBe(40);
        await follow.click();

        await moveOverIt();
        await page.mouse.wheel(0, -100);
        await expect.poll(hostScroll).toBe(0);
        await frame.evaluate(() => new Promise(requestAnimationFrame));
        await expect(follow).toHaveCount(0);
      });
  });
}

test('Outside a frame, a wheel movement that zooms does not also scroll the page', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const mayScroll = await page
    .locator('.scrubber')
    .evaluate((scrubber) =>
      scrubber.dispatchEvent(new WheelEvent('wheel', { deltaY: -100, cancelable: true })),
    );
  expect(mayScroll).toBe(false);
});

test.describe('On a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 664 } });

  test('a swipe over an embed’s timeline scrolls the page, and only a tap seeks', async ({
    page,
    serve,
  }) => {
    await page.goto(await serve(`${element('scenario="figure-8"')}<p style="height: 2000px">`));
    const scrubber = page.frameLocator('iframe').locator('.scrubber');
    await expect(scrubber).toBeVisible();
    const frame = page.frames()[1] as Frame;
    await waitForRun(frame);
    await frame.evaluate('raftarium.advance(1000)');
    const clock = frame.getByRole('timer');
    await expect(clock).toContainText('1,030');
    const box = await boundingBoxOf(scrubber);
    await scrubber.tap({ position: { x: box.width / 4, y: 10 } });
    await expect(clock).not.toContainText('1,030');
    const tapped = await clock.textContent();
    const session = await page.context().newCDPSession(page);
    for (let step = 0; step < 8; step++)
      await session.send('Input.dispatchTouchEvent', {
        type: step === 0 ? 'touchStart' : 'touchMove',
        touchPoints: [{ x: box.x + box.width / 2, y: box.y + 10 - 20 * step }],
      });
    await session.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(50);
    expect(await clock.textContent()).toBe(tapped);
  });
});
