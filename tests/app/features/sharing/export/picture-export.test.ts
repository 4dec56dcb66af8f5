import { describe, expect, test } from 'vitest';
import {
  clipRangeAround,
  clipFrames,
} from '../../../../../src/app/features/sharing/export/clip-timing.js';
import { scenarioAt } from '../../../../support/opened-scenario.js';
import type {
  StyledTextRun,
  DrawablePath,
  DrawableTextLine,
} from '../../../../../src/app/features/sharing/export/drawable.js';
import { parseCssPaintColor } from '../../../../../src/app/features/sharing/export/capture-styles.js';
import { formatSvg } from '../../../../../src/app/features/sharing/export/format-svg.js';
import { SYMBOL_FONT_RULES } from '../../../../../src/app/features/sharing/export/symbol-fonts.js';
import { paintOnCanvas } from '../../../../../src/app/features/sharing/export/paint-canvas.js';

const ink = { color: '#14171b', opacity: 1 };
const shape: DrawablePath = {
  kind: 'path',
  path: 'M0.123456,0h10v10Z',
  matrix: [1, 0, 0, 1, 20, 30],
  fill: ink,
  stroke: null,
  width: 0,
  dashes: [],
  join: 'miter',
  cap: 'butt',
  fillRule: 'nonzero',
  clip: null,
};
const textRun: StyledTextRun = {
  text: 'a < b & "c"',
  x: 5,
  end: 50,
  family: "'Inter', sans-serif",
  size: 20,
  weight: 400,
  spacing: 0,
  paint: ink,
};
const textLine: DrawableTextLine = {
  kind: 'text',
  x: 5,
  y: 40,
  anchor: 'start',
  runs: [textRun],
  clip: null,
};
const page = { width: 100, height: 50, title: 'S1 & S2' };

describe('SVG export', () => {
  test('escapes XML and control characters in text', () => {
    const svg = formatSvg([textLine], page);
    expect(svg).toContain('>a &lt; b &amp; &quot;c&quot;</text>');
    expect(svg).toContain('<title>S1 &amp; S2</title>');
    // XML allows no control characters, not even escaped ones.
    expect(formatSvg([textLine], { ...page, title: 'S1\u001B[2J' })).toContain(
      '<title>S1␛[2J</title>',
    );
  });

  test('names common Latin fonts before the Chinese ones', () => {
    const runs = [{ ...textRun, family: "Inter, 'PingFang SC', sans-serif" }];
    expect(formatSvg([{ ...textLine, runs }], page)).toMatch(
      /"Inter, Arial, .*'PingFang SC', sans-serif"/,
    );
  });

  test('embeds the symbol fonts, and names them before any installed font', () => {
    const runs = [{ ...textRun, family: "Inter, 'Symbols Sans', 'PingFang SC', sans-serif" }];
    const svg = formatSvg([{ ...textLine, runs }], { ...page, fontRules: SYMBOL_FONT_RULES });
    expect(svg).toContain(`"Inter, 'Symbols Sans', Arial, `);
    expect(svg).toMatch(/<style>@font-face\{font-family:'Symbols Sans';[^}]*url\(data:font\/woff2/);
  });

  test('reads the mixed colour that fills a chip', () => {
    expect(parseCssPaintColor('color(srgb 1 0.5 0 / 0.5)', 1)).toEqual({
      color: '#ff8000',
      opacity: 0.5,
    });
  });

  test('prefixes its IDs and the references to them', () => {
    const svg = formatSvg([{ ...shape, clip: [0, 0, 10, 10] }], { ...page, idPrefix: 'a-' });
    expect(svg).toMatch(/id="a-clip-0".*url\(#a-clip-0\)/s);
  });

  test('keeps the width of a line in any font', () => {
    const runs = [textRun, { ...textRun, x: 50, end: 80 }];
    expect(formatSvg([textLine], page)).toContain('textLength="45"');
    expect(formatSvg([{ ...textLine, runs }], page)).toContain('textLength="75"');
  });

  test('writes a line with mixed styles as one text element', () => {
    const runs = [textRun, { ...textRun, text: ' ms', weight: 700 }];
    const svg = formatSvg([{ ...textLine, runs }], page);
    expect(svg.match(/<text /g)).toHaveLength(1);
    expect(svg).toContain('font-weight="700" fill="#14171b"> ms</tspan></text>');
  });

  test('shares one clipPath between shapes with the same clip', () => {
    const clip = [0, 0, 10, 10] as const;
    const svg = formatSvg([shape, { ...shape, clip }, { ...shape, clip }], page);
    expect(svg.match(/<clipPath /g)).toHaveLength(1);
    expect(svg.match(/clip-path="url\(#clip-0\)"/g)).toHaveLength(2);
  });

  test('rounds coordinates to hundredths, and writes the transform as a matrix', () => {
    const svg = formatSvg([shape], page);
    expect(svg).toContain('d="M0.12,0h10v10Z" transform="matrix(1 0 0 1 20 30)"');
  });
});

test('A clip’s frames run from the start to the end of its range, spaced by its speed', () => {
  // 100 ms at 1/10 take 1 s.
  const frames = clipFrames(
    scenarioAt('replication', 450),
    { from: 200, to: 300, speed: 1 / 10 },
    20,
    { subject: 'stage', language: 'en' },
  );
  expect(frames).toHaveLength(20 + 1);
  expect([frames[0], frames[1], frames.at(-1)].map((frame) => frame?.time)).toEqual([
    200, 205, 300,
  ]);
});

test('A slow clip pauses for the highlight animation of a commit', () => {
  const frames = clipFrames(
    scenarioAt('replication', 450),
    { from: 330, to: 334, speed: 1 / 50 },
    20,
    { subject: 'stage', language: 'en' },
  );
  const still = frames.filter(({ highlightEvent }) => highlightEvent !== undefined);
  // Two seconds, of which the first frame may be shared with the wait before.
  expect([2 * 20 - 1, 2 * 20]).toContain(still.length);
  expect(new Set(still.map(({ time }) => time))).toEqual(new Set([332]));
  expect(still.at(-1)?.highlightProgress).toBeGreaterThan(0.95);
});

test('The default clip range is centred on the playhead, stays within the run, and lasts at most ten seconds', () => {
  expect(clipRangeAround(5000, 9000, 1 / 50)).toEqual([4900, 5100]);
  expect(clipRangeAround(50, 9000, 1 / 50)).toEqual([0, 200]);
  expect(clipRangeAround(9000, 9000, 1 / 50)).toEqual([8800, 9000]);
  expect(clipRangeAround(60, 100, 1)).toEqual([0, 100]);
});

test.each([30, 60])(
  'A canvas without letter spacing fits a text of %i px to its width on the page',
  (width) => {
    let matrix = { scale: 1, left: 0 };
    const saved: (typeof matrix)[] = [];
    const edges: number[] = [];
    const context = {
      save: () => saved.push(matrix),
      restore: () => (matrix = saved.pop()!),
      scale: () => undefined,
      transform: (...[a = 1, , , , e = 0]: number[]) =>
        (matrix = { scale: matrix.scale * a, left: matrix.left + matrix.scale * e }),
      measureText: () => ({ width }),
      fillText: (_: string, x: number) =>
        edges.push(...[x, x + width].map((edge) => matrix.left + matrix.scale * edge)),
    };
    const runs = [textRun, { ...textRun, x: 60, end: 75 }];
    paintOnCanvas(context as unknown as CanvasRenderingContext2D, [{ ...textLine, runs }], 1);
    expect(edges).toEqual([5, 50, 60, 75]);
  },
);
