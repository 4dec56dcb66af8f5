import { range } from 'd3';
import { GifReader } from 'omggif';
import { expect, test } from 'vitest';
import { createGifEncoder } from '../../../../../src/app/features/sharing/export/gif-encoder.js';

type Pixel = readonly [red: number, green: number, blue: number];
const [COLORS, PIXELS_PER_COLOR] = [256, 8];
const WIDTH = COLORS * PIXELS_PER_COLOR;

/** Encodes frames that are one pixel high, and returns the channels that a decoder shows after each. */
async function encodeAndDecode(...frames: (readonly Pixel[])[]): Promise<number[][]> {
  let data: number[] = [];
  const canvas = {
    width: WIDTH,
    height: 1,
    getContext: () => ({ getImageData: () => ({ data }) }),
  };
  const encoder = await createGifEncoder(canvas as unknown as HTMLCanvasElement, 10);
  for (const frame of frames) {
    data = channelsOf(frame);
    await encoder.add();
  }
  const reader = new GifReader(new Uint8Array(await (await encoder.finish()).arrayBuffer()));
  const shown = new Uint8Array(4 * WIDTH);
  return range(reader.numFrames()).map((i) => {
    reader.decodeAndBlitFrameRGBA(i, shown);
    return [...shown];
  });
}

const levelOf = (i: number) => 31 + 32 * (Math.floor(i) % 8);
const channelsOf = (frame: readonly Pixel[]) => frame.flatMap((pixel) => [...pixel, 255]);

test('A GIF shows each frame, including the pixels that have not changed', async () => {
  const white = range(WIDTH).map((): Pixel => [255, 255, 255]);
  const frames = [white, white.with(3, [200, 0, 0]), white.with(9, [0, 0, 200])];
  expect(await encodeAndDecode(...frames)).toEqual(frames.map(channelsOf));
});

test('A frame with one colour too many for the palette stays close to each colour', async () => {
  const frame = range(WIDTH)
    .map((x) => x / PIXELS_PER_COLOR)
    .map((i): Pixel => [levelOf(i), levelOf(i / 8), levelOf(i / 64)]);
  const [shown = []] = await encodeAndDecode(frame);
  const errors = channelsOf(frame).map((level, i) => Math.abs(level - shown[i]!));
  expect(Math.max(...errors)).toBeLessThanOrEqual(32);
});
