import { cross } from 'd3';
import { beforeAll, describe, expect, it } from 'vitest';
import { Run } from '../../../src/core/history/run.js';
import { CLOCK_AXIS } from '../../../src/core/history/run-axis.js';
import { collectSpaceTimeData } from '../../../src/teaching/explain/space-time-data.js';
import { loadLanguage, loadedWords, type Language } from '../../../src/i18n/languages.js';
import { CURRENT_LEADER_ALIAS } from '../../../src/core/simulation/command.js';
import {
  boxCenteredAt,
  lineIntersectsBox,
} from '../../../src/app/diagrams/space-time/collision-map.js';
import {
  timerWedgeShape,
  layOutSpaceTime,
  pixelsPerMs,
  type SpaceTimeLayout,
} from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { sortLanesByPartitionSide } from '../../../src/app/diagrams/space-time/partition-barriers.js';
import { boxesCollide, distanceToBox } from '../../../src/app/diagrams/stage/geometry.js';
import { spaceTimeWords } from '../../../src/i18n/catalogs/space-time.js';
import {
  FAILURES,
  placeSpaceTimeElements,
  withoutConnectionErrors,
  type SpaceTimePlacement,
} from '../../../src/app/diagrams/space-time/element-placement.js';
import {
  nextRenderTime,
  quantizeRenderTime,
  windowAroundPlayhead,
} from '../../../src/app/diagrams/space-time/visible-window.js';

/** Width, height and text size of the drawing, in px. */
const SIZES = {
  laptop: [700, 370, 14],
  picture: [1366, 400, 14],
  projector: [1280, 480, 22],
  phone: [390, 420, 14],
  embed: [640, 250, 14],
} as const;
const LANGUAGES = ['en', 'zh'] as const;
const NODES = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** A run with a request, a crash, a restart and lost messages. */
function runOf(nodes: number): Run {
  const run = new Run({
    seed: 7,
    nodes,
    settings: { loss: 0.1 },
    agenda: [
      { at: 400, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' } },
      { at: 460, command: { do: 'kill', node: 'S1' } },
      { at: 530, command: { do: 'restart', node: 'S1' } },
      { at: 560, command: { do: 'time-out', node: 'S1' } },
    ],
  });
  let moment = run.at(0, 0);
  while (run.nextAt(0, moment) < 1000) moment = run.next(0, moment);
  return run;
}

const runs = new Map(NODES.map((nodes) => [nodes, runOf(nodes)]));

interface Drawn {
  readonly layout: SpaceTimeLayout;
  readonly picture: SpaceTimePlacement;
  readonly what: string;
}

/** Drawings for all sizes of clusters and screens, in both languages, at several times. */
let drawings: readonly Drawn[] | undefined;
const pictures = () => (drawings ??= [...drawAll()]);

function* drawAll(): Generator<Drawn> {
  const views = cross(cross([...runs], Object.entries(SIZES)), LANGUAGES);
  for (const [[[nodes, run], [screen, [width, height, em]]], language] of views) {
    const ids = Array.from({ length: nodes }, (_, i) => `S${i + 1}`);
    const layout = layOutSpaceTime(ids, { width, height }, em);
    for (const time of [180, 300, 440, 600, 820]) {
      yield { ...draw(run, layout, language, time), what: `${nodes} ${screen} ${time}` };
    }
  }
}

function draw(
  run: Run,
  layout: SpaceTimeLayout,
  language: Language,
  time: number,
  reached = Infinity,
): Omit<Drawn, 'what'> {
  const window = windowAroundPlayhead(time, layout);
  const pxPerMs = pixelsPerMs(layout, window);
  const traffic = withoutConnectionErrors(collectSpaceTimeData(run, run.branch(0), ...window));
  const x = (at: number) => (at - window[0]) * pxPerMs;
  const words = { ...loadedWords(language), spaceTime: spaceTimeWords[language] };
  const grouped = sortLanesByPartitionSide(layout, [], traffic.partitions);
  return {
    layout: grouped,
    picture: placeSpaceTimeElements(traffic, grouped, x, words, 0, x(reached)),
  };
}

const labelsOf = ({ flights, events, timers }: SpaceTimePlacement) => [
  ...flights.flatMap(({ label }) => label ?? []),
  ...events.flatMap(({ label }) => label ?? []),
  ...timers,
];

beforeAll(async () => {
  for (const language of LANGUAGES) await loadLanguage(language);
});

describe('Labels in the space-time diagram', () => {
  it('never overlap another label, a lane or an edge', { tags: 'slow' }, () => {
    let labelCount = 0;
    for (const { picture, layout, what } of pictures()) {
      const labels = labelsOf(picture);
      labelCount += labels.length;
      const lanes = layout.middles.map((y) =>
        boxCenteredAt({ x: layout.width / 2, y }, layout.width, layout.thin),
      );
      const misplaced = labels.filter(
        (label, i) =>
          label.x < 0 ||
          label.x + label.width > layout.width ||
          lanes.some((lane) => boxesCollide(lane, label)) ||
          labels.slice(i + 1).some((other) => boxesCollide(other, label)),
      );
      expect({ what, wrong: misplaced }).toEqual({ what, wrong: [] });
    }
    expect(labelCount).toBeGreaterThan(1000);
  });

  it('of a message avoid the glyphs of other messages', { tags: 'slow' }, () => {
    for (const {
      picture: { flights },
      layout,
      what,
    } of pictures()) {
      const wrong = flights.filter(({ key, label }) =>
        flights.some(
          (other) =>
            other.key !== key &&
            label &&
            other.glyph &&
            distanceToBox(label, other.glyph) < 1.5 * layout.em,
        ),
      );
      expect({ what, wrong }).toEqual({ what, wrong: [] });
    }
  });

  it('name only one heartbeat and one reply', () => {
    const layout = layOutSpaceTime(['S1', 'S2', 'S3'], { width: 1366, height: 400 }, 14);
    const texts = labelsOf(draw(runOf(3), layout, 'en', 820).picture).map(({ text }) => text);
    const { heartbeat, reply } = spaceTimeWords.en.short;
    for (const name of [heartbeat, reply])
      expect(texts.filter((text) => text === name)).toHaveLength(1);
  });

  it('are not clipped while the diagram scrolls left', () => {
    const layout = layOutSpaceTime(['S1', 'S2', 'S3'], { width: 700, height: 370 }, 14);
    const run = runOf(3);
    const words = { ...loadedWords('en'), spaceTime: spaceTimeWords.en };
    const gaps = [];
    for (let time = 200; time < 900; time += 19) {
      const renderTime = quantizeRenderTime(time, true);
      const window = windowAroundPlayhead(renderTime, layout);
      const x = (at: number) => (at - window[0]) * pixelsPerMs(layout, window);
      const traffic = collectSpaceTimeData(run, run.branch(0), ...window);
      const left = x(windowAroundPlayhead(nextRenderTime(renderTime, true), layout)[0]);
      const edge = x(windowAroundPlayhead(time, layout)[0]);
      const labels = labelsOf(placeSpaceTimeElements(traffic, layout, x, words, left));
      gaps.push(...labels.map((label) => label.x - edge));
    }
    expect(gaps.length).toBeGreaterThan(20);
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(0);
  });

  it(
    'of a new leader appear above its period as leader, not as candidate',
    { tags: 'slow' },
    () => {
      let labelCount = 0;
      for (const { picture, what } of pictures()) {
        const leaders = picture.events.filter(({ event }) => event.kind === 'leader');
        const labels = leaders.flatMap(({ x, label }) => (label === null ? [] : [{ x, label }]));
        labelCount += labels.length;
        const before = labels.filter(({ x, label }) => label.x + label.width / 2 < x - 1);
        expect({ what, before }).toEqual({ what, before: [] });
      }
      expect(labelCount).toBeGreaterThan(50);
    },
  );

  it('are never crossed by a message, unless they explain a failure', { tags: 'slow' }, () => {
    for (const { picture, what } of pictures()) {
      const lines = picture.flights.map(({ line }) => line);
      const events = picture.events.filter(({ event }) => !FAILURES.includes(event.kind));
      const crossed = labelsOf({ ...picture, events }).filter((label) =>
        lines.some((line) => lineIntersectsBox(line, label)),
      );
      expect({ what, crossed }).toEqual({ what, crossed: [] });
    }
  });
});

describe('The space-time diagram', () => {
  it('draws each message once, from its sender’s lane to its receiver’s', { tags: 'slow' }, () => {
    for (const { picture, layout } of pictures()) {
      const keys = picture.flights.map(({ key }) => key);
      expect(new Set(keys).size).toBe(keys.length);
      for (const { flight, line, arrives } of picture.flights) {
        const [from, to] = [flight.from, flight.to].map(
          (id) => layout.middles[layout.ids.indexOf(id)] ?? NaN,
        ) as [number, number];
        expect(Math.abs(line.from.y - from)).toBeLessThan(layout.pitch / 2);
        const near = Math.abs(line.to.y - to) < layout.pitch / 2;
        expect(near || !arrives).toBe(true);
      }
    }
  });

  it('keeps the last lane’s timer above the time axis', () => {
    for (const nodes of NODES) {
      for (const [width, height, em] of Object.values(SIZES)) {
        const ids = Array.from({ length: nodes }, (_, i) => `S${i + 1}`);
        const layout = layOutSpaceTime(ids, { width, height }, em);
        const timer = { node: `S${nodes}`, from: 0, to: 200, deadline: 400, cause: null };
        const wedge = timerWedgeShape(timer, layout, 1000, CLOCK_AXIS);
        expect((wedge?.top ?? NaN) + (wedge?.heightAt(0) ?? NaN)).toBeLessThanOrEqual(
          layout.axisTop,
        );
        expect(wedge?.to).toBe(200);
      }
    }
  });
});

describe('The visible time window', () => {
  it('contains the playhead, starts at 0 or later, and is short enough to read a 10 ms message', () => {
    for (const time of [0, 10, 170, 171, 5000]) {
      for (const width of [332, 812, 972, 2000]) {
        const [from, to] = windowAroundPlayhead(time, { width, em: 14 });
        expect(from).toBeGreaterThanOrEqual(0);
        expect(from).toBeLessThanOrEqual(time);
        expect(to).toBeGreaterThan(time + 15);
        expect((10 * width) / (to - from)).toBeGreaterThan(24);
      }
    }
  });

  it('is rendered at the playhead when paused, and in steps of 20 ms while playing', () => {
    expect(quantizeRenderTime(137.4, false)).toBe(137);
    expect(quantizeRenderTime(137.4, true)).toBe(120);
  });
});

type Agenda = NonNullable<ConstructorParameters<typeof Run>[0]['agenda']>;

/** Five servers on a laptop, drawn at a time in ms. */
function drawFive(agenda: Agenda, time: number, reached?: number): Omit<Drawn, 'what'> {
  const run = new Run({ seed: 7, nodes: 5, agenda });
  let moment = run.at(0, 0);
  while (run.nextAt(0, moment) < 1500) moment = run.next(0, moment);
  const ids = moment.world.servers.map(({ id }) => id);
  return draw(run, layOutSpaceTime(ids, { width: 700, height: 370 }, 14), 'en', time, reached);
}

describe('Faults in the space-time diagram', () => {
  it('shorten or omit a partition’s label to fit the elapsed part of its band', () => {
    const groups = [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ];
    const labelAt = (time: number) =>
      drawFive([{ at: 400, command: { do: 'partition', groups } }], time, time).picture.bandLabel
        ?.text;
    const { partition, partitionShort } = spaceTimeWords.en;
    expect([405, 430, 480].map(labelAt)).toEqual([undefined, partitionShort, partition]);
  });

  it.each([
    {
      groups: [
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ],
    },
    {
      groups: [
        ['S2', 'S4'],
        ['S1', 'S3', 'S5'],
      ],
    },
  ])('end messages at the band of the partition $groups, with one label', ({ groups }) => {
    const { bands, bandLabel, flights } = drawFive(
      [{ at: 400, command: { do: 'partition', groups } }],
      700,
    ).picture;
    // The band ends with the window, so messages at its edges are left out.
    const lost = flights.filter(
      ({ flight, line }) => flight.lost && line.from.x >= 0 && flight.sentAt <= 700,
    );
    expect(bands).toHaveLength(1);
    expect(bandLabel).not.toBeNull();
    expect(lost.length).toBeGreaterThan(2);
    const edges = bands.flatMap(({ y, height }) => [y, y + height]);
    for (const { line, label } of lost) {
      expect(Math.min(...edges.map((y) => Math.abs(y - line.to.y)))).toBeLessThan(0.01);
      expect(label).toBeNull();
    }
  });

  it('label only one of the messages that are lost by chance', { tags: 'slow' }, () => {
    const counts = pictures().map(
      ({ picture }) =>
        picture.flights.filter(({ flight, label }) => flight.lost && label !== null).length,
    );
    expect(Math.max(...counts)).toBe(1);
  });

  it('show messages to a crashed server, and none from it', () => {
    const { flights } = drawFive([{ at: 0, command: { do: 'kill', node: 'S2' } }], 700).picture;
    expect(flights.some(({ flight, arrives }) => flight.to === 'S2' && arrives)).toBe(true);
    expect(flights.filter(({ flight }) => flight.from === 'S2')).toEqual([]);
  });
});
