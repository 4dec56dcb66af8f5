import { expect, it } from 'vitest';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import {
  badgesUnderRow,
  placeHighlight,
} from '../../../src/app/diagrams/log/annotation-geometry.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';
import { sideOfNextIndexName } from '../../../src/app/diagrams/log/row-markers.js';
import { layOutVerdicts } from '../../../src/app/diagrams/log/verdict-layout.js';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { verdictsOf } from '../../../src/i18n/describe/verdicts.js';
import { enVerdicts } from '../../../src/i18n/en/verdicts.js';
import { formatVerdict } from '../../../src/i18n/format-verdict.js';
import { zhVerdicts } from '../../../src/i18n/zh/verdicts.js';
import { annotateEvent } from '../../../src/teaching/annotations/annotate-event.js';
import { highlightOfEvents } from '../../../src/teaching/annotations/highlight.js';
import type {
  Highlight,
  QuorumCountAnnotation,
} from '../../../src/teaching/annotations/annotation-types.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import {
  heal,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
} from '../../support/short-runs.js';

const { moment, highlight } = scenarioAt('figure-8', 685).store.getState();
const { servers } = moment.world;
const span = { left: 0, width: 400 };
const geometry = {
  logs: servers.map(({ id, node }) => ({
    node: id,
    start: node.log.start,
    length: node.log.length,
  })),
  rows: layOutRows(300, 14, servers.length),
  columns: layOutPanelColumns({ servers }, { width: span.width, em: 14, maxLines: 2 }),
  spans: { term: span, vote: span, cells: span, row: span },
  em: 14,
};

it.each([
  [true, 'tick'],
  [false, 'hollow'],
])('If a count is enough (%s), each counted copy has the sign “%s”', (isEnough, sign) => {
  const count: QuorumCountAnnotation = {
    kind: 'count',
    node: 'S1',
    column: 1,
    counted: ['S1', 'S2'],
    isEnough,
  };
  const latest = { ...highlight!.latest, annotations: [count] };
  const counting: Highlight = { ...highlight!, latest, events: [latest] };
  const badges = placeHighlight(counting, geometry).events.flatMap((event) => event.badges);
  expect(badges.map((badge) => badge.sign)).toEqual([sign, sign]);
});

it('finds a tick in the gap above its own row, and in no other gap', () => {
  const count: QuorumCountAnnotation = {
    kind: 'count',
    node: 'S1',
    column: 1,
    counted: ['S1', 'S3'],
    isEnough: true,
  };
  const latest = { ...highlight!.latest, annotations: [count] };
  const placed = placeHighlight({ ...highlight!, latest, events: [latest] }, geometry);
  const counts = servers.map((_, row) => badgesUnderRow(placed, row, geometry)?.length ?? 0);
  expect(counts).toEqual([0, 1, 0, 0, 0]);
});

it('measures a tick in a gap from the first cell', () => {
  const count: QuorumCountAnnotation = {
    kind: 'count',
    node: 'S1',
    column: 1,
    counted: ['S2'],
    isEnough: true,
  };
  const latest = { ...highlight!.latest, annotations: [count] };
  const [atEdge, indented] = [0, 100].map((left) => {
    const moved = { ...geometry, spans: { ...geometry.spans, cells: { ...span, left } } };
    return badgesUnderRow(placeHighlight(highlightOfEvents(latest), moved), 0, moved)![0]!;
  });
  expect(indented!.left).toBeCloseTo(atEdge!.left);
});

it.each([
  ['after its triangle', 100, [], 'after'],
  ['before a triangle at the end of the row', 380, [], 'before'],
  ['on the side that has no cross', 100, [{ left: 120, width: 10 }], 'before'],
  ['after a triangle that leaves exactly its width', 320, [], 'after'],
  [
    'between two crosses that just touch it',
    100,
    [
      { left: 90, width: 10 },
      { left: 180, width: 10 },
    ],
    'after',
  ],
  ['nowhere if a cross would cover it', 380, [{ left: 350, width: 10 }], null],
])('puts the name of nextIndex %s', (_, x, badges, side) => {
  expect(sideOfNextIndexName(x, 80, 400, badges)).toBe(side);
});

function nextHighlight(kind: string, before: Moment): Highlight {
  const after = nextMoment(before);
  const event = annotateEvent(before.world, after);
  return event?.fact.kind === kind ? highlightOfEvents(event) : nextHighlight(kind, after);
}

/** S2 has voted for itself, and refuses S1. */
const refusal = (): Highlight =>
  nextHighlight('vote-refused', playMoves([timeOut('S1'), 1, timeOut('S2')]));

it('highlights a ballot without a cross when its server refuses another candidate', () => {
  expect(placeHighlight(refusal(), geometry).events).toMatchObject([{ spots: [{}], badges: [] }]);
});

it('names the refused candidate in both languages', () => {
  const { phrase } = verdictsOf(refusal())[0]!;
  for (const table of [enVerdicts, zhVerdicts])
    expect(formatVerdict(table, phrase)).toContain('S1');
});

it.each([
  [['S2'], /^\w+s /],
  [['S2', 'S3'], /^\w+[^s] /],
])('makes the verb under the logs agree with %j', (nodes, verb) => {
  const { phrase, tone } = verdictsOf(refusal())[0]!;
  const textsOf = (count: number) => ({
    text: formatVerdict(enVerdicts, phrase, count),
    compared: '',
  });
  const all = nodes.map((node) => ({ node, tone, ...textsOf(1), plural: textsOf(2) }));
  expect(layOutVerdicts(all, geometry, span.width).below[0]?.text).toMatch(verb);
});

it.each([
  [['rejects', 'rejects', 'rejects'], [['S1', 'S2', 'S3']]],
  [
    ['rejects', 'refuses', 'rejects'],
    [['S1', 'S3'], ['S2']],
  ],
  [['rejects', 'refuses', 'ignores'], []],
])('names all servers of a headline under the logs, or none, if they say %j', (texts, lines) => {
  const all = texts.map((text, i) => ({
    node: `S${i + 1}`,
    tone: 'refusal' as const,
    text,
    compared: `reason ${i}`,
    isOneOfSeveral: true,
  }));
  expect(layOutVerdicts(all, geometry, span.width).below.map(({ nodes }) => nodes)).toEqual(lines);
});

it.each([
  [0, []],
  [2, [write(1)]],
])('draws %i boxes for a vote that is granted after the writes %j', (boxes, writes) => {
  const vote = nextHighlight('vote-granted', playWithLeader([...writes, 30, timeOut('S2')]));
  expect(placeHighlight(vote, geometry).events[0]?.spots).toHaveLength(boxes);
});

it.each([
  [[1], 'overwritten'],
  [[1, 2, 3], 'tail-deleted'],
])('describes the deletion of the entries %j as %s', (lost, text) => {
  const healed = playWithLeader([
    isolate('S1'),
    ...lost.map((value) => write(value)),
    timeOut('S2'),
    30,
    write(9, 'S2'),
    30,
    heal,
  ]);
  expect(verdictsOf(nextHighlight('entries-deleted', healed))[0]?.phrase).toMatchObject({
    text,
    values: { from: 1, to: lost.length },
  });
});

it('highlights what a follower gained, and frames the checked entry in two logs without a line', () => {
  const stored = nextHighlight('append-accepted', playWithLeader([write(1), 150, write(2)]));
  const [checked, gained] = [0, 1].map((index) => ({ x: geometry.columns.x(index) }));
  expect(placeHighlight(stored, geometry).events).toMatchObject([
    { gains: [gained], frames: [checked, checked], spots: [], lines: [] },
  ]);
});
