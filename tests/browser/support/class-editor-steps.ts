import type { Locator } from '@playwright/test';
import { words } from '../../support/words.js';
import type { RaftariumPage } from './raftarium-page.js';

/** Makes a run with a write and a crash, and adds it to the class. Returns the buttons of its stops. */
export async function addCrashOfLeader(app: RaftariumPage): Promise<Locator> {
  await app.openEmptyRun();
  await app.advance(1000);
  await app.sendCommand('SET x = 1');
  await app.advance(500);
  await app.action('crashLeader').click();
  await app.advance(1000);
  for (const name of [
    words.page.share.title,
    words.share.addToClass(words.presenter.classes.defaultName(1)),
  ])
    await app.page.getByRole('button', { name, exact: true }).click();
  const stops = app.page.locator('.class-editor-strip button');
  await stops.first().waitFor();
  return stops;
}
