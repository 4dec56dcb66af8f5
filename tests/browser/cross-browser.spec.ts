import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import type { ConsoleApi } from '../../src/app/store/console-api.js';
import { factPattern, words } from '../support/words.js';
import { clientReplyText, nodeName } from './support/accessible-names.js';
import { findStageOverlaps } from './support/stage-overlap.js';
import { test, type Visitor } from './support/cross-browser-fixtures.js';
import { findUnreadableText } from './support/unreadable-text.js';

/** In order, because the browser starts only once. */
test.describe.configure({ mode: 'default' });

const LAPTOP = { width: 1366, height: 625 };
const PHONE = { width: 390, height: 664 };

test('A first visit starts after its prerendered picture', async ({ openWindow, baseURL }) => {
  const page = await openWindow(LAPTOP);
  await page.goto(`${baseURL}/`);
  await expect.poll(() => page.evaluate(() => 'raftarium' in window, undefined)).toBe(true);
  // `first-view.inline.ts` has moved the content of the template that it chose into the page.
  const template = await page.evaluate((id) => document.getElementById(id)?.innerHTML, 'first-en');
  expect(template).toBe('');
});

test('A leader is elected, commits a request, crashes and is replaced', async ({ visit }) => {
  const visitor = await visit(LAPTOP);
  await visitor.press('ArrowRight');
  await visitor.expectText('h1', factPattern('starts-election', { node: 'S3', term: 1 }));
  await visitor.expectText('[data-node=S3]', nodeName('S3', 'candidate', 1));
  await visitor.stepUntilHeadline(/S1 and S2 vote for S3/);
  await visitor.stepUntilHeadline(
    factPattern('wins', { node: 'S3', term: 1, votes: 2, clusterSize: 3 }),
  );
  await visitor.expectText('[data-node=S3]', nodeName('S3', 'leader', 1));
  await expectReadableLayout(visitor);

  await visitor.click(`[aria-label="${words.page.client.command}"]`);
  for (const key of ['x', '=', '7', 'Enter']) await visitor.press(key);
  await visitor.expectText(
    'h1',
    factPattern('stores-command', { node: 'S3', command: 'x = 7', index: 1 }),
  );
  await visitor.stepUntilHeadline(factPattern('commits-entry', { node: 'S3', to: 1 }));
  await visitor.expectText('.stage .in-words', clientReplyText('7'));
  await expectReadableLayout(visitor);

  await visitor.click('[data-node=S3] .disc');
  await visitor.press('k');
  await visitor.expectText('h1', factPattern('you-crashed', { node: 'S3' }));
  await visitor.expectText('[data-node=S3]', nodeName('S3', 'down', 1));
  await visitor.stepUntilHeadline(factPattern('wins'));
  await expectReadableLayout(visitor);
});

for (const viewport of [LAPTOP, PHONE])
  test(`Replication shows the search in Figure 7 at a width of ${viewport.width} px`, async ({
    visit,
    baseURL,
  }) => {
    const visitor = await visit(viewport);
    const { page } = visitor;
    await page.goto(`${baseURL}/scenario/figure-7/?play=no`);
    await visitor.expectText('.replication .log-name', /S1/);
    await expect.poll(() => page.evaluate(() => 'raftarium' in window, undefined)).toBe(true);
    await page.evaluate(async () => {
      await (window as unknown as { raftarium: ConsoleApi }).raftarium.seek(259);
    });
    await visitor.expectText('.at-receiver', 'S7 rejects');
    await expect.poll(() => findUnreadableText(page)).toEqual([]);
  });

for (const viewport of [LAPTOP, PHONE])
  test(`A comparison’s link has the same verdict in every browser, at a width of ${viewport.width} px`, async ({
    visit,
  }) => {
    const visitor = await visit(viewport);
    const link = readFileSync('tests/compat/stored-version-18/chosen-pair-link.txt', 'utf8').trim();
    await expect.poll(() => visitor.page.evaluate(() => 'raftarium' in window)).toBe(true);
    await visitor.page.evaluate((hash) => (location.hash = hash), link);
    await visitor.expectText(
      '.comparison .headline',
      /In\s50\strials, the median was 409\sms, instead of 191\sms/,
    );
    await visitor.expectText('.half h2', /seed\s7: S4 led, then S1/);
  });

test('Presenter mode enlarges the text, and nothing overlaps', async ({ visit }) => {
  const visitor = await visit(LAPTOP);
  const size = () =>
    visitor.page.evaluate(() =>
      parseFloat(getComputedStyle(document.querySelector('h1')!).fontSize),
    );
  const before = await size();
  await visitor.press('p');
  await expect.poll(size).toBeGreaterThan(1.2 * before);
  await visitor.stepUntilHeadline(factPattern('wins', { node: 'S3', term: 1 }));
  await expectReadableLayout(visitor);
});

test('Nothing overlaps or is cut off on a phone', async ({ visit }) => {
  const visitor = await visit(PHONE);
  await visitor.stepUntilHeadline(
    factPattern('stores-command', { node: 'S3', command: 'x = 1', index: 1 }),
  );
  await expectReadableLayout(visitor);
});

test('Ordinary words stay inside their cells', async ({ visit }) => {
  for (const size of [LAPTOP, PHONE]) {
    const visitor = await visit(size);
    await expect.poll(() => visitor.page.evaluate(() => 'raftarium' in window)).toBe(true);
    await visitor.page.evaluate(async () => {
      const { advance, dispatch } = Reflect.get(window, 'raftarium') as ConsoleApi;
      await advance(1000);
      for (const command of ['SET customer = Margaret', 'SET 余额 = 一百万元', 'SET seat = 25']) {
        dispatch({ do: 'request', to: 'leader', command });
        await advance(150);
      }
    });
    await visitor.expectText('.log-cells', /一百万元/);
    const overflowing = await visitor.page.evaluate(() =>
      [...document.querySelectorAll('.cell.dense > *')]
        .filter((text) => {
          const inner = text.getBoundingClientRect();
          const outer = text.parentElement!.getBoundingClientRect();
          return inner.bottom > outer.bottom + 1 || text.scrollWidth > outer.width;
        })
        .map(({ textContent }) => textContent),
    );
    expect(overflowing).toEqual([]);
  }
});

test('On a phone, the headline’s button is painted over the playback bar', async ({ visit }) => {
  const visitor = await visit(PHONE);
  const { page } = visitor;
  await page.evaluate(() => (location.hash = 'scenario=figure-8'));
  await visitor.expectText('.headline-actions .primary', /./);
  // A button can have its place and take clicks without being painted, so only the pixels tell.
  const brightnessOfButton = async () =>
    page.evaluate(
      async (png) => {
        const bytes = Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0));
        const { x, y } = document
          .querySelector('.headline-actions .primary')!
          .getBoundingClientRect();
        const context = document.createElement('canvas').getContext('2d')!;
        context.drawImage(await createImageBitmap(new Blob([bytes])), -x, -y);
        return context.getImageData(10, 3, 1, 1).data[0];
      },
      (await page.screenshot()).toString('base64'),
    );
  await expect.poll(brightnessOfButton).toBeLessThan(100);
});

/** Checks that no text is cut off or overlaps anything. */
async function expectReadableLayout({ page }: Visitor): Promise<void> {
  await expect.poll(() => findStageOverlaps(page)).toEqual([]);
  await expect.poll(() => findUnreadableText(page)).toEqual([]);
}
