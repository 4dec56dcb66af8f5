import { fontOf } from './look.js';
import type { Mark, Paint, Writing } from './mark.js';

type Pen = CanvasRenderingContext2D;

/** The canvas must belong to the offscreen page, which has the fonts. */
export function paint(pen: Pen, marks: readonly Mark[], scale = 1): void {
  for (const mark of marks) {
    pen.save();
    pen.scale(scale, scale);
    if (mark.clip !== null) {
      const [left, top, right, bottom] = mark.clip;
      pen.beginPath();
      pen.rect(left, top, right - left, bottom - top);
      pen.clip();
    }
    if (mark.kind === 'writing') write(pen, mark);
    else {
      pen.transform(...(mark.matrix as Parameters<Pen['transform']>));
      const path = new Path2D(mark.path);
      if (mark.fill !== null) {
        pen.fillStyle = colorOf(mark.fill);
        pen.fill(path);
      }
      if (mark.stroke !== null) {
        pen.strokeStyle = colorOf(mark.stroke);
        pen.lineWidth = mark.width;
        pen.lineJoin = mark.join;
        pen.setLineDash([...mark.dashes]);
        pen.stroke(path);
      }
    }
    pen.restore();
  }
}

/** Each piece of text is fitted to its width on the page, because a canvas has no tabular figures. */
function write(pen: Pen, { y, runs }: Writing): void {
  for (const run of runs) {
    pen.font = fontOf(run);
    pen.letterSpacing = '0px';
    const left = run.end - run.x - pen.measureText(run.text).width;
    pen.letterSpacing = `${left / run.text.length}px`;
    pen.fillStyle = colorOf(run.paint);
    pen.fillText(run.text, run.x, y);
  }
}

function colorOf({ color, opacity }: Paint): string {
  return `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;
}
