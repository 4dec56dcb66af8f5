import type { ClipRect, StyledTextRun, PaintColor, DrawableTextLine } from './drawable.js';

/** Values that an element passes on to its content. */
export interface CaptureContext {
  readonly opacity: number;
  readonly clip: ClipRect;
  /** Measures text. It must come from the same document, which has the fonts. */
  readonly measurer: CanvasRenderingContext2D;
}

export function withOpacityOf(style: CSSStyleDeclaration, context: CaptureContext): CaptureContext {
  return { ...context, opacity: context.opacity * Number(style.opacity) };
}

/**
 * Parses a computed CSS colour and multiplies its alpha by `opacity`. Returns null if it is transparent or not an RGB
 * colour.
 */
export function parseCssPaintColor(value: string, opacity: number): PaintColor | null {
  const [r = 0, g = 0, b = 0, alpha = 1] = (value.match(/[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  const totalOpacity = Math.round(alpha * opacity * 100) / 100;
  if (!/^(?:rgb|color\(srgb )/.test(value) || totalOpacity === 0) return null;
  // The result of `color-mix()` has the form `color(srgb …)`, with channels from 0 to 1.
  const scale = value.startsWith('rgb') ? 1 : 255;
  const channels = [r, g, b].map((part) => Math.round(part * scale));
  const color = `#${channels.map((part) => part.toString(16).padStart(2, '0')).join('')}`;
  return { color, opacity: totalOpacity };
}

/** The visible area within a box that can hide overflow. */
export function intersectClipRectWithBox(
  clip: ClipRect,
  style: CSSStyleDeclaration,
  box: DOMRect,
): ClipRect {
  if (style.overflowX === 'visible' && !style.contain.includes('paint')) return clip;
  const [left, top, right, bottom] = clip ?? [-Infinity, -Infinity, Infinity, Infinity];
  return [
    Math.max(left, box.left),
    Math.max(top, box.top),
    Math.min(right, box.right),
    Math.min(bottom, box.bottom),
  ];
}

/**
 * Returns the clip rectangle to apply to a box. Returns null if all of the box is visible, and undefined if none of it
 * is.
 */
export function clipRectNeededForBox(
  clip: ClipRect,
  { left, top, right, bottom }: Omit<DOMRect, 'toJSON'>,
) {
  if (clip === null) return null;
  const isOutside = right <= clip[0] || left >= clip[2] || bottom <= clip[1] || top >= clip[3];
  if (isOutside) return undefined;
  const isWithin =
    left >= clip[0] - 1 && top >= clip[1] - 1 && right <= clip[2] + 1 && bottom <= clip[3] + 1;
  return isWithin ? null : clip;
}

/** Reads the font from a computed style. `scale` converts CSS px to px of the picture. */
export function readFontStyle(style: CSSStyleDeclaration, scale: number) {
  return {
    family: style.fontFamily.replaceAll('"', "'"),
    size: Number.parseFloat(style.fontSize) * scale,
    weight: Number(style.fontWeight),
    spacing: (Number.parseFloat(style.letterSpacing) || 0) * scale,
  };
}

type FontStyle = ReturnType<typeof readFontStyle>;

export function toCssFont({ family, size, weight }: FontStyle): string {
  return `${weight} ${size}px ${family}`;
}

/** Returns the width that a text has in the font of a run. */
export function measureInFontOf(
  run: StyledTextRun,
  text: string,
  measurer: CanvasRenderingContext2D,
): number {
  measurer.font = toCssFont(run);
  return measurer.measureText(text).width + run.spacing * text.length;
}

/** Creates a drawable line from styled runs of text. `y` is its baseline. */
export function createTextLine(
  runs: readonly StyledTextRun[],
  y: number,
  anchor: DrawableTextLine['anchor'],
  clip: ClipRect,
): DrawableTextLine {
  const [left = 0, right = 0] = [runs[0]?.x, runs.at(-1)?.end];
  const x = { start: left, middle: (left + right) / 2, end: right }[anchor];
  return { kind: 'text', x, y, anchor, runs, clip };
}
