import type { Locator, Page } from '@playwright/test';
import { words } from '../support/words.js';
import { boundingBoxOf } from './support/bounding-box.js';
import { addCrashOfLeader } from './support/class-editor-steps.js';
import { expect, test } from './support/fixtures.js';

const { handOut } = words.export;
const ADDRESS = `https://example.org/${'path'.repeat(50)}`;
const CLASS = {
  raftarium: 12,
  name: 'Week 4',
  items: [
    {
      title: 'S1 يصوت لصالح S2',
      run: {
        seed: 1,
        title: 'S1 يصوت لصالح S2',
        watch: `A) first\nB) second\n${ADDRESS} the end`,
        stops: [{ at: 400, name: 'Leader', title: 'Who leads?' }],
        end: { at: 500, title: 'The end' },
      },
    },
    { lesson: 'leader' },
  ],
};

// Chromium warns about a sandboxed frame, and about printing from it.
test.use({ expectedErrors: /sandbox/ });

test.beforeEach(({ page }) =>
  page.route('**/class.json', (route) => route.fulfill({ json: CLASS })),
);

async function expectTypedLayout(slide: Locator): Promise<void> {
  const boxOf = (text: RegExp) => boundingBoxOf(slide.getByText(text).first());
  expect((await boxOf(/^S1$/)).x).toBeGreaterThan((await boxOf(/^S2$/)).x);
  expect((await boxOf(/B\) second/)).y).toBeGreaterThan((await boxOf(/A\) first/)).y);
  expect((await boxOf(/end\s*$/)).y).toBeGreaterThan((await boxOf(/https/)).y);
}

/** Presses Ctrl+P as soon as the code that handles it has loaded. */
async function pressPrint(page: Page): Promise<void> {
  await page.evaluate(() => void (window.print = () => {}));
  await expect(async () => {
    await page.keyboard.press('Control+p');
    await expect(page.getByRole('dialog', { name: handOut.printClass })).toBeVisible({
      timeout: 1000,
    });
  }).toPass();
}

test('Ctrl+P prints the whole class under its name, with typed text laid out as on screen', async ({
  app,
  page,
}) => {
  await app.open('/?lesson=class.json');
  await expectTypedLayout(page.locator('.headline'));
  await pressPrint(page);
  const pages = page.locator('.hand-out > section');
  await expect(pages).toHaveCount(4);
  await expect(page).toHaveTitle(CLASS.name);
  await expect(page.locator('dialog')).toHaveCount(0);
  await page.emulateMedia({ media: 'print' });
  await expectTypedLayout(pages.first());
  await expect(pages.first().locator('footer p')).toHaveCSS('direction', 'rtl');
  await page.keyboard.press('Shift');
  await expect(page).not.toHaveTitle(CLASS.name);
});

test('The browser’s Print menu leaves out the editor, and leads to the hand-out', async ({
  app,
  page,
}) => {
  const stops = await addCrashOfLeader(app);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText(handOut.instruction)).toBeVisible();
  await expect(stops.first()).toBeHidden();
  await page.emulateMedia({ media: null });
  await page.pdf();
  await page.getByRole('dialog', { name: handOut.printClass }).getByText(handOut.print).click();
  await expect(page.locator('.hand-out > section')).toHaveCount(await stops.count());
});

for (const mayPrint of [false, true])
  test(`A frame ${mayPrint ? 'with allow-modals prints' : 'without allow-modals links to'} the whole class`, async ({
    page,
  }) => {
    const sandbox = `allow-scripts allow-same-origin ${mayPrint ? 'allow-modals' : ''}`;
    const body = `<iframe src="/?lesson=class.json" sandbox="${sandbox}" width="1000" height="600"></iframe>`;
    await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.goto('/course');
    const frame = page.frameLocator('iframe');
    await expect(async () => {
      await frame.locator('.headline-actions .primary').press('Control+p');
      await expect(frame.locator('dialog')).toBeVisible({ timeout: 1000 });
    }).toPass();
    if (mayPrint) await expect(frame.locator('dialog')).toHaveCount(0);
    else await expect(frame.locator('dialog input')).toHaveValue(/\?lesson=.*class\.json$/);
  });
