import { range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { cellLabelsAt } from '../../../src/app/diagrams/log/cell-labels.js';
import { layOutCellInColumn } from '../../../src/app/diagrams/log/cell-layout.js';
import {
  layOutPanelColumns,
  type LogPanelContent,
} from '../../../src/app/diagrams/log/panel-columns.js';
import {
  recentlyDeletedRange,
  listScriptedLabels,
} from '../../../src/app/diagrams/log/reserved-columns.js';
import { showsTermsAlone } from '../../../src/app/store/modes/authored-picture.js';
import { Log } from '../../../src/core/raft/log.js';
import { shortCommand } from '../../../src/i18n/short-command-formats.js';
import { serverWithLog, writesOfTerm } from '../../support/drawn-logs.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { heal, isolate, playWithLeader, timeOut, write } from '../../support/short-runs.js';

/** The room for cells on a phone, in em. */
const PHONE = { width: 17.7, em: 1, maxLines: 1 };

/** Draws each log with a letter for each entry: `c` shows its command, `t` only its term, and `.` is folded. */
function draw(content: LogPanelContent, space = PHONE): string[] {
  const columns = layOutPanelColumns(content, space);
  return content.servers.map(({ node }) =>
    Array.from(node.log, ({ command, term }, i) => {
      if (!columns.ranges.some(({ from, to }) => from === to && to === i + 1)) return '.';
      const room = { ...space, widthEm: columns.x(i + 1) - columns.x(i) };
      const { className } = layOutCellInColumn(shortCommand(command), term, i + 1, room, columns);
      return className.includes('term-only') ? 't' : 'c';
    }).join(''),
  );
}

it.each([
  [4, 4, 'cccc'],
  [6, 6, 'ttcccc'],
  [12, 12, '......ttttcc'],
  [12, 0, 'tttttttttttt'],
  [20, 0, '..............ttttcc'],
])('draws %i entries, of which %i are committed, as %s', (length, committed, drawn) => {
  expect(draw({ servers: [serverWithLog(writesOfTerm(1, length), committed)] })).toEqual([drawn]);
});

it.each([
  ['up', 'tttttttttttt'],
  ['down', '......ttttcc'],
] as const)('draws a log as follows while an empty server is %s: %s', (status, drawn) => {
  const servers = [serverWithLog(writesOfTerm(1, 12), 12), { ...serverWithLog([]), status }];
  expect(draw({ servers })[0]).toBe(drawn);
});

it('unfolds the first entries of a fold that the user opens', () => {
  expect(draw({ servers: [serverWithLog(writesOfTerm(1, 40), 40)], opened: 1 })[0]).toMatch(
    /^ttt+\.+t*c+$/,
  );
});

it('reads only a few of 100,000 entries', { tags: 'slow' }, () => {
  const servers = [100_000, 70_000].map((length) => serverWithLog(writesOfTerm(1, length)));
  const at = vi.spyOn(Log.prototype, 'at');
  layOutPanelColumns({ servers }, PHONE);
  expect(at.mock.calls.length).toBeLessThan(200);
  at.mockRestore();
});

describe('In random logs and widths', () => {
  const command = fc.constantFrom('SET x = 1', 'SET y = 250', 'SET owner = alice', 'GET x', '');
  const commands = (maxLength: number) => fc.array(command, { maxLength, size: 'max' });
  const cases = fc
    .record({
      common: fc.oneof(commands(3), commands(40)),
      tails: fc.array(fc.oneof(commands(2), commands(16)), { minLength: 1, maxLength: 4 }),
      uncommitted: fc.nat(4),
      mentioned: fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 2 }),
      space: fc.record({
        width: fc.integer({ min: 13, max: 80 }),
        em: fc.constant(1),
        maxLines: fc.integer({ min: 1, max: 3 }),
      }),
    })
    .map(({ common, tails, uncommitted, mentioned, space }) => {
      const committed = Math.max(0, common.length - uncommitted);
      const logs = tails.map((tail, i) => [
        ...common.map((one) => ({ term: 1, command: one })),
        ...tail.map((one) => ({ term: i + 2, command: one })),
      ]);
      const content = { servers: logs.map((log) => serverWithLog(log, committed)), mentioned };
      const length = Math.max(...logs.map((log) => log.length));
      const conflicts =
        tails.filter((tail) => tail.length > 0).length > 1 ? [common.length + 1] : [];
      // A term needs at most 1.75 em, a fold 3 em, and the longest command 7.3 em.
      const spareEm = space.width - 1.75 * (length - committed) - 3;
      return { content, space, committed, length, conflicts, spareEm, rows: draw(content, space) };
    });
  const forAllCases = (
    holds: (one: typeof cases extends fc.Arbitrary<infer Case> ? Case : never) => void,
  ) => fc.assert(fc.property(cases, holds));

  it('the columns hold every index once, and fill the width', () =>
    forAllCases(({ content, space, length }) => {
      const { ranges, x } = layOutPanelColumns(content, space);
      const indexes = ranges.flatMap(({ from, to }) => range(from, to + 1));
      expect(indexes).toEqual(range(1, Math.max(length, indexes.length) + 1));
      expect(x(indexes.length)).toBeCloseTo(space.width);
    }));

  it('all commands are shown if they fit', () =>
    forAllCases(({ rows, length, space }) => {
      fc.pre(7.3 * length <= space.width);
      expect(rows.join('')).toMatch(/^c*$/);
    }));

  it('one boundary separates terms from commands', () =>
    forAllCases(({ rows }) => {
      const boundary = Math.max(...rows.map((row) => row.search(/c*$/)));
      for (const row of rows) expect(row.slice(0, boundary)).not.toContain('c');
    }));

  it('the two newest commands are shown if a fold makes room', () =>
    forAllCases(({ rows, length, spareEm }) => {
      fc.pre(spareEm >= 2 * 7.3);
      for (const row of rows) expect(row.slice(Math.max(0, length - 2))).toMatch(/^c*$/);
    }));

  it('only the committed beginning is folded if the rest fits as terms', () =>
    forAllCases(({ rows, committed, spareEm }) => {
      fc.pre(spareEm >= 0);
      for (const row of rows) expect(row).toMatch(new RegExp(`^\\.{0,${committed}}[tc]*$`));
    }));

  it('the subject moves nothing if the logs fit as terms', () =>
    forAllCases(({ content, space, spareEm }) => {
      fc.pre(spareEm >= 0);
      expect(layOutPanelColumns(content, space).key).toBe(
        layOutPanelColumns({ servers: content.servers }, space).key,
      );
    }));

  it('longer logs keep their ends, the first conflict and the subject', () =>
    forAllCases(({ rows, content, committed, conflicts }) => {
      fc.pre(rows.some((row) => row.includes('.', committed)));
      for (const row of rows)
        for (const index of [row.length, ...conflicts, ...content.mentioned])
          expect(row[index - 1]).not.toBe('.');
    }));
});

it('keeps the columns of deleted entries until a leader adds an entry', () => {
  const repair = [
    isolate('S1'),
    write(1),
    write(2),
    write(3),
    timeOut('S2'),
    30,
    write(9, 'S2'),
    30,
    heal,
    300,
  ];
  expect(recentlyDeletedRange(playWithLeader(repair)).to).toBe(3);
  expect(recentlyDeletedRange(playWithLeader([...repair, write(4, 'S2'), 1])).to).toBe(0);
});

it.each([
  ['figure-7', 12, true],
  ['conflicting-tail', 3, false],
] as const)('%s keeps the same %i columns at all stops', (name, slots, hasTermsAlone) => {
  const page = scenarioAt(name);
  const { stops } = page.store.getState().runDescription!.outline!;
  const scripted = listScriptedLabels(
    page.run(),
    0,
    [stops[0]!, stops.at(-1)!],
    ({ world }, index) => cellLabelsAt(world.servers, index),
  );
  const layouts = stops.map((stop) => {
    page.goToStop(stop);
    const state = page.store.getState();
    expect(showsTermsAlone(state)).toBe(hasTermsAlone);
    const columns = layOutPanelColumns(
      { servers: state.moment.world.servers, scripted, showsTermsAlone: hasTermsAlone },
      PHONE,
    );
    expect(columns.slots).toBe(slots);
    return range(slots).map(columns.x).join();
  });
  expect(new Set(layouts).size).toBe(1);
});
