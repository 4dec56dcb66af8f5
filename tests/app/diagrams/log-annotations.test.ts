import { expect, it } from 'vitest';
import { layOutColumns } from '../../../src/app/diagrams/log/log-columns.js';
import { findImportantLogIndexes } from '../../../src/app/diagrams/log/log-landmarks.js';
import { placeHighlight } from '../../../src/app/diagrams/log/annotation-geometry.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';
import type {
  Highlight,
  QuorumCountAnnotation,
} from '../../../src/teaching/annotations/annotation-types.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const { moment, highlight } = scenarioAt('figure-8', 685).store.getState();
const { servers } = moment.world;
const span = { left: 0, width: 400 };
const geometry = {
  logs: servers.map(({ id, node }) => ({ node: id, length: node.log.length })),
  rows: layOutRows(300, 14, servers.length),
  columns: layOutColumns(findImportantLogIndexes(servers, []), span.width, 14),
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
