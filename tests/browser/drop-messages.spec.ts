import { factPattern, words } from '../support/words.js';
import { expect, test } from './support/fixtures.js';

const { headline, messages, term } = words.page;

for (const [place, address, viewport] of [
  ['On a phone', '/?play=no', { width: 390, height: 664 }],
  ['In presenter mode', '/?play=no&present=yes', { width: 1280, height: 720 }],
] as const) {
  test(`${place}, one click after Send and Crash leader loses the entry`, async ({ app, page }) => {
    await page.setViewportSize(viewport);
    await app.open(address);
    await app.advance(260 - (await app.time()));
    await app.sendButton.click();
    await app.action('crashLeader').click();
    await expect(app.headlineRegion).toContainText(headline.stillInFlight('S3'));
    const offer = page.getByRole('button', { name: headline.dropFrom('S3') });
    await offer.click();
    await expect(offer).toBeHidden();
    await app.advance(1000);
    expect(
      await page.evaluate('raftarium.world().servers.map(({ node }) => node.log.length)'),
    ).toEqual([0, 0, 1]);
  });
}

test('In By hand mode, each message shows its term, and Drop all removes all messages', async ({
  app,
  page,
}) => {
  await app.openPaused();
  await app.advance(260 - (await app.time()));
  await page.keyboard.press('h');
  await app.sendButton.click();
  const hand = page.getByRole('region', { name: words.faults.hand.title });
  await expect(hand).toBeVisible();
  await app.node('S1').click();
  await app.selectionAction('timeOut').click();
  const rows = hand.getByRole('listitem');
  await expect(rows.filter({ hasText: 'x=5' })).toContainText([term(1), term(1)]);
  await expect(rows.filter({ hasText: 'S1 → S2' })).toContainText(term(2));
  await expect(app.inFlight()).toHaveCount(4);
  await hand.getByRole('button', { name: messages.dropAll }).click();
  await expect(hand).toContainText(words.faults.hand.noMessages);
  await expect(page.locator('.messages .message:visible')).toHaveCount(0);
  await expect(app.inFlight()).toHaveCount(0);
});

test('Inspect says at once that a dropped request is lost', async ({ app, page }) => {
  await app.openPaused();
  await app.advance(260 - (await app.time()));
  await app.sendButton.click();
  await app.advance(5);
  await page.locator('.message:not(.reply)').last().press('Enter');
  await app.selectionAction('drop').click();
  await expect(app.panel).toContainText(factPattern('message-lost'));
});

test('In By hand mode, the list starts scrolled to the top, even after a long Story', async ({
  app,
  page,
}) => {
  await app.openPaused();
  const hand = page.getByRole('region', { name: words.faults.hand.title });
  // Loading the list for the first time empties the panel, which also scrolls it up.
  await page.keyboard.press('h');
  await expect(hand).toBeVisible();
  await page.keyboard.press('h');
  for (let i = 0; i < 6; i++) {
    await app.advance(400);
    await app.sendCommand(`SET x = ${i}`);
  }
  await expect
    .poll(() => page.locator('.panel').evaluate((panel) => panel.scrollTop))
    .toBeGreaterThan(50);
  await page.keyboard.press('h');
  await expect(hand.getByRole('group')).toBeInViewport({ ratio: 0.9 });
});

test('Dropping a merged group of messages drops only one message', async ({ app, page }) => {
  await app.openEmptyRun();
  await page.evaluate(`
    raftarium.dispatch({ do: 'time-out', node: 'S1' });
    const [{ id }] = raftarium.world().exchanges;
    for (let i = 0; i < 7; i++) raftarium.dispatch({ do: 'duplicate', exchange: id });
  `);
  const count = page.locator('.message-count');
  await expect(count).toHaveText('8×');
  await app.messages().filter({ has: count }).locator('.halo').click();
  await app.selectionAction('drop').click();
  await expect(page.locator('.message.gone')).toHaveCount(1);
  await expect(count).toHaveText('7×');
});
