import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { PixelDifference, ViewChange, ViewPair } from './view-changes.js';

/** How far a colour channel may differ, out of 255. A larger value would miss a change from one grey to the next. */
const TOLERANCE = 4;

export const readAsDataUrl = (file: string) =>
  `data:image/png;base64,${readFileSync(file, 'base64')}`;

/** Compares the two pictures of a view. It uses a blank page to decode them. */
export async function measureChange(page: Page, pair: ViewPair): Promise<ViewChange> {
  if (pair.before === undefined || pair.after === undefined) return pair;
  const urls = [pair.before, pair.after].map(readAsDataUrl);
  const difference =
    urls[0] === urls[1]
      ? { pixels: 0, share: 0, picture: '' }
      : await page.evaluate(comparePixels, [urls, TOLERANCE] as const);
  return { ...pair, difference };
}

/** Compares two pictures of the same size. It runs in the browser, so it cannot use anything else in this file. */
async function comparePixels([urls, tolerance]: readonly [
  string[],
  number,
]): Promise<PixelDifference> {
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d', { willReadFrequently: true })!;
  async function decode(src: string): Promise<ImageData> {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    canvas.width = image.width;
    canvas.height = image.height;
    context.drawImage(image, 0, 0);
    return context.getImageData(0, 0, image.width, image.height);
  }
  const { data: before } = await decode(urls[0]!);
  const marked = await decode(urls[1]!);
  const after = marked.data;
  const differsAt = (i: number) => Math.abs(before[i]! - after[i]!) > tolerance;
  const red = [230, 0, 0, 255];
  const fadedAlpha = 50;
  let pixels = 0;
  for (let i = 0; i < after.length; i += 4) {
    if (differsAt(i) || differsAt(i + 1) || differsAt(i + 2)) {
      pixels++;
      after.set(red, i);
    } else after[i + 3] = fadedAlpha;
  }
  context.putImageData(marked, 0, 0);
  return { pixels, share: pixels / (canvas.width * canvas.height), picture: canvas.toDataURL() };
}
