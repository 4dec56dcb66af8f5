import { toCssFont } from './capture-styles.js';
import type { Drawable, PaintColor, DrawableTextLine, StyledTextRun } from './drawable.js';

type CanvasContext = CanvasRenderingContext2D;

/** Paints drawables on a canvas, which must belong to the offscreen page because that has the fonts. */
export function paintOnCanvas(
  context: CanvasContext,
  drawables: readonly Drawable[],
  scale: number,
): void {
  for (const drawable of drawables) {
    context.save();
    context.scale(scale, scale);
    if (drawable.clip !== null) {
      const [left, top, right, bottom] = drawable.clip;
      context.beginPath();
      context.rect(left, top, right - left, bottom - top);
      context.clip();
    }
    if (drawable.kind === 'text') paintTextLine(context, drawable);
    else {
      context.transform(...(drawable.matrix as Parameters<CanvasContext['transform']>));
      const path = new Path2D(drawable.path);
      if (drawable.fill !== null) {
        context.fillStyle = toHexColor(drawable.fill);
        context.fill(path, drawable.fillRule);
      }
      if (drawable.stroke !== null) {
        context.strokeStyle = toHexColor(drawable.stroke);
        context.lineWidth = drawable.width;
        context.lineJoin = drawable.join;
        context.lineCap = drawable.cap;
        context.setLineDash([...drawable.dashes]);
        context.stroke(path);
      }
    }
    context.restore();
  }
}

/** Characters that are not drawn one by one, such as joined letters and accents. Letter spacing would separate them. */
const SHAPED_CHARACTER = /[^\p{sc=Latin}\p{sc=Han}\p{sc=Common}]|\p{Cf}/u;

/** Paints a line of text. Each run is fitted to its width on the page, because a canvas has no tabular figures. */
function paintTextLine(context: CanvasContext, { y, runs }: DrawableTextLine): void {
  for (const run of runs) {
    context.font = toCssFont(run);
    context.fillStyle = toHexColor(run.paint);
    // A canvas has no letter spacing before Safari 18.4.
    const canSpace = 'letterSpacing' in context && !SHAPED_CHARACTER.test(run.text);
    const paint = canSpace ? paintSpacedRun : paintStretchedRun;
    paint(context, run, y);
  }
}

function paintSpacedRun(context: CanvasContext, run: StyledTextRun, y: number): void {
  const extraWidth = run.end - run.x - context.measureText(run.text).width;
  context.letterSpacing = `${extraWidth / run.text.length}px`;
  context.fillText(run.text, run.x, y);
  context.letterSpacing = '0px';
}

function paintStretchedRun(context: CanvasContext, run: StyledTextRun, y: number): void {
  const { width } = context.measureText(run.text);
  context.save();
  context.transform(width > 0 ? (run.end - run.x) / width : 1, 0, 0, 1, run.x, y);
  context.fillText(run.text, 0, 0);
  context.restore();
}

function toHexColor({ color, opacity }: PaintColor): string {
  return `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;
}
