import type { Size } from '../../ui/use-element-size.js';
import { cssZoomOf } from '../../ui/css-zoom.js';

export interface CanvasPen {
  readonly context: OffscreenCanvasRenderingContext2D;
  readonly colour: (name: string) => string;
  readonly fontFamily: string;
}

/**
 * Draws pictures for a canvas at the screen's resolution, and looks up each theme colour once. Pictures are drawn
 * off screen and then shown as a bitmap, because browsers check a canvas that may change again for every frame of
 * the page.
 */
export function createCanvasPainter(
  canvas: HTMLCanvasElement | null,
  { width, height }: Size,
): ((draw: (pen: CanvasPen) => void) => void) | null {
  if (canvas === null || width === 0 || height === 0) return null;
  const pixelRatio = window.devicePixelRatio * cssZoomOf(canvas);
  canvas.width = Math.round(width * pixelRatio);
  canvas.height = Math.round(height * pixelRatio);
  canvas.style.width = `${width}px`;
  canvas.style.height = `${height}px`;
  const screenContext = canvas.getContext('bitmaprenderer');
  const offscreen = new OffscreenCanvas(canvas.width, canvas.height);
  const context = offscreen.getContext('2d');
  if (screenContext === null || context === null) return null;
  const style = getComputedStyle(canvas);
  const pen = { context, colour: createColorLookup(style), fontFamily: style.fontFamily };
  return (draw) => {
    context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    draw(pen);
    screenContext.transferFromImageBitmap(offscreen.transferToImageBitmap());
  };
}

/** Colours of backgrounds and of text on them, used if the reader's own colours replace all others. */
const BACKGROUND_COLOR_NAME = /bg|tint|-on$/;

function createColorLookup(style: CSSStyleDeclaration): CanvasPen['colour'] {
  if (window.matchMedia('(forced-colors: active)').matches) {
    const { color, backgroundColor } = style;
    return (name) => (BACKGROUND_COLOR_NAME.test(name) ? backgroundColor : color);
  }
  const cache = new Map<string, string>();
  return (name) => {
    const value = cache.get(name) ?? style.getPropertyValue(name).trim();
    cache.set(name, value);
    return value;
  };
}

export function termColorVariable(term: number): string {
  return `--t${term === 0 ? 0 : ((term - 1) % 6) + 1}`;
}
