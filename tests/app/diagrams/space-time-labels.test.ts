import { describe, expect, it } from 'vitest';
import { placeCauseLabel } from '../../../src/app/diagrams/space-time/cause-label-placement.js';
import {
  CollisionMap,
  lineIntersectsBox,
} from '../../../src/app/diagrams/space-time/collision-map.js';
import {
  NO_STEP,
  placeSpaceTimeElements,
  type StepMessageHighlights,
} from '../../../src/app/diagrams/space-time/element-placement.js';
import {
  placeEventLabel,
  placeMainLabel,
} from '../../../src/app/diagrams/space-time/event-placement.js';
import {
  layOutSpaceTime,
  type SpaceTimeLayout,
} from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { boxesCollide, distanceToBox, type Box } from '../../../src/app/diagrams/stage/geometry.js';
import { Run } from '../../../src/core/history/run.js';
import { enSpaceTime } from '../../../src/i18n/en/space-time.js';
import { en } from '../../../src/i18n/en/words.js';
import {
  collectSpaceTimeData,
  type SpaceTimeNodeEvent,
} from '../../../src/teaching/explain/space-time-data.js';

const layout: SpaceTimeLayout = {
  ...layOutSpaceTime(['S1', 'S2', 'S3'], { width: 700, height: 400 }, 10),
  middles: [100, 200, 300],
};

function collisionsWith(...boxes: Box[]): CollisionMap {
  const collisions = new CollisionMap({ x: 0, y: 0, width: 600, height: 400 });
  for (const box of boxes) collisions.addBox(box);
  return collisions;
}

const rowAt = (y: number, height: number): Box => ({ x: 0, y, width: 600, height });

/** Says where a label is, seen from the point (300, 200). */
function sideOf(label: Box | null): string {
  if (label === null) return 'none';
  const { x, y, width, height } = label;
  const row = y > 200 ? 'below' : y + height < 200 ? 'above' : 'level';
  return `${row} ${x > 300 ? 'right' : x + width < 300 ? 'left' : 'centre'}`;
}

const markerAt = (x: number, kind: 'election' | 'leader' = 'election') => ({
  event: { at: 0, event: 0, node: 'S2', kind, term: 1 } satisfies SpaceTimeNodeEvent,
  point: { x, y: 200 },
  box: { x: x - 7, y: 193, width: 14, height: 14 },
});

function crossedAbove(): CollisionMap {
  const collisions = collisionsWith();
  collisions.addLine({ from: { x: 0, y: 185 }, to: { x: 600, y: 185 } });
  return collisions;
}

const sideAmong = (markers = [markerAt(300)], collisions = collisionsWith(), edge = 600) =>
  sideOf(placeEventLabel(markers, 0, 'times out', layout, collisions, edge));

describe('An event’s label', () => {
  it('precedes a marker that ends something, and follows one that begins a leader’s period', () => {
    expect(sideAmong()).toBe('above left');
    expect(sideAmong([markerAt(300, 'leader')])).toBe('above right');
  });

  it('is not above another marker of its lane', () => {
    expect(sideAmong([markerAt(300), markerAt(280)])).toBe('above right');
  });

  it('does not cross the edge of the pale future', () => {
    expect(sideAmong(undefined, undefined, 280)).toBe('above right');
  });

  it('goes below the lane to avoid another label or a message’s line', () => {
    expect(sideAmong(undefined, collisionsWith(rowAt(170, 25)))).toBe('below left');
    expect(sideAmong(undefined, crossedAbove())).toBe('below left');
  });

  it('is not covered by a later label', () => {
    const collisions = collisionsWith();
    const sides = [1, 2].map(() => sideAmong(undefined, collisions));
    expect(sides).toEqual(['above left', 'above right']);
  });

  it('is left out if it has no room', () => {
    expect(sideAmong(undefined, collisionsWith(rowAt(150, 100)))).toBe('none');
  });

  it('may cover a line if the event is important, but ends before the pale future', () => {
    const { event, box } = markerAt(300);
    const sideBefore = (reached: number) =>
      sideOf(placeMainLabel(event, box, 'times out', layout, crossedAbove(), reached));
    expect([sideBefore(600), sideBefore(300)]).toEqual(['above centre', 'above left']);
  });
});

describe('The label of the message that caused a step', () => {
  const line = { from: { x: 300, y: 100 }, to: { x: 300, y: 300 } };
  const labelAmong = (collisions = collisionsWith(), keepClear: Box[] = [], left = 0) =>
    placeCauseLabel('yes', line, layout, collisions, keepClear, left);

  it('is left of the line, between the two lanes nearest to the receiver', () => {
    const { x, y, width, height } = labelAmong()!;
    expect([x + width, y + height / 2]).toEqual([293, 250]);
  });

  it('moves towards the sender before it changes sides', () => {
    expect(sideOf(labelAmong(collisionsWith(rowAt(240, 20))))).toBe('above left');
  });

  it('changes sides rather than leave the view or cover its line', () => {
    expect(sideOf(labelAmong(undefined, [], 290))).toBe('below right');
  });

  it('covers another label rather than a message’s line, and a line rather than a marker', () => {
    const collisions = collisionsWith(rowAt(100, 110));
    collisions.addLine({ from: { x: 0, y: 250 }, to: { x: 600, y: 250 } });
    expect(sideOf(labelAmong(collisions, [rowAt(100, 110)]))).toBe('below left');
    expect(sideOf(labelAmong(collisions))).toBe('above left');
  });

  it('is left out once its message has scrolled out of view', () => {
    expect(labelAmong(undefined, [], 301)).toBeNull();
  });
});

function draw(step: StepMessageHighlights = NO_STEP, pxPerMs = 8, lanes = layout) {
  const run = new Run({
    seed: 1,
    settings: { latency: [10, 10] },
    agenda: [{ at: 10, command: { do: 'time-out', node: 'S1' } }],
  });
  for (let moment = run.at(0, 0); moment.world.time < 50;) moment = run.next(0, moment);
  const traffic = collectSpaceTimeData(run, run.branch(0), 0, 60);
  const words = { ...en, spaceTime: enSpaceTime };
  return placeSpaceTimeElements(traffic, lanes, (at) => pxPerMs * at, words, 0, 600, step);
}

describe('In Space-time’s picture of an election', () => {
  it.each([400, 90])('no label overlaps another or a lane, at a height of %i px', (height) => {
    const lanes = layOutSpaceTime(layout.ids, { width: 700, height }, 10);
    const { flights, events, timers } = draw(NO_STEP, 8, lanes);
    const labels = [...[...flights, ...events].flatMap(({ label }) => label ?? []), ...timers];
    const boxes = [...labels, ...lanes.middles.map((y) => rowAt(y - 1, 2))];
    expect(labels.length).toBeGreaterThan(1);
    for (const label of labels)
      expect(boxes.filter((box) => boxesCollide(box, label))).toEqual([label]);
  });

  it('no message crosses a label', () => {
    const { flights, events } = draw(NO_STEP, 4);
    const labels = [...flights, ...events].flatMap(({ label }) => label ?? []);
    expect(labels).not.toEqual([]);
    for (const { line } of flights)
      expect(labels.filter((label) => lineIntersectsBox(line, label))).toEqual([]);
  });

  it('a message’s label keeps away from the glyphs of other messages', () => {
    const { flights } = draw();
    const gaps = flights.flatMap(({ key, label }) =>
      flights.flatMap((other) =>
        label && other.glyph && other.key !== key ? distanceToBox(label, other.glyph) : [],
      ),
    );
    expect(gaps).not.toEqual([]);
    expect(Math.min(...gaps)).toBeGreaterThan(1.5 * layout.em);
  });

  it('only the messages of the current step have labels', () => {
    const { flights } = draw({
      partOf: ({ path, phase, to }) =>
        path === '/request_vote' && phase === 'request' && to === 'S3' ? 'cause' : 'unrelated',
      causeLabel: 'the cause',
    });
    expect(flights.flatMap(({ label }) => label?.text ?? [])).toEqual(['the cause']);
  });
});

describe('In Space-time’s picture of a round', () => {
  it('the events outside the subject are quiet, and no other message is important', () => {
    const usual = draw();
    const round = draw({ ...NO_STEP, isEventOfSubject: ({ node }) => node === 'S2' });
    expect(usual.events.filter(({ isQuiet }) => isQuiet)).toEqual([]);
    expect(round.events.map(({ isQuiet }) => isQuiet)).toEqual(
      usual.events.map(({ event }) => event.node !== 'S2'),
    );
    expect([usual, round].map(({ flights }) => flights.some((one) => one.isImportant))).toEqual([
      true,
      false,
    ]);
  });
});
