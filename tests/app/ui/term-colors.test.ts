import { readFileSync } from 'node:fs';
import { hcl, lab, range, rgb } from 'd3';
import { describe, expect, it } from 'vitest';
import { termColorClass } from '../../../src/app/ui/formatting.js';

const [LIGHT = '', DARK = ''] = readFileSync('src/app/ui/styles/tokens.css', 'utf8').split(
  "[data-theme='dark']",
);
const TERMS = [1, 2, 3, 4, 5, 6, 7, 8];

/** In CIELAB lightness, from 0 to 100. About 2 is just noticeable. */
const MIN_GREY_DIFFERENCE = 10;
const MIN_COMMITTED_DIFFERENCE = 16;
/** The distance in CIELAB. */
const MIN_COLOR_DIFFERENCE = 15;
/** In degrees. Two shades of blue are about 20 apart. */
const MIN_HUE_DIFFERENCE = 30;
/** WCAG 1.4.3 and 1.4.11. */
const MIN_CONTRAST = { text: 4.5, line: 3 };

const linear = (part: number) =>
  part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4;

function luminanceOf(color: string): number {
  const { r, g, b } = rgb(color);
  return 0.2126 * linear(r) + 0.7152 * linear(g) + 0.0722 * linear(b);
}

describe.each([
  ['light', LIGHT],
  ['dark', DARK],
])('In the %s theme', (_, css) => {
  const token = (name: string): string => new RegExp(`--${name}: (#\\w+)`).exec(css + LIGHT)![1]!;
  const greyDifference = (a: string, b: string) => Math.abs(lab(token(a)).l - lab(token(b)).l);

  function colorDifference(a: string, b: string): number {
    const [one, other] = [lab(token(a)), lab(token(b))];
    return Math.hypot(one.l - other.l, one.a - other.a, one.b - other.b);
  }

  function contrast(a: string, b: string): number {
    const both = [a, b].map((name) => luminanceOf(token(name)) + 0.05);
    return Math.max(...both) / Math.min(...both);
  }

  it.each(TERMS)(
    'entries of term %i differ from the next term’s in hue, and in greyscale',
    (term) => {
      for (const state of ['', '-edge']) {
        const pair = [`t${term}${state}`, `t${(term % TERMS.length) + 1}${state}`] as const;
        expect(greyDifference(...pair)).toBeGreaterThan(MIN_GREY_DIFFERENCE);
        expect(colorDifference(...pair)).toBeGreaterThan(MIN_COLOR_DIFFERENCE);
        const turn = Math.abs(hcl(token(pair[0])).h - hcl(token(pair[1])).h);
        expect(Math.min(turn, 360 - turn)).toBeGreaterThan(MIN_HUE_DIFFERENCE);
      }
    },
  );

  it.each(TERMS)(
    'a stored entry of term %i has a clear tint, and differs from every committed one in greyscale',
    (term) => {
      expect(colorDifference(`t${term}-mid`, 'background')).toBeGreaterThan(MIN_COLOR_DIFFERENCE);
      expect(greyDifference(`t${term}-mid`, `t${term}`)).toBeGreaterThan(MIN_COMMITTED_DIFFERENCE);
      for (const other of TERMS)
        expect(greyDifference(`t${term}-mid`, `t${other}`)).toBeGreaterThan(MIN_GREY_DIFFERENCE);
    },
  );

  it.each(TERMS)('a highlight stands out around a stored entry of term %i', (term) => {
    expect(contrast('spot-line', `t${term}-mid`)).toBeGreaterThan(MIN_CONTRAST.line);
  });

  it.each([0, ...TERMS])('entries of term %i are readable in every state', (term) => {
    expect(contrast(`t${term}`, `t${term}-on`)).toBeGreaterThan(MIN_CONTRAST.text);
    expect(contrast(`t${term}-mid`, 'ink')).toBeGreaterThan(MIN_CONTRAST.text);
    expect(contrast(`t${term}-tint`, 'ink-faint')).toBeGreaterThan(MIN_CONTRAST.text);
    expect(contrast(`t${term}-mid`, `t${term}-edge`)).toBeGreaterThan(MIN_CONTRAST.line);
  });
});

it('Any 24 consecutive terms look different from each other and from terms 0 to 8', () => {
  for (const first of range(9, 200)) {
    const terms = [0, ...TERMS, ...range(first, first + 24)];
    expect(new Set(terms.map(termColorClass)).size).toBe(terms.length);
  }
});

it('Every CSS class for a term has a style rule', () => {
  const css = DARK + readFileSync('src/app/ui/styles/log-entry.css', 'utf8');
  const names = range(100).flatMap((term) => termColorClass(term).split(' '));
  expect(names.filter((name) => !css.includes(`.${name} {`))).toEqual([]);
});
