import type { Page } from '@playwright/test';

/** An image file. For an animated GIF, `frame` counts from 0. */
export interface ImageFile {
  readonly bytes: Uint8Array;
  readonly type: 'image/png' | 'image/gif';
  readonly frame?: number;
}

export const pngFile = (bytes: Buffer): ImageFile => ({ bytes, type: 'image/png' });

/**
 * Compares two pictures with the same proportions, region by region. Returns the corners of the regions that differ,
 * in px of a picture that is 1920 px wide.
 */
export function findDifferentRegions(page: Page, a: ImageFile, b: ImageFile): Promise<string[]> {
  // Playwright passes a plain `Uint8Array` to the page, but not a `Buffer`.
  const files = [a, b].map((file) => ({ ...file, bytes: new Uint8Array(file.bytes) }));
  return page.evaluate(compareRegions, files);
}

/** It runs in the browser, so it cannot use anything else in this file. */
async function compareRegions(files: readonly ImageFile[]): Promise<string[]> {
  // Scaling both pictures down and blurring them evens out the antialiasing of thin lines and of letters.
  const scale = 4;
  const [width, height] = [1920 / scale, 1080 / scale];
  const regionSize = 10;
  const maxWrongPixels = 2;
  /** How far a channel may differ inside an area, out of 255. The fills of terms differ from the background by more. */
  const areaTolerance = 12;
  /** At an edge, this share of the edge's contrast is also allowed, because antialiasing differs. */
  const edgeTolerance = 0.5;

  const context = new OffscreenCanvas(width, height).getContext('2d', {
    willReadFrequently: true,
  })!;
  context.filter = 'blur(1px)';
  const pictures: Uint8ClampedArray[] = [];
  for (const { bytes: data, type, frame = 0 } of files) {
    const { image } = await new ImageDecoder({ data, type }).decode({ frameIndex: frame });
    const resizing = { resizeWidth: width, resizeHeight: height, resizeQuality: 'high' } as const;
    context.clearRect(0, 0, width, height);
    context.drawImage(await createImageBitmap(image, resizing), 0, 0);
    image.close();
    pictures.push(context.getImageData(0, 0, width, height).data);
  }

  /** True if a channel of a pixel lies outside the values around the same place in the other picture. */
  function isUnexplained(own: Uint8ClampedArray, other: Uint8ClampedArray, at: number): boolean {
    if (Math.abs(own[at]! - other[at]!) <= areaTolerance) return false;
    let [low, high] = [255, 0];
    // Exports have no tabular figures, so the letters of a line can move further sideways.
    for (let dy = -1; dy <= 1; dy++)
      for (let dx = -2; dx <= 2; dx++) {
        const value = other[at + 4 * (dy * width + dx)]!;
        [low, high] = [Math.min(low, value), Math.max(high, value)];
      }
    const tolerance = areaTolerance + edgeTolerance * (high - low);
    return own[at]! < low - tolerance || own[at]! > high + tolerance;
  }

  const [first, second] = pictures as [Uint8ClampedArray, Uint8ClampedArray];
  const wrongPixels = new Map<string, number>();
  for (let y = 1; y < height - 1; y++)
    for (let x = 2; x < width - 2; x++) {
      let isWrong = false;
      for (let at = 4 * (y * width + x), end = at + 3; at < end && !isWrong; at++)
        isWrong = isUnexplained(first, second, at) || isUnexplained(second, first, at);
      if (!isWrong) continue;
      const region = [x, y].map((value) => scale * (value - (value % regionSize))).join(',');
      wrongPixels.set(region, (wrongPixels.get(region) ?? 0) + 1);
    }
  return [...wrongPixels].flatMap(([region, count]) =>
    count > maxWrongPixels ? `${region}: ${count} px` : [],
  );
}
