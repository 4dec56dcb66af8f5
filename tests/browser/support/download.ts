import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';

/** Clicks a button, and returns the file that it downloads. */
export async function downloadWith(page: Page, button: string): Promise<Buffer> {
  const download = page.waitForEvent('download', { timeout: 120_000 });
  await page.getByRole('button', { name: button }).click();
  return readFile(await (await download).path());
}
