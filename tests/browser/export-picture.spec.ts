import type { Page } from '@playwright/test';
import type { ConsoleApi } from '../../src/app/store/console-api.js';
import { enStateMachine } from '../../src/i18n/en/state-machine.js';
import { words } from '../support/words.js';
import { downloadWith } from './support/download.js';
import { expect, test } from './support/fixtures.js';
import type { RaftariumPage } from './support/raftarium-page.js';

test('A saved picture has the bands that tell terms 1, 9 and 17 apart', async ({ app, page }) => {
  await app.open('/#logs=1,1,1/1,9,9/1,9,17');
  await page.getByRole('button', { name: 'Continue from here' }).click();
  await expect(page.locator('.cell.banded')).toHaveCount(4);
  await app.openShare('picture');
  const svg = (await downloadWith(page, words.export.svg)).toString();
  const bands = svg.match(/d="M-[-\d.,]+h[\d.]+v\d(\.\d+)?h[-\d.]+Z"/g);
  expect(bands).toHaveLength(4);
  expect(new Set(bands).size).toBe(2);
});

test('A Space-time picture of a run by hand names every leader and every stored entry', async ({
  app,
  page,
}) => {
  await app.openEmptyRun(7);
  const servers = await page.evaluate(() => {
    const { dispatch, world } = (window as unknown as { raftarium: ConsoleApi }).raftarium;
    const deliverAll = (): void => {
      for (let round = 0; round < 4; round++)
        for (const { id } of world().exchanges.filter(({ from }) => from !== 'client'))
          dispatch({ do: 'deliver', exchange: id });
    };
    for (const term of [1, 2, 3]) {
      dispatch({ do: 'time-out', node: `S${term}` });
      deliverAll();
      dispatch({ do: 'request', to: `S${term}`, command: `SET balance = ${term}50` });
      deliverAll();
    }
    return world().servers.length;
  });
  await app.openShare('picture');
  await page.getByLabel(words.export.subject).selectOption('space-time');
  const svg = (await downloadWith(page, words.export.svg)).toString();
  const { leader, store } = words.spaceTime.events;
  for (const term of [1, 2, 3]) {
    expect(svg).toContain(leader(term));
    expect(svg).toContain(store(term, `balance = ${term}50`));
    expect(svg.split(`>${words.spaceTime.copy(term)}<`).length - 1).toBe(servers - 1);
  }
  expect(svg).toContain(words.spaceTime.standstill('0'));
});

test('A saved picture shows Values if that is open, and no selection that the user has left', async ({
  app,
  page,
}) => {
  await app.openEmptyRun(7);
  await app.advance(400);
  await app.sendCommand('room = 21B');
  await app.advance(300);
  await page.getByRole('tab', { name: words.page.logView.names.values }).click();
  async function savePicture(): Promise<string> {
    await app.openShare('picture');
    const svg = await downloadWith(page, words.export.svg);
    await page.keyboard.press('Escape');
    return svg.toString();
  }
  const plain = await savePicture();
  expect(plain).toContain(enStateMachine.applied);
  await app.node('S2').click();
  expect(await savePicture()).toBe(plain);
});

test('A saved picture is plain SVG, has all the text of its moment, and nothing outside its edges', async ({
  app,
  page,
}) => {
  await app.openEmptyRun(7);
  // An election is in progress.
  await page.keyboard.press('e');
  await app.advance(15);
  const names = await app
    .nodes()
    .evaluateAll((nodes) =>
      nodes.flatMap((node) =>
        Array.from(node.querySelectorAll('text'), (text) => text.textContent),
      ),
    );
  const headline = await app.headline.textContent();
  await app.openShare('picture');
  const svg = (await downloadWith(page, words.export.svg)).toString();
  expect(svg).not.toMatch(/var\(|foreignObject|class=|NaN|undefined/);

  // Opened separately, where the page's security policy does not apply.
  await page.route('/picture.svg', (route) =>
    route.fulfill({ body: svg, contentType: 'image/svg+xml' }),
  );
  await page.goto('/picture.svg');
  const { texts, outside } = await page.evaluate(() => {
    const picture = document.querySelector('svg') as SVGSVGElement;
    const bounds = picture.getBoundingClientRect();
    const all = Array.from(picture.querySelectorAll('text, path'));
    return {
      texts: Array.from(picture.querySelectorAll('text'), (text) => text.textContent).join('\n'),
      outside: all.filter((one) => {
        const box = one.getBoundingClientRect();
        const isWithin =
          box.left >= bounds.left - 1 &&
          box.right <= bounds.right + 1 &&
          box.top >= bounds.top - 1 &&
          box.bottom <= bounds.bottom + 1;
        return !isWithin && one.closest('[clip-path]') === null;
      }).length,
    };
  });
  expect(names.length).toBeGreaterThan(5);
  for (const name of names) expect(texts).toContain(name);
  // Each name in the headline is a text of its own.
  for (const word of headline?.match(/\w+/g) ?? ['no headline']) expect(texts).toContain(word);
  expect(outside).toBe(0);
});

test('A saved clip is identical on a slower machine', async ({ app, page }) => {
  await app.openEmptyRun(7);
  await app.advance(30);
  await app.openShare('clip');
  await page
    .getByRole('combobox', { name: words.export.subject })
    .selectOption(words.export.subjects.stage);
  await page.getByRole('combobox', { name: words.page.playback.speed }).selectOption('20× slower');
  const clip = await downloadWith(page, words.export.clip.make);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 3 });
  expect((await downloadWith(page, words.export.clip.make)).equals(clip)).toBe(true);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  // 30 ms at 1/20 are 0.6 s with 20 frames per second, plus the first frame. The two ends are shown for 3 s.
  const frameCount = await page.evaluate(async (base64) => {
    const data = Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0));
    const decoder = new ImageDecoder({ data, type: 'image/gif' });
    await Promise.all([decoder.completed, decoder.tracks.ready]);
    return decoder.tracks.selectedTrack?.frameCount;
  }, clip.toString('base64'));
  expect(frameCount).toBe(13 + 60);
});

test('Stopping a video closes its encoder', async ({ app, page }) => {
  await app.openEmptyRun(7);
  await app.advance(1000);
  // Holding the encoders keeps the garbage collector from closing them.
  await page.evaluate(`
    window.encoders = [];
    window.VideoEncoder = class extends VideoEncoder {
      configure(config) {
        encoders.push(this);
        super.configure(config);
      }
    };
    undefined;
  `);
  const countOpenEncoders = (): Promise<number> =>
    page.evaluate("encoders.filter(({ state }) => state !== 'closed').length");
  await app.openShare('clip');
  const { clip } = words.export;
  await page.getByRole('combobox', { name: words.page.playback.speed }).selectOption('20× slower');
  await page.getByRole('combobox', { name: clip.format }).selectOption(clip.formats.video);
  await page.getByRole('button', { name: clip.make }).click();
  await expect.poll(countOpenEncoders).toBeGreaterThan(0);
  await page.getByRole('button', { name: clip.stop, exact: true }).click();
  await expect(page.getByRole('button', { name: clip.make })).toBeVisible();
  await expect.poll(countOpenEncoders).toBe(0);
});

test('A saved picture of a scenario shows what is on the screen', async ({ app, page }) => {
  await app.open('/scenario/figure-8/?play=no');

  await test.step('At the start, it has the author’s headline, and nothing that the page hides', async () => {
    await expectPictureOfHeadline(app, '.headline > *', 'partition');
    await page.keyboard.press('Escape');
  });

  await test.step('At a stop, it has the headline and the verdict, and no view that was not on the screen', async () => {
    await app.seek(684);
    const [why, verdict] = [app.headlineRegion.locator('p'), page.locator('.log-verdict').first()];
    const shown = `${await why.textContent()} ${await verdict.textContent()}`.replace(
      words.page.headline.ask,
      '',
    );
    await app.openShare('picture');
    const pictureWords = await wordsOfSavedPicture(page);
    // The picture has one caption for both servers, so its verb is in the plural.
    const expected = shown.replace('replaces', 'replace').match(/\w+/g);
    expect(expected?.filter((word) => !pictureWords.has(word))).toEqual([]);
    // Only Space-time names a partition.
    expect(pictureWords).not.toContain('partition');
    await page.keyboard.press('Escape');
  });

  await test.step('It leaves room for an icon between two words', async () => {
    await app.seek(463);
    await app.openShare('picture');
    await page.getByLabel(words.export.subject).selectOption('log');
    const svg = (await downloadWith(page, words.export.svg)).toString();
    const lines = svg.split('</text>').map((line) => line.replaceAll(/<[^>]*>/g, '').trim());
    expect(lines).toEqual(
      expect.arrayContaining([words.page.log.stored, words.page.log.committed]),
    );
  });
});

for (const { address, shown, absent } of [
  { address: '/lesson/one-two/', shown: '.premise', absent: 'term' },
  { address: '/#lesson=test-a', shown: '.question, .figure span', absent: 'voted' },
])
  test(`A saved picture of ${address} has the author's headline, and nothing that the page hides`, async ({
    app,
  }) => {
    await app.open(address);
    await expectPictureOfHeadline(app, shown, absent);
  });

/** Checks that a saved picture has all words of the elements that match `shown`, and lacks the word `absent`. */
async function expectPictureOfHeadline(
  app: RaftariumPage,
  shown: string,
  absent: string,
): Promise<void> {
  const { page } = app;
  await expect(page.locator(shown).first()).toBeVisible();
  const texts = await page.locator(shown).allTextContents();
  await app.openShare('picture');
  const pictureWords = await wordsOfSavedPicture(page);
  const shownWords = texts.join(' ').match(/\w+/g);
  expect(shownWords?.filter((word) => !pictureWords.has(word))).toEqual([]);
  expect(pictureWords).not.toContain(absent);
}

async function wordsOfSavedPicture(page: Page): Promise<ReadonlySet<string>> {
  const svg = (await downloadWith(page, words.export.svg)).toString();
  return new Set(svg.replaceAll(/<[^>]*>/g, ' ').match(/\w+/g));
}

test('A saved picture breaks its lines at a dash where the page does', async ({ app, page }) => {
  await app.openPaused();
  await app.openShare();
  await page.getByLabel(words.share.yourNote).fill('follower-'.repeat(15));
  await page.getByRole('tab', { name: words.share.tabs.picture }).click();
  const svg = (await downloadWith(page, words.export.svg)).toString();
  expect(svg.match(/(follower-)+/g)).toHaveLength(2);
});
