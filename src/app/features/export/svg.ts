import type { Clip, Letters, Mark, Paint, Shape, Writing } from './mark.js';

/**
 * Formats a picture as an SVG file with plain shapes and lines of text. Each element has its own colours, so drawing
 * and presentation programs show it like the page does.
 */
export function toSvg(
  marks: readonly Mark[],
  {
    width,
    height,
    title,
  }: { readonly width: number; readonly height: number; readonly title: string },
): string {
  const clips: NonNullable<Clip>[] = [];
  const body = marks.map((mark) => {
    const written = mark.kind === 'shape' ? shapeIn(mark) : writingIn(mark);
    if (mark.clip === null) return written;
    const known = clips.findIndex((clip) => clip.join() === mark.clip?.join());
    const at = known < 0 ? clips.push(mark.clip) - 1 : known;
    return `<g clip-path="url(#clip-${at})">${written}</g>`;
  });
  const cuts = clips.map(
    ([left, top, right, bottom], i) =>
      `<clipPath id="clip-${i}">${tag('rect', { x: left, y: top, width: right - left, height: bottom - top })}</clipPath>`,
  );
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" style="font-feature-settings:'tnum'">`,
    `<title>${escaped(title)}</title>`,
    ...(cuts.length > 0 ? [`<defs>${cuts.join('')}</defs>`] : []),
    ...body,
    '</svg>\n',
  ].join('\n');
}

function shapeIn({ path, matrix, fill, stroke, width, dashes, join }: Shape): string {
  const moved = matrix.map(short).join(' ');
  return tag('path', {
    d: path.replaceAll(/-?\d+\.\d+/g, (number) => short(Number(number))),
    transform: moved === '1 0 0 1 0 0' ? null : `matrix(${moved})`,
    ...painted('fill', fill),
    ...(stroke && {
      ...painted('stroke', stroke),
      'stroke-width': width,
      'stroke-dasharray': dashes.length === 0 ? null : dashes.map(short).join(' '),
      'stroke-linejoin': join === 'miter' ? null : join,
    }),
  });
}

function writingIn({ x, y, anchor, runs }: Writing): string {
  const place = { x, y, 'text-anchor': anchor === 'start' ? null : anchor };
  const [first] = runs;
  if (runs.length === 1 && first !== undefined)
    return tag('text', { ...place, ...lettersIn(first) }, escaped(first.text));
  const parts = runs.map((run) => tag('tspan', lettersIn(run), escaped(run.text)));
  return tag('text', { ...place, 'xml:space': 'preserve' }, parts.join(''));
}

function lettersIn({ family, size, weight, spacing, paint }: Letters): Attributes {
  return {
    'font-family': family,
    'font-size': size,
    // Older programs only support multiples of 100.
    'font-weight': weight === 400 ? null : Math.round(weight / 100) * 100,
    'letter-spacing': spacing === 0 ? null : spacing,
    ...painted('fill', paint),
  };
}

type Attributes = Readonly<Record<string, string | number | null>>;

function painted(what: 'fill' | 'stroke', paint: Paint | null): Attributes {
  if (paint === null) return { [what]: 'none' };
  return { [what]: paint.color, [`${what}-opacity`]: paint.opacity === 1 ? null : paint.opacity };
}

function tag(name: string, attributes: Attributes, content?: string): string {
  const written = Object.entries(attributes).flatMap(([key, value]) =>
    value === null ? [] : ` ${key}="${typeof value === 'number' ? short(value) : escaped(value)}"`,
  );
  const open = `<${name}${written.join('')}`;
  return content === undefined ? `${open}/>` : `${open}>${content}</${name}>`;
}

/** Rounds to a hundredth of a px. */
function short(number: number): string {
  return `${Math.round(number * 100) / 100}`;
}

/** XML cannot contain control characters, so they are replaced by their symbols. */
function escaped(text: string): string {
  return text
    .replaceAll(/(?![\t\n\r])\p{Cc}/gu, pictureOf)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
}

function pictureOf(control: string): string {
  const code = control.charCodeAt(0);
  return code < 0x20 ? String.fromCharCode(0x2400 + code) : '\uFFFD';
}
