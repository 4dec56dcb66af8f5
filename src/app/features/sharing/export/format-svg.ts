import type {
  StyledTextRun,
  Drawable,
  PaintColor,
  DrawablePath,
  DrawableTextLine,
} from './drawable.js';

/**
 * Formats a picture as an SVG file with plain shapes and lines of text. Each element has its own colours, so drawing
 * and presentation programs show it like the page does.
 */
export function formatSvg(
  drawables: readonly Drawable[],
  {
    width,
    height,
    title,
    idPrefix = '',
    fontRules,
  }: {
    readonly width: number;
    readonly height: number;
    readonly title: string;
    /** Keeps the IDs unique if several pictures share a document. */
    readonly idPrefix?: string;
    /** The `@font-face` rules for a picture that is shown outside the page. */
    readonly fontRules?: string;
  },
): string {
  const clips = new Map(
    drawables.flatMap(({ clip }) => (clip === null ? [] : [[clip.join(), clip]])),
  );
  const clipKeys = [...clips.keys()];
  const body = drawables.map((drawable) => {
    const markup = drawable.kind === 'path' ? formatPath(drawable) : formatTextLine(drawable);
    if (drawable.clip === null) return markup;
    return `<g clip-path="url(#${idPrefix}clip-${clipKeys.indexOf(drawable.clip.join())})">${markup}</g>`;
  });
  const clipPaths = [...clips.values()].map(
    ([left, top, right, bottom], i) =>
      `<clipPath id="${idPrefix}clip-${i}">${formatTag('rect', { x: left, y: top, width: right - left, height: bottom - top })}</clipPath>`,
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<title>${escapeXml(title)}</title>`,
    ...(fontRules === undefined ? [] : [`<style>${fontRules}</style>`]),
    ...(clipPaths.length > 0 ? [`<defs>${clipPaths.join('')}</defs>`] : []),
    ...body,
    '</svg>\n',
  ].join('\n');
}

function formatPath(drawable: DrawablePath): string {
  const { path, matrix, fill, fillRule, stroke, width, dashes, join, cap } = drawable;
  const matrixText = matrix.map(formatNumber).join(' ');
  return formatTag('path', {
    d: path.replaceAll(/-?\d+\.\d+/g, (number) => formatNumber(Number(number))),
    transform: matrixText === '1 0 0 1 0 0' ? null : `matrix(${matrixText})`,
    ...paintAttributes('fill', fill),
    'fill-rule': fillRule === 'nonzero' ? null : fillRule,
    ...(stroke && {
      ...paintAttributes('stroke', stroke),
      'stroke-width': width,
      'stroke-dasharray': dashes.length === 0 ? null : dashes.map(formatNumber).join(' '),
      'stroke-linejoin': join === 'miter' ? null : join,
      'stroke-linecap': cap === 'butt' ? null : cap,
    }),
  });
}

/** Formats a line of text. It keeps its width from the page, so that a substitute font cannot run into its neighbours. */
function formatTextLine({ x, y, anchor, runs }: DrawableTextLine): string {
  const [first] = runs;
  const position = {
    x,
    y,
    'text-anchor': anchor === 'start' ? null : anchor,
    textLength: (runs.at(-1)?.end ?? 0) - (first?.x ?? 0),
    lengthAdjust: 'spacingAndGlyphs',
  };
  if (runs.length === 1 && first !== undefined)
    return formatTag('text', { ...position, ...fontAttributes(first) }, escapeXml(first.text));
  const parts = runs.map((run) => formatTag('tspan', fontAttributes(run), escapeXml(run.text)));
  return formatTag('text', { ...position, 'xml:space': 'preserve' }, parts.join(''));
}

function fontAttributes({ family, size, weight, spacing, paint }: StyledTextRun): Attributes {
  return {
    'font-family': withCommonLatinFonts(family),
    'font-size': size,
    // Round the font weight, because older programs support only multiples of 100.
    'font-weight': weight === 400 ? null : Math.round(weight / 100) * 100,
    'letter-spacing': spacing === 0 ? null : spacing,
    ...paintAttributes('fill', paint),
  };
}

/** Widely installed Latin fonts for each generic family. */
const COMMON_LATIN_FONTS: Readonly<Record<string, readonly string[]>> = {
  'sans-serif': ['Arial', 'Helvetica', "'Liberation Sans'"],
  serif: ['Georgia', "'Times New Roman'", "'Liberation Serif'"],
  monospace: ['Menlo', 'Consolas', "'Liberation Mono'"],
};

/**
 * Adds common Latin fonts after the page's own fonts, which other programs do not have. They would otherwise use the
 * Chinese fallback for English too, and its apostrophes are as wide as a Chinese character.
 */
function withCommonLatinFonts(family: string): string {
  const [own, ...fallbacks] = family.split(/,\s*/);
  const common = COMMON_LATIN_FONTS[fallbacks.at(-1) ?? ''] ?? [];
  const supplements = fallbacks.filter((name) => /Symbols|Accented/.test(name));
  return [...new Set([own, ...supplements, ...common, ...fallbacks])].join(', ');
}

type Attributes = Readonly<Record<string, string | number | null>>;

function paintAttributes(property: 'fill' | 'stroke', paint: PaintColor | null): Attributes {
  if (paint === null) return { [property]: 'none' };
  return {
    [property]: paint.color,
    [`${property}-opacity`]: paint.opacity === 1 ? null : paint.opacity,
  };
}

function formatTag(name: string, attributes: Attributes, content?: string): string {
  const markup = Object.entries(attributes).flatMap(([key, value]) =>
    value === null
      ? []
      : ` ${key}="${typeof value === 'number' ? formatNumber(value) : escapeXml(value)}"`,
  );
  const open = `<${name}${markup.join('')}`;
  return content === undefined ? `${open}/>` : `${open}>${content}</${name}>`;
}

/** Rounds to a hundredth of a px. */
function formatNumber(number: number): string {
  return `${Math.round(number * 100) / 100}`;
}

/** Escapes text for XML. Control characters are not allowed there, so they are replaced by their Unicode symbols. */
function escapeXml(text: string): string {
  return text
    .replaceAll(/(?![\t\n\r])\p{Cc}/gu, controlSymbol)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

function controlSymbol(control: string): string {
  const code = control.charCodeAt(0);
  return code < 0x20 ? String.fromCharCode(0x2400 + code) : '\uFFFD';
}
