import { encodeRunLink } from '../../src/formats/run-link.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const SITE = 'https://course.example';
const TYPED = 'Who <b>leads</b> & why?';

test.use({ colorScheme: 'dark', serviceWorkers: 'block' });

test('A scenario prints as one light 16:9 page for each stop, which links to that stop', async ({
  app,
  page,
  baseURL,
}) => {
  await page.route(`${SITE}/**`, async (route) =>
    route.fulfill({
      response: await route.fetch({ url: route.request().url().replace(SITE, baseURL!) }),
    }),
  );
  const scenario = parseScenario({
    raftarium: 1,
    seed: 1,
    title: TYPED,
    stops: [{ at: 300, name: 'Question', title: `Now: ${TYPED}` }],
    end: { at: 500, title: 'The end' },
  });
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.problems));
  await app.open(`${SITE}/#run=${await encodeRunLink(scenario.value)}`);
  await page.evaluate(() => void (window.print = () => {}));
  const menu = await app.openShare('pdf');
  const print = menu.getByRole('button', { name: words.export.handOut.print });
  const pages = page.locator('.hand-out > section');

  await test.step('a second click cancels', async () => {
    await print.evaluate(async (button: HTMLElement) => {
      button.click();
      while (document.querySelector('iframe') === null) await new Promise(requestAnimationFrame);
      button.click();
    });
    await expect(page.locator('iframe, progress')).toHaveCount(0);
    await expect(pages).toHaveCount(0);
  });

  await print.click();
  await expect(pages).toHaveCount(3);
  await expect(pages.nth(1).locator('svg')).toContainText(`Now: ${TYPED}`);
  await expect(pages.locator('b')).toHaveCount(0);
  await expect(pages.locator('svg > path').first()).toHaveAttribute('fill', /^#f/);
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  expect(pdf.match(/\/MediaBox \[0 0 90[67][.\d]* 510/g)).toHaveLength(3);
  expect(pdf).not.toContain('/Subtype /Image');

  const link = await pages.nth(1).locator('a').getAttribute('href');
  await page.keyboard.press('Escape');
  await expect(pages).toHaveCount(0);
  await page.goto(link!);
  await expect(page.getByRole('heading', { name: `Now: ${TYPED}` })).toBeVisible();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});

test('Figure 7 has all twelve columns on every printed page', async ({ app, page }) => {
  await app.open('/scenario/figure-7/?play=no');
  await page.evaluate(() => void (window.print = () => {}));
  const menu = await app.openShare('pdf');
  await menu.getByRole('button', { name: words.export.handOut.print }).click();
  const pages = page.locator('.hand-out > section > svg');
  await pages.first().waitFor({ state: 'attached' });
  for (const text of await pages.allTextContents())
    expect(text.replaceAll(/\s/g, '')).toContain('123456789101112');
});
