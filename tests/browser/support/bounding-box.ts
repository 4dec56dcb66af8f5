import type { Locator } from '@playwright/test';

/** The position of an element in px; throws if it is not visible. */
export async function boundingBoxOf(locator: Locator) {
  const box = await locator.boundingBox();
  if (box === null) throw new Error('The element is not visible.');
  return box;
}
