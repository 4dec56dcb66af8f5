import { range } from 'd3';
import { expect, it } from 'vitest';
import {
  fitCaption,
  listCommands,
  listDeletedEntries,
} from '../../../src/app/diagrams/log/caption-entries.js';
import { layOutCell } from '../../../src/app/diagrams/log/cell-layout.js';
import { placeColumns, singleIndex } from '../../../src/app/diagrams/log/log-columns.js';
import { layOutStruckOutEntries } from '../../../src/app/diagrams/log/struck-layout.js';
import { en } from '../../../src/i18n/en/words.js';
import { shortCommand } from '../../../src/i18n/short-command-formats.js';
import type { DeletionAnnotation } from '../../../src/teaching/annotations/annotation-types.js';
import { serverWithLog, writesOfTerm } from '../../support/drawn-logs.js';

/** S1 has deleted entries 2 and 3, and only entry 2 has a replacement. */
const strike = {
  node: 'S1',
  index: 2,
  entry: { term: 2, command: 'SET x = 2' },
  following: [{ term: 2, command: 'SET y = 2' }],
} as unknown as DeletionAnnotation;
const serverWith = (command: string) => serverWithLog(writesOfTerm(3, 2, command));

const rowOf = (slotEm: number, maxLines: number, commandsFrom = 1) => ({
  columns: placeColumns([1, 2, 3].map(singleIndex), () => 1, 3 * slotEm, commandsFrom),
  maxLines,
  em: 1,
  disks: [],
});

it.each([
  [5, 2, 1, 'side-by-side x=2\nt2,in-slot y=2 t2', []],
  [5, 1, 1, 'side-by-side t2,in-slot y=2 t2', ['x=2', 'y=2']],
  [4, 1, 1, 'marked x=2 t2,in-slot y=2 t2', ['x=2', 'y=2']],
  [3, 1, Infinity, 'side-by-side 2,in-slot 2', []],
  [1.3, 1, Infinity, 'marked 2,in-slot 2', ['t2', 't2']],
])(
  'Slots of %s em with %i lines and commands from %s show %s, and the caption %j',
  (slotEm, lines, commandsFrom, forms, named) => {
    const [server, row] = [serverWith('SET x = 3'), rowOf(slotEm, lines, commandsFrom)];
    const placed = layOutStruckOutEntries(strike, server.node.log, row);
    expect(placed.map(({ form, text }) => `${form} ${text}`).join()).toBe(forms);
    const caption = listDeletedEntries([strike], [server], row, commandsFrom === Infinity, en.log);
    expect(caption.flatMap(({ labels }) => labels.map(({ text }) => text))).toEqual(named);
  },
);

it('A caption calls different entries at one index a conflict', () => {
  const groups = listCommands(
    [1, 2],
    (index) => range(index).map((term) => ({ text: 'x=1', term })),
    en.log,
  );
  expect(groups.map(({ heading }) => heading)).toEqual([en.log.entryAt(1), en.log.conflictAt(2)]);
});

it('A caption counts the entries that do not fit', () => {
  const groups = listCommands([4], () => range(6).map((term) => ({ text: 'x=1', term })), en.log);
  expect(fitCaption(groups, 40, en.log)).toEqual(groups);
  expect(fitCaption(groups, 20, en.log)).toMatchObject([
    { labels: [{ text: 'x=1 t0' }, { text: 'x=1 t1' }], omitted: 4 },
  ]);
});

it('A caption counts the omitted entries of each group separately', () => {
  const groups = listCommands(
    [1, 6],
    (index) => range(index).map((term) => ({ text: 'x=1', term })),
    en.log,
  );
  const [short, long] = fitCaption(groups, 25, en.log);
  expect(short?.omitted).toBe(0);
  expect(long?.omitted).toBeGreaterThan(0);
});

it.each(['SET d = 5', 'SET x = 100', 'SET owner = alice', ''])(
  'The live entry "%s" shares its slot only if its command and term stay whole',
  { tags: 'slow' },
  (command) => {
    const text = shortCommand(command);
    for (const maxLines of [1, 2, 3])
      for (const slotEm of range(1, 24, 0.13)) {
        const { taken } = layOutStruckOutEntries(
          strike,
          serverWith(command).node.log,
          rowOf(slotEm, maxLines),
        )[0]!;
        if (taken === 0) continue;
        const { className, lines } = layOutCell(text, 3, { maxLines, widthEm: slotEm - taken });
        expect(lines.join('')).toBe(text);
        expect(className).not.toMatch(/term-only|no-term/);
      }
  },
);
