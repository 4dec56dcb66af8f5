import type { Size } from '../../ui/use-size.js';
import { zoomOf } from '../../ui/zoom.js';

export interface Pen {
  readonly context: OffscreenCanvasRenderingContext2D;
  readonly colour: (name: string) => string;
  readonly face: string;
}

/**
 * Draws pictures for a canvas at the screen's resolution, and looks up each theme colour once. Pictures are drawn
 * off screen and then shown as a bitmap, because browsers check a canvas that may change again for every frame of
 * the page.
 */
export function painterFor(
  canvas: HTMLCanvasElement | null,
  { width, height }: Size,
): ((draw: (pen: Pen) => void) => void) | null {
  if (canvas === null || width === 0 || height === 0) return null;
  const pixels = window.devicePixelRatio * zoomOf(canvas);
  canvas.width = Math.round(width * pixels);
  canvas.height = Math.round(height * pixels);
  canvas.style.width = `${width}px`;
  canvas.style.height = `${height}px`;
  const shown = canvas.getContext('bitmaprenderer');
  const hidden = new OffscreenCanvas(canvas.width, canvas.height);
  const context = hidden.getContext('2d');
  if (shown === null || context === null) return null;
  const style = getComputedStyle(canvas);
  const pen = { context, colour: coloursOf(style), face: style.fontFamily };
  return (draw) => {
    context.setTransform(pixels, 0, 0, pixels, 0, 0);
    draw(pen);
    shown.transferFromImageBitmap(hidden.transferToImageBitmap());
  };
}

/** Colours of backgrounds and of text on them, used if the reader's own colours replace all others. */
const PAPER = /bg|tint|-on$/;

function coloursOf(style: CSSStyleDeclaration): Pen['colour'] {
  if (window.matchMedia('(forced-colors: active)').matches) {
    const { color, backgroundColor } = style;
    return (name) => (PAPER.test(name) ? backgroundColor : color);
  }
  const known = new Map<string, string>();
  return (name) => {
    const value = known.get(name) ?? style.getPropertyValue(name).trim();
    known.set(name, value);
    return value;
  };
}

export function termName(term: number): string {
  return `--t${term === 0 ? 0 : ((term - 1) % 6) + 1}`;
}
