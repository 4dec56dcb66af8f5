import { GIFEncoder } from 'gifenc';
import { channelsOf, reduceColors, type PackedColor } from './gif-palette.js';
import type { ClipEncoderFactory } from './video-clip-encoder-types.js';

/** The palette index for a pixel that is the same as in the previous frame. */
const UNCHANGED_INDEX = 0;

/** A palette has 256 indexes, and one of them is for unchanged pixels. */
const MAX_COLORS = 255;

/** Creates a GIF encoder. Each frame holds the pixels that have changed, with a palette of its own. */
export const createGifEncoder: ClipEncoderFactory = async (canvas, framesPerSecond) => {
  const { width, height } = canvas;
  const file = GIFEncoder();
  let previous: Int32Array | null = null;
  return {
    add() {
      const pixels = readPixels(canvas);
      const { indexes, colors } = indexChangedPixels(pixels, previous);
      file.writeFrame(indexes, width, height, {
        palette: [0, ...colors].map(channelsOf),
        colorDepth: Math.max(2, Math.ceil(Math.log2(colors.length + 1))),
        delay: 1000 / framesPerSecond,
        transparent: previous !== null,
        transparentIndex: UNCHANGED_INDEX,
        dispose: 1,
      });
      previous = pixels;
    },
    async finish() {
      file.finish();
      return new Blob([file.bytes()], { type: 'image/gif' });
    },
  };
};

function readPixels(canvas: HTMLCanvasElement): Int32Array {
  const { data } = canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height);
  const pixels = new Int32Array(data.length / 4);
  for (let i = 0; i < pixels.length; i++)
    pixels[i] = (data[4 * i]! << 16) | (data[4 * i + 1]! << 8) | data[4 * i + 2]!;
  return pixels;
}

/** Returns each pixel's palette index, and the colours of the indexes from 1 on. */
function indexChangedPixels(
  pixels: Int32Array,
  previous: Int32Array | null,
): { indexes: Uint8Array; colors: readonly PackedColor[] } {
  const indexes = new Uint8Array(pixels.length).fill(UNCHANGED_INDEX);
  const indexByColor = new Map<PackedColor, number>();
  let replacements: ReadonlyMap<PackedColor, PackedColor> | undefined;
  for (let i = 0; i < pixels.length; i++) {
    if (pixels[i] === previous?.[i]) continue;
    // The whole frame is reduced, so that a few changed pixels of an area get the colour of that area.
    replacements ??= reduceColors(pixels, MAX_COLORS);
    const color = replacements.get(pixels[i]!)!;
    if (!indexByColor.has(color)) indexByColor.set(color, indexByColor.size + 1);
    indexes[i] = indexByColor.get(color)!;
  }
  return { indexes, colors: [...indexByColor.keys()] };
}
