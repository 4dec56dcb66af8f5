import { enCapabilities } from '../../../src/i18n/en/capabilities.js';
import type { RaftariumPage } from './raftarium-page.js';

/** Switches the run to nodes that keep everything in memory. */
export async function chooseMemoryOnly(app: RaftariumPage): Promise<void> {
  const sheet = await app.openSetup();
  await sheet.getByRole('button', { name: enCapabilities.kinds.minimal }).click();
  await app.confirmSetup();
}
