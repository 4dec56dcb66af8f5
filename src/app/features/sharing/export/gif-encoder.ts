import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { ClipEncoderFactory } from './video-clip-encoder-types.js';

/** The palette index for a pixel that is the same as in the previous frame. */
const UNCHANGED_INDEX = 255;

/** Creates a GIF encoder whose palette is computed from the clip's first, middle and last frames. */
export const createGifEncoder: ClipEncoderFactory = async (
  canvas,
  framesPerSecond,
  drawFrameAt,
) => {
  const { width, height } = canvas;
  const readPixels = () => canvas.getContext('2d')!.getImageData(0, 0, width, height).data;
  const samples = new Uint8ClampedArray(3 * 4 * width * height);
  for (const i of [0, 1, 2]) {
    await drawFrameAt(i / 2);
    samples.set(readPixels(), i * 4 * width * height);
  }
  const palette = quantize(samples, UNCHANGED_INDEX);
  while (palette.length <= UNCHANGED_INDEX) palette.push([0, 0, 0]);
  const file = GIFEncoder();
  let previousFrame: Uint8Array | null = null;
  return {
    add() {
      const frame = applyPalette(readPixels(), palette.slice(0, UNCHANGED_INDEX));
      const previous = previousFrame;
      const changed =
        previous === null
          ? frame
          : frame.map((color, i) => (color === previous[i] ? UNCHANGED_INDEX : color));
      file.writeFrame(changed, width, height, {
        ...(previous === null && { palette }),
        delay: 1000 / framesPerSecond,
        transparent: previous !== null,
        transparentIndex: UNCHANGED_INDEX,
        dispose: 1,
      });
      previousFrame = frame;
    },
    async finish() {
      file.finish();
      return new Blob([file.bytes()], { type: 'image/gif' });
    },
  };
};
