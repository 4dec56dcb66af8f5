import type { Raftarium } from '../../store/store.js';
import { openStudio, SIZE, type Wanted } from './offscreen-page.js';
import { toSvg } from './svg.js';

/** The run at its playhead as an SVG or PNG file, with the size of a projector. */
export async function takePicture(
  raftarium: Raftarium,
  wanted: Wanted,
  as: 'svg' | 'png',
): Promise<Blob> {
  const studio = await openStudio(raftarium, wanted);
  try {
    const marks = await studio.at(raftarium.playhead().time);
    if (as === 'png') {
      const { canvas, draw } = studio.canvas(SIZE.width);
      draw(marks);
      return await toPng(canvas);
    }
    return new Blob([toSvg(marks, { ...SIZE, title: document.title })], { type: 'image/svg+xml' });
  } finally {
    studio.close();
  }
}

function toPng(canvas: HTMLCanvasElement): Promise<Blob> {
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob === null ? reject(new Error('no picture')) : resolve(blob)));
  });
}

/** A file name with the view and the start time in ms. */
export function nameOf({ subject }: Wanted, time: number, ending: string): string {
  return `raftarium-${subject}-${Math.floor(time)}.${ending}`;
}

export function save(file: Blob, name: string): void {
  const anchor = document.createElement('a');
  anchor.href = URL.createObjectURL(file);
  anchor.download = name;
  anchor.click();
  URL.revokeObjectURL(anchor.href);
}
