import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { TermPeriod, RolePeriod, RunTimeline } from '../../../src/core/history/timeline.js';
import {
  TIMELINE_MARK_KINDS,
  type TimelineMarkKind,
} from '../../../src/core/history/fact-traits.js';
import { en } from '../../../src/i18n/en/words.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import { drawTimeline } from '../../../src/app/diagrams/timeline/draw-timeline.js';
import {
  layOutTimeline,
  createTimeScale,
} from '../../../src/app/diagrams/timeline/timeline-layout.js';
import {
  visibleTimelineMarks,
  visiblePixelSpans,
} from '../../../src/app/diagrams/timeline/visible-spans.js';

/** A call to the canvas, with its way of combining colours. */
interface CanvasCall {
  readonly method: string;
  readonly args: readonly unknown[];
  readonly alpha: number;
  readonly mode: string;
}

/** A canvas context that records all calls. */
function createRecordingContext() {
  const calls: CanvasCall[] = [];
  const values: Record<string, unknown> = {
    globalAlpha: 1,
    globalCompositeOperation: 'source-over',
  };
  const context = new Proxy(values, {
    get: (_, name: string) =>
      name in values
        ? values[name]
        : (...args: unknown[]) => {
            const alpha = values['globalAlpha'] as number;
            const mode = String(values['globalCompositeOperation']);
            calls.push({ method: name, args, alpha, mode });
            return { width: 7 * String(args[0]).length };
          },
  });
  return { context: context as unknown as OffscreenCanvasRenderingContext2D, calls };
}

/** True if a call removes parts of the drawing. */
function isFade({ mode }: CanvasCall): boolean {
  return mode === 'destination-out';
}

const SIZE = { width: 1030, height: 90 };
const TEXT_SIZE_PX = 14;

/** A picture of a window of a run; numbers are in ms. */
function render(
  timeline: RunTimeline,
  window: readonly [number, number],
  time: number,
  end: number,
  violationAt: number | null = null,
  overdrawPx = 0,
) {
  const { context, calls } = createRecordingContext();
  const layout = layOutTimeline(SIZE, TEXT_SIZE_PX, timeline.lanes.length, 0);
  const scale = createTimeScale(window, layout.left, SIZE.width);
  const ids = timeline.lanes.map((_, i) => `S${i + 1}`);
  const pen = { context, colour: (name: string) => name, fontFamily: 'serif' };
  drawTimeline(pen, {
    timeline,
    time,
    end,
    overdrawPx,
    branchLines: [],
    violationAt,
    scale,
    layout,
    words: en,
    ids,
  });
  const callsTo = (name: string) => calls.filter(({ method }) => method === name);
  return { calls, callsTo, scale, layout };
}

const roleRange = (from: number, term: number, role: RolePeriod['role']): RolePeriod => ({
  from,
  term,
  role,
});
const marks = (...times: readonly number[]) =>
  PersistentList.of(times.map((at) => ({ at, event: at })));
const rows = (
  marksByKind: Partial<Record<TimelineMarkKind, RunTimeline['marks'][number]>>,
): RunTimeline['marks'] =>
  TIMELINE_MARK_KINDS.map((kind) => marksByKind[kind] ?? PersistentList.empty);

const upTo = (end: number) => Array.from({ length: end }, (_, i) => i);

/** A run with regular elections, and four marks for each. */
function longRun(elections: number, every: number): RunTimeline {
  const terms = Array.from({ length: elections }, (_, i) => i);
  const lane = (node: number) =>
    terms.flatMap((term) =>
      term % 3 === node
        ? [roleRange(term * every, term, 'candidate'), roleRange(term * every + 30, term, 'leader')]
        : [roleRange(term * every + 15, term, term % 50 === 7 ? 'down' : 'follower')],
    );
  const every20 = (kind: number) => marks(...terms.map((term) => term * every + 20 * kind));
  return {
    lanes: [0, 1, 2].map((node) => PersistentList.of([roleRange(0, 0, 'follower'), ...lane(node)])),
    termPeriods: PersistentList.of(
      terms.map((term): TermPeriod => ({ from: term * every, term, leader: `S${(term % 3) + 1}` })),
    ),
    marks: rows({
      election: every20(0),
      request: every20(1),
      commit: every20(2),
      crash: every20(3),
    }),
  };
}

beforeEach(() => {
  vi.stubGlobal('Path2D', Object);
});
afterEach(() => {
  vi.unstubAllGlobals();
});

/** Distance in px from a violation to its flag; null if there is no flag. */
function flagOffset(
  timeline: RunTimeline,
  stopped: number | null,
  window: readonly [number, number],
) {
  const { callsTo, scale } = render(timeline, window, 900, 900, stopped);
  const flagText = callsTo('fillText').find(({ args }) => args[0] === en.playback.stopped);
  return flagText === undefined ? null : (flagText.args[1] as number) - scale(stopped ?? 0);
}

/** Start and end of a text in px, for each time it is written. */
function textBounds(
  callsTo: ReturnType<typeof render>['callsTo'],
  text: string,
): readonly (readonly number[])[] {
  const written = callsTo('fillText').filter(({ args }) => args[0] === text);
  return written.map(({ args }) => [args[1] as number, (args[1] as number) + 7 * text.length]);
}

const laidOut = (height: number, nodes: number, branches = 0) =>
  layOutTimeline({ width: 600, height }, TEXT_SIZE_PX, nodes, branches);

describe('The timeline’s layout', () => {
  it('fits its height for any number of nodes and branches', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 14, max: 200 }),
        fc.integer({ min: 1, max: 9 }),
        fc.nat(5),
        (height, nodes, branches) => {
          const { bandHeight, lanesTop, pitch, branchRows, branchRowHeight, marksHeight } = laidOut(
            height,
            nodes,
            branches,
          );
          const rows =
            pitch === 0 ? bandHeight : lanesTop + nodes * pitch + branchRows * branchRowHeight;
          expect(rows + marksHeight).toBeLessThanOrEqual(height + 0.01);
          expect(bandHeight).toBeGreaterThan(0);
        },
      ),
    );
  });

  it('drops the lanes first, then the marks, and never the terms, as the height shrinks', () => {
    const visibleRows = upTo(80).map((i) => {
      const { bandHeight, pitch, marksHeight } = laidOut(100 - i, 5);
      return [bandHeight > 0, marksHeight > 0, pitch > 0].filter(Boolean).length;
    });
    expect(visibleRows).toEqual(visibleRows.toSorted((a, b) => b - a));
    expect(new Set(visibleRows)).toEqual(new Set([3, 2, 1]));
  });
});

describe('The timeline’s canvas', () => {
  const quiet: RunTimeline = {
    lanes: [
      PersistentList.of([roleRange(0, 0, 'follower'), roleRange(300, 1, 'leader')]),
      PersistentList.of([roleRange(0, 0, 'follower'), roleRange(310, 1, 'follower')]),
    ],
    termPeriods: PersistentList.of<TermPeriod>([
      { from: 0, term: 0, leader: null },
      { from: 280, term: 1, leader: 'S1' },
    ]),
    marks: rows({ election: marks(280), request: marks(500), commit: marks(540) }),
  };

  it('draws every mark at its time', () => {
    const { callsTo, scale } = render(quiet, [0, 1000], 1000, 1000);
    const places = callsTo('translate').map(({ args }) => args[0] as number);
    expect(places.toSorted((a, b) => a - b)).toEqual([280, 500, 540].map(scale));
  });

  it('draws only what falls into the time window', () => {
    const { callsTo, scale, layout } = render(quiet, [490, 520], 900, 900);
    expect(callsTo('translate').map(({ args }) => args[0])).toEqual([scale(500)]);
    // One band, and one period for each node: earlier ones are over or continue.
    const bands = callsTo('fillRect').filter(
      ({ args }) => args[1] === 0 && args[3] === layout.bandHeight,
    );
    expect(bands).toHaveLength(1);
    expect(bands[0]?.args[0]).toBe(layout.left);
    expect(callsTo('strokeRect')).toHaveLength(1);
  });

  it('is empty beyond the end of the run', () => {
    const { callsTo } = render(quiet, [2000, 3000], 900, 900);
    expect([...callsTo('translate'), ...callsTo('strokeRect')]).toEqual([]);
  });

  describe('draws the violation flag', () => {
    it('after the violation, or before it near the right edge', () => {
      expect(flagOffset(quiet, 500, [0, 1000])).toBeGreaterThan(0);
      expect(flagOffset(quiet, 999, [0, 1000])).toBeLessThan(0);
    });

    it('without covering the term’s label', () => {
      const timeline = {
        ...quiet,
        reigns: PersistentList.of<TermPeriod>([{ from: 0, term: 1, leader: 'S1' }]),
      };
      for (const at of [1, 60, 300, 700, 999]) {
        const { callsTo } = render(timeline, [0, 1000], 900, 900, at);
        const [flag] = textBounds(callsTo, en.playback.stopped);
        const labels = textBounds(callsTo, en.playback.leads(1, 'S1'));
        expect(labels.length).toBeGreaterThan(0);
        for (const [from = 0, to = 0] of labels) {
          expect(to <= (flag?.[0] ?? NaN) || from >= (flag?.[1] ?? NaN)).toBe(true);
        }
      }
    });

    it('only when a violation is inside the time window', () => {
      expect(flagOffset(quiet, null, [0, 1000])).toBeNull();
      expect(flagOffset(quiet, 500, [600, 900])).toBeNull();
    });
  });

  it.each([
    [3, ['S1', 'S2', 'S3']],
    [7, []],
  ] as const)('names all of %i lanes if there is room, and otherwise none', (lanes, names) => {
    const timeline: RunTimeline = {
      lanes: upTo(lanes).map(() => PersistentList.of([roleRange(0, 0, 'follower')])),
      termPeriods: PersistentList.of<TermPeriod>([{ from: 0, term: 0, leader: null }]),
      marks: rows({}),
    };
    const { callsTo } = render(timeline, [0, 1000], 500, 500);
    const texts = callsTo('fillText').map(({ args }) => String(args[0]));
    expect(texts.filter((text) => text.startsWith('S'))).toEqual(names);
  });

  it('extends the lanes into the overdrawn part, but puts no label there', () => {
    const leads = en.playback.leads(1, 'S1');
    const now = render(quiet, [0, 1000], 400, 400);
    const ahead = render(quiet, [0, 1000], 400, 400, null, 60);
    const [leader, longer] = [now, ahead].map(
      ({ callsTo }) => callsTo('strokeRect').at(-1)?.args ?? [],
    );
    expect(Number(longer?.[2]) - Number(leader?.[2])).toBeCloseTo(60);
    expect(textBounds(now.callsTo, leads)).toEqual(textBounds(ahead.callsTo, leads));
    // Directly after an election, the label would be under the cover.
    const justElected = render(quiet, [0, 1000], 300, 300, null, 500);
    expect(textBounds(justElected.callsTo, leads)).toEqual([]);
  });

  it('fades the lanes and marks after the playhead, but not the node names', () => {
    const { calls, scale } = render(quiet, [0, 1000], 400, 1000);
    expect(calls.filter(isFade)).toEqual([
      {
        method: 'fillRect',
        args: [scale(400), 0, SIZE.width - scale(400), SIZE.height],
        alpha: 0.5,
        mode: 'destination-out',
      },
    ]);
    const after = calls.slice(calls.findIndex(isFade));
    const marks = after.filter(({ method }) => method === 'translate');
    const lanes = after.filter(({ method }) => method === 'strokeRect');
    const texts = after.filter(({ method }) => method === 'fillText').map(({ args }) => args[0]);
    expect([...marks, ...lanes]).toEqual([]);
    expect(texts).toEqual(['S1', 'S2']);
  });

  it('fades nothing when the playhead is past the right edge', () => {
    const { calls } = render(quiet, [0, 1000], 2000, 2000);
    expect(calls.filter(isFade)).toEqual([]);
  });

  it('needs a bounded number of canvas calls, however long the run is', () => {
    const [some, many, more] = [countStrokes(1000), countStrokes(20_000), countStrokes(100_000)];
    expect(many).toBeLessThan(1.5 * (some ?? 0));
    expect(more).toBeLessThan(1.1 * (many ?? 0));
    expect(more).toBeLessThan(40 * SIZE.width);
  });

  it('needs few canvas calls for a short window of a long run', () => {
    const { calls } = render(longRun(20_000, 1000), [5_000_000, 5_003_000], 9_000_000, 20_000_000);
    expect(calls.length).toBeLessThan(1000);
  });
});

function rolePriority({ role }: RolePeriod): number {
  return ['follower', 'down', 'candidate', 'leader'].indexOf(role);
}

/** The number of strokes for a run with this number of elections, drawn completely. */
function countStrokes(elections: number): number {
  const end = elections * 1000;
  return render(longRun(elections, 1000), [0, end], end / 2, end).calls.length;
}

describe('The visible spans of a lane', () => {
  const scale = createTimeScale([0, 1000], 0, 1014);
  it('follow each other without a gap, from edge to edge, however many there are', () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 4000 }), { maxLength: 300 }),
        fc.nat(900),
        fc.integer({ min: 10, max: 100 }),
        (gaps, from, width) => {
          let at = 0;
          const begins = [0, ...gaps.map((gap) => (at += gap / 100))];
          const lane = PersistentList.of(begins.map((begin, i) => roleRange(begin, i, 'follower')));
          const edges = [from, from + width] as const;
          const spans = visiblePixelSpans(lane, 1000, scale, edges, rolePriority);
          expect(spans[0]?.x).toBe(from);
          expect(spans.at(-1)?.until).toBe(Math.min(1000, from + width));
          spans.slice(1).forEach(({ x }, i) => expect(x).toBe(spans[i]?.until));
          expect(spans.length).toBeLessThan(width + 2);
          for (const { item, x, until } of spans) {
            if (until - x <= 1) continue;
            // Anything wider than a pixel is drawn from beginning to end, to within one pixel.
            expect(item.from).toBeLessThan(x + 1);
            expect(lane.length === item.term + 1 || lane.at(item.term + 2).from > x).toBe(true);
          }
        },
      ),
      // The last pixel is incomplete.
      { examples: [[[1011, 990, 1], 9, 12]] },
    );
  });

  it('show the role with the highest priority when several share a pixel', () => {
    const lane = PersistentList.of([
      roleRange(0, 0, 'follower'),
      roleRange(500.2, 1, 'candidate'),
      roleRange(500.4, 1, 'leader'),
      roleRange(500.6, 2, 'follower'),
    ]);
    const roles = visiblePixelSpans(lane, 1000, scale, [0, 1000], rolePriority).map(
      ({ item }) => item.role,
    );
    expect(roles).toEqual(['follower', 'leader', 'follower']);
  });

  it('are found without reading every range that shares a pixel', () => {
    let read = 0;
    const lane = PersistentList.of(
      upTo(100_000).map((from) => ({
        get from() {
          read++;
          return from;
        },
        term: from,
        role: 'follower' as const,
      })),
    );
    const spans = visiblePixelSpans(
      lane,
      100_000,
      createTimeScale([0, 100_000], 0, 114),
      [0, 100],
      rolePriority,
    );
    expect(spans.length).toBeGreaterThan(95);
    expect(read).toBeLessThan(100 * 100);
  });
});

describe('The visible marks', () => {
  it('are thinned to one for every 3 px', () => {
    const scale = createTimeScale([0, 20_000], 0, 1014);
    const shown = visibleTimelineMarks(marks(...upTo(20_000)), scale, [0, 1000]);
    expect(shown.length).toBeGreaterThan(330);
    expect(shown.length).toBeLessThan(340);
  });

  it('are the first of each close group, however far apart the groups are', () => {
    const scale = createTimeScale([0, 20_000], 0, 1014);
    const far = [0, 1, 70, 71, 72, 400, 9000, 9001, 19_990];
    const shown = visibleTimelineMarks(marks(...far), scale, [0, 1000]);
    expect(shown.map(({ at }) => at)).toEqual([0, 70, 400, 9000, 19_990]);
  });

  it('never overlap, and a rare kind displaces common ones', () => {
    const many = marks(...upTo(1000));
    const { callsTo, scale, layout } = render(
      { ...longRun(1, 1000), marks: rows({ request: many, commit: many, crash: marks(500) }) },
      [0, 1000],
      1000,
      1000,
    );
    const places = callsTo('translate').map(({ args }) => args[0] as number);
    const gaps = places.toSorted((a, b) => a - b).map((x, i, all) => x - (all[i - 1] ?? -Infinity));
    expect(Math.min(...gaps)).toBeGreaterThan(0.8 * layout.fontSize);
    expect(places).toContain(scale(500));
    expect(places.length).toBeGreaterThan(60);
  });

  it('of one kind never hide those of another', () => {
    const crash = 10_175;
    const { callsTo, scale } = render(
      {
        ...longRun(1, 20_000),
        marks: rows({ request: marks(...upTo(20_000)), crash: marks(crash) }),
      },
      [0, 20_000],
      20_000,
      20_000,
    );
    expect(callsTo('translate').map(({ args }) => args[0])).toContain(scale(crash));
  });

  it('stay the same when the window moves', () => {
    const many = marks(...upTo(20_000).map((i) => i * 7));
    const between = (from: number) =>
      visibleTimelineMarks(many, createTimeScale([from, from + 20_000], 0, 1014), [0, 1000])
        .map(({ at }) => at)
        .filter((at) => at > 21_000 && at < 39_000);
    expect(between(20_500)).toEqual(between(20_000));
  });
});
