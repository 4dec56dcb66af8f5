import type { Page } from '@playwright/test';
import { enFileProblems } from '../../src/i18n/en/file-problems.js';
import { expectNoAxeViolations } from './support/axe.js';
import { expect, test } from './support/fixtures.js';

/** Five servers, and enough events that the page shows the progress of loading them. */
const LONG_RUN = JSON.stringify({
  raftarium: 18,
  seed: 7,
  cluster: { nodes: 5 },
  branches: [{ events: 20_000 }],
});

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Holds this load after its first time slice, until the window gets the event `go-on`. The next load is not held. */
function holdLoading(): void {
  if (sessionStorage.getItem('hold') === null) return;
  sessionStorage.removeItem('hold');
  const released = new Promise((resolve) => addEventListener('go-on', resolve));
  const start = Reflect.get(MessagePort.prototype, 'start');
  MessagePort.prototype.start = function (this: MessagePort) {
    void released.then(() => start.call(this));
  };
}

async function startLoading(page: Page): Promise<void> {
  await page.addInitScript(holdLoading);
  await page.goto('/icon.svg');
  await page.evaluate((run) => {
    sessionStorage.setItem('raftarium.run', JSON.stringify([false, run, '']));
    sessionStorage.setItem('hold', '');
  }, LONG_RUN);
  await page.goto('/');
  await expect(page.getByRole('progressbar')).toBeVisible();
}

test('A run survives a reload while it is loading', async ({ page }) => {
  await startLoading(page);
  await page.reload();
  await expect(page.locator('.stage [data-node]')).toHaveCount(5);
});

test('A run whose loading was stopped is offered, also on a phone', async ({ page }) => {
  const { stop, setAside } = enFileProblems;
  await page.setViewportSize({ width: 390, height: 664 });
  await startLoading(page);
  await button(page, stop).click();
  await page.evaluate(() => dispatchEvent(new Event('go-on')));
  await expect(page.getByRole('alert').filter({ hasText: setAside.notice(1) })).toBeVisible();
  await page.reload();
  await expect(button(page, setAside.later)).toBeInViewport({ ratio: 1 });
  await expectNoAxeViolations(page, 'the offer', '.banner');
  await button(page, setAside.open).click();
  await expect(page.locator('.stage [data-node]')).toHaveCount(5);
  await expect(page.locator('.banner')).toHaveCount(0);
});
