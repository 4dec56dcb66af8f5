import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { Begin } from './encoder.js';

/** The palette index for a pixel that is the same as in the previous frame. */
const SAME = 255;

/** The palette is computed from the clip's first, middle and last frames. */
export const beginGif: Begin = async (canvas, rate, look) => {
  const { width, height } = canvas;
  const dots = () => canvas.getContext('2d')!.getImageData(0, 0, width, height).data;
  const seen = new Uint8ClampedArray(3 * 4 * width * height);
  for (const i of [0, 1, 2]) {
    await look(i / 2);
    seen.set(dots(), i * 4 * width * height);
  }
  const palette = quantize(seen, SAME);
  while (palette.length <= SAME) palette.push([0, 0, 0]);
  const file = GIFEncoder();
  let before: Uint8Array | null = null;
  return {
    add() {
      const now = applyPalette(dots(), palette.slice(0, SAME));
      const last = before;
      const changed =
        last === null ? now : now.map((color, i) => (color === last[i] ? SAME : color));
      file.writeFrame(changed, width, height, {
        ...(last === null && { palette }),
        delay: 1000 / rate,
        transparent: last !== null,
        transparentIndex: SAME,
        dispose: 1,
      });
      before = now;
    },
    async finish() {
      file.finish();
      return new Blob([file.bytes()], { type: 'image/gif' });
    },
  };
};
