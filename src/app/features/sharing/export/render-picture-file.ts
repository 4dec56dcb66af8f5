import type { Raftarium } from '../../../store/store.js';
import { openOffscreenPage, PICTURE_SIZE_PX, type PictureOptions } from './offscreen-page.js';
import { formatSvg } from './format-svg.js';
import { SYMBOL_FONT_RULES } from './symbol-fonts.js';

/** The run at its playhead as an SVG or PNG file, with the size of a projector. */
export async function renderPictureFile(
  raftarium: Raftarium,
  options: PictureOptions,
  format: 'svg' | 'png',
): Promise<Blob> {
  const page = await openOffscreenPage(raftarium, options);
  try {
    const drawables = await page.capture();
    if (format === 'png') {
      const { canvas, draw } = page.createCanvas(PICTURE_SIZE_PX.width);
      draw(drawables);
      return await toPng(canvas);
    }
    const svg = formatSvg(drawables, {
      ...PICTURE_SIZE_PX,
      title: document.title,
      fontRules: SYMBOL_FONT_RULES,
    });
    return new Blob([svg], { type: 'image/svg+xml' });
  } finally {
    page.close();
  }
}

/** Copies the run at its playhead to the clipboard as a PNG. Call it during the click. */
export async function copyPicture(raftarium: Raftarium, options: PictureOptions): Promise<void> {
  // Give the clipboard a promise instead of awaiting the picture, because some browsers allow clipboard access only
  // during the click.
  const picture = renderPictureFile(raftarium, options, 'png');
  await navigator.clipboard.write([new ClipboardItem({ 'image/png': picture })]);
}

function toPng(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve(blob)));
  });
}

/** A file name with the view and the start time in ms. */
export function exportFileName(
  { subject }: PictureOptions,
  time: number,
  extension: string,
): string {
  return `raftarium-${subject}-${Math.floor(time)}.${extension}`;
}
