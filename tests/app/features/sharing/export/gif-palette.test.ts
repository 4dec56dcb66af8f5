import { range } from 'd3';
import { expect, test } from 'vitest';
import {
  channelsOf,
  reduceColors,
} from '../../../../../src/app/features/sharing/export/gif-palette.js';

const [WHITE, TINT, RED] = [0xffffff, 0xfbfcff, 0xc01020];
const pixelsOf = (...areas: [color: number, pixels: number][]) =>
  Int32Array.from(areas.flatMap(([color, pixels]) => range(pixels).map(() => color)));

test('keeps the exact colour of a pale area, and of a single pixel that is unlike any other', () => {
  const colors = reduceColors(pixelsOf([WHITE, 9000], [TINT, 1000], [RED, 1]), 255);
  expect([...colors.values()]).toEqual([WHITE, TINT, RED]);
});

test('replaces a rare colour with a close and frequent one', () => {
  expect(reduceColors(pixelsOf([TINT, 5], [WHITE, 9000]), 255).get(TINT)).toBe(WHITE);
});

test('stays within the limit, and close to each colour, if a frame has too many', () => {
  const greys = range(256).map((level): [number, number] => [level * 0x010101, 300]);
  const colors = reduceColors(pixelsOf(...greys), 16);
  expect(new Set(colors.values()).size).toBeLessThanOrEqual(16);
  for (const [color, replacement] of colors)
    expect(Math.abs(channelsOf(color)[0] - channelsOf(replacement)[0])).toBeLessThan(32);
});
