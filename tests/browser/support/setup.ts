import { enWhichRaft } from '../../../src/i18n/en/which-raft.js';
import type { Raftarium } from './raftarium.js';

/** Switches the run to nodes that keep everything in memory. */
export async function chooseMinimal(app: Raftarium): Promise<void> {
  const sheet = await app.openRun();
  await sheet.getByRole('button', { name: enWhichRaft.kinds.minimal }).click();
  await app.page.keyboard.press('Escape');
  await app.page.keyboard.press('Escape');
  await sheet.waitFor({ state: 'hidden' });
}
