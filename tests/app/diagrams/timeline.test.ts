import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import {
  layOutTermSegments,
  termSegmentLabels,
} from '../../../src/app/diagrams/timeline/term-segments.js';
import {
  placeTimelineEvents,
  placeTimelineStops,
  placeTicks,
  stopMarkerWidthPx,
  type PlacedTimelineLabel,
} from '../../../src/app/diagrams/timeline/marker-placement.js';
import {
  createTimeScale,
  layOutTimeline,
} from '../../../src/app/diagrams/timeline/timeline-layout.js';
import { visiblePixelSpans } from '../../../src/app/diagrams/timeline/visible-spans.js';
import { eventMarkerLabel } from '../../../src/app/features/controls/playback/timeline-marker-labels.js';
import { Run } from '../../../src/core/history/run.js';
import type { RolePeriod } from '../../../src/core/history/timeline.js';
import { CURRENT_LEADER_ALIAS } from '../../../src/core/simulation/command.js';
import { findAllLeaders } from '../../../src/core/simulation/world.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import { en } from '../../../src/i18n/en/words.js';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import {
  storyEventOf,
  type StoryEvent,
  type StoryItem,
  type StoryStop,
} from '../../../src/teaching/scenarios/story-items.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { textWidth } from '../../../src/app/ui/text-width.js';

const roleRange = (from: number, term: number, role: RolePeriod['role']): RolePeriod => ({
  event: from,
  from,
  term,
  role,
});

const upTo = (end: number) => Array.from({ length: end }, (_, i) => i);

function rolePriority({ role }: RolePeriod): number {
  return ['follower', 'down', 'candidate', 'leader'].indexOf(role);
}

const END_MS = 3000;

function playedRun(origin: ConstructorParameters<typeof Run>[0]): Run {
  const run = new Run(origin);
  let moment = run.at(0, 0);
  while (run.nextAt(0, moment) < END_MS) moment = run.next(0, moment);
  return run;
}

/** Each server crashes for a while, so the run has times without a leader. */
const runWithCrashes = (seed: number) =>
  playedRun({
    seed,
    agenda: ['S1', 'S2', 'S3'].flatMap((node, i) => [
      { at: 500 + 800 * i, command: { do: 'kill', node } },
      { at: 1100 + 800 * i, command: { do: 'restart', node } },
    ]),
  });

/** One px for each ms. */
const segmentsOf = (run: Run) =>
  layOutTermSegments(run.branch(0).tip.timeline, createTimeScale([0, END_MS], [0, END_MS]), [
    0,
    END_MS,
  ]);

describe('The band of terms', () => {
  it('shows no leader, an election and then its winner', () => {
    const segments = segmentsOf(playedRun({ seed: 1 }));
    expect(segments.map(({ kind }) => kind)).toEqual(['leaderless', 'election', 'led']);
  });

  it('labels a term once, on its election segment until the leader’s segment is wide enough', () => {
    const segments = [
      { kind: 'leaderless', term: 0, isNewCluster: false, x: 0, until: 100 },
      { kind: 'election', term: 1, x: 100, until: 300 },
      { kind: 'led', term: 1, leader: 'S1', x: 300, until: 500 },
      { kind: 'election', term: 1, x: 500, until: 700 },
    ] as const;
    const textsUpTo = (end: number) =>
      termSegmentLabels(segments, () => end, 12, en).map(({ text }) => text);
    expect(textsUpTo(310)).toEqual(['no leader', 'term 1 · election']);
    expect(textsUpTo(700)).toEqual(['no leader', 'term 1 · S1 leads']);
  });

  it('has no gaps, and says what was true at each time', { tags: 'slow' }, () => {
    for (const seed of upTo(20)) {
      const run = runWithCrashes(seed);
      const segments = segmentsOf(run);
      expect(segments.map(({ x }) => x)).toEqual([
        0,
        ...segments.slice(0, -1).map(({ until }) => until),
      ]);
      for (const segment of segments.filter(({ x, until }) => until - x > 4)) {
        for (const time of [segment.x + 2, segment.until - 2]) {
          const { world } = run.atTime(0, time);
          const leaders = findAllLeaders(world).map(({ id, node }) => [id, node.currentTerm]);
          expect(leaders, `seed ${seed}, ${time} ms`).toEqual(
            segment.kind === 'led' ? [[segment.leader, segment.term]] : [],
          );
        }
      }
    }
  });

  it('shortens or omits a label while its segment is too narrow', () => {
    const segment = { kind: 'led', term: 2, leader: 'S1', x: 0, until: 500 } as const;
    expect(
      [500, 80, 30].map((end) => termSegmentLabels([segment], () => end, 12, en)[0]?.text ?? null),
    ).toEqual(['term 2 · S1 leads', 'term 2', null]);
  });

  it('has at most one segment for each pixel, however long the run is', () => {
    const terms = upTo(100_000);
    const termPeriods = PersistentList.of(
      terms.map((term) => ({ from: term, event: term, term, leader: 'S1' })),
    );
    const lanes = [PersistentList.of(terms.map((term) => roleRange(term, term, 'leader')))];
    const scale = createTimeScale([0, terms.length], [0, 1000]);
    expect(layOutTermSegments({ termPeriods, lanes }, scale, [0, 1000]).length).toBeLessThan(1002);
  });
});

describe('The visible spans of a lane', () => {
  const scale = createTimeScale([0, 1000], [0, 1000]);
  it('follow each other without a gap, from edge to edge, however many there are', async () => {
    await fc.assert(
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

  it('are found without reading every range that shares a pixel', { tags: 'slow' }, () => {
    let read = 0;
    const lane = PersistentList.of(
      upTo(100_000).map((from) => ({
        event: 0,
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
      createTimeScale([0, 100_000], [0, 100]),
      [0, 100],
      rolePriority,
    );
    expect(spans.length).toBeGreaterThan(95);
    expect(read).toBeLessThan(100 * 100);
  });
});

const layout = layOutTimeline({ width: 1000, height: 71 }, 14);
const wholeRun = createTimeScale([0, END_MS], layout.edges);

const eventAt = (at: number, kind: StoryEvent['kind'], command: string): StoryEvent => ({
  ...storyEventOf({ at, event: at, fact: { kind: 'client-asked', command } as Fact }),
  kind,
});

const stopAt = (at: number, name: string): StoryStop => ({
  kind: 'stop',
  place: 'between',
  number: 1,
  at,
  name,
});

function labelOf(item: StoryItem): string {
  if (item.kind === 'stop') return item.name as string;
  return item.fact.kind === 'client-asked' ? item.fact.command : '';
}

const anyLabel = fc.string({ maxLength: 24 });
const anyEvent = fc
  .tuple(fc.nat(END_MS), fc.constantFrom('crash', 'elected', 'commit', 'request'), anyLabel)
  .map((parts) => eventAt(...parts));
const anyStop = fc.tuple(fc.nat(END_MS), anyLabel).map((parts) => stopAt(...parts));
const anyItems = <Item extends StoryItem>(anyItem: fc.Arbitrary<Item>, maxLength: number) =>
  fc
    .array(anyItem, { maxLength, size: 'max' })
    .map((items) => items.toSorted((a, b) => a.at - b.at));

/** The labels that overlap the one before them or an edge. */
function overlapping(labels: readonly PlacedTimelineLabel[]): readonly PlacedTimelineLabel[] {
  let free = 0;
  return labels
    .toSorted((a, b) => a.x - b.x)
    .filter(({ text, x }) => {
      const radius = textWidth(text, layout.fontSize, 'bold') / 2;
      const startsEarly = x - radius < free - 0.01;
      free = x + radius;
      return startsEarly || free > layout.width + 0.01;
    });
}

const request = (at: number) =>
  ({ at, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET x = ${at}` } }) as const;

describe('The timeline’s markers', () => {
  it('have labels that overlap neither each other, the times nor an edge', async () => {
    await fc.assert(
      fc.property(anyItems(anyEvent, 80), (items) => {
        const placed = placeTimelineEvents(items, labelOf, wholeRun, layout);
        expect(
          overlapping([
            ...placed.flatMap(({ label }) => label ?? []),
            ...placeTicks(placed, wholeRun, layout),
          ]),
        ).toEqual([]);
      }),
    );
  });

  it('keep a crash and its label among thousands of requests, and format labels only when visible', () => {
    const items = upTo(END_MS).map((at) =>
      at === 1234 ? eventAt(at, 'crash', 'S1 crashes') : eventAt(at, 'request', 'x=1 sent'),
    );
    const label = vi.fn<typeof labelOf>(labelOf);
    const placed = placeTimelineEvents(items, label, wholeRun, layout);
    expect(label).toHaveBeenCalledTimes(placed.length);
    expect(placed.length).toBeLessThan(120);
    expect(placed.map(({ label }) => label?.text)).toContain('S1 crashes');
  });

  it('include every stop, with room to press it, and put no name under another stop', async () => {
    await fc.assert(
      fc.property(anyItems(anyStop, 12), fc.nat(11), (stops, index) => {
        const placed = placeTimelineStops(stops, stops[index], labelOf, wholeRun, layout);
        expect(placed.map(({ item }) => item)).toEqual(stops);
        for (const [i, { x }] of placed.entries()) {
          expect(x - (placed[i - 1]?.x ?? -Infinity)).toBeGreaterThan(
            stopMarkerWidthPx(layout) - 0.01,
          );
        }
        for (const { x, label } of placed) {
          if (label === null) continue;
          const reach = textWidth(label.text, layout.fontSize, 'bold') / 2;
          const above = placed.filter((stop) => Math.abs(stop.x - label.x) <= reach);
          expect(above.map((stop) => stop.x)).toEqual([x]);
        }
        expect(overlapping(placed.flatMap(({ label }) => label ?? []))).toEqual([]);
      }),
    );
  });

  it('name the server, the request or the entries of each main event', () => {
    const run = playedRun({
      seed: 1,
      agenda: [
        request(500),
        { at: 700, command: { do: 'kill', node: 'S1' } },
        { at: 750, command: { do: 'restart', node: 'S1' } },
        ...[1500, 1700, 1900, 2100, 2300, 2500].map(request),
      ],
    });
    const leader = findAllLeaders(run.atTime(0, 500).world)[0]?.id;
    const labels = mainEventsOf(run.branch(0).tip.feed)
      .items.filter(({ kind }) => kind !== 'store')
      .map((event) => eventMarkerLabel(event, en.playback.markers));
    expect(labels.slice(0, 6)).toEqual([
      `${leader} asks for votes`,
      `${leader} elected`,
      'x = 500 sent',
      'x = 500 committed',
      'S1 crashes',
      'S1 restarts',
    ]);
    expect(labels.at(-1)).toBe('6 entries committed');
  });
});
