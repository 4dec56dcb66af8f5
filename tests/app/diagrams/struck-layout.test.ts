import { range } from 'd3';
import { expect, it } from 'vitest';
import { layOutCell } from '../../../src/app/diagrams/log/cell-layout.js';
import {
  layOutColumns,
  placeColumns,
  singleIndex,
} from '../../../src/app/diagrams/log/log-columns.js';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';
import { layOutStruckOutEntries } from '../../../src/app/diagrams/log/struck-layout.js';
import { Log } from '../../../src/core/raft/log.js';
import { shortCommand } from '../../../src/i18n/short-command-formats.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const EM = 14;
const [strike] = scenarioAt('conflicting-tail', 200).store.getState().struckOutEntries;

/** A log that ends with the entry that replaced the first deleted one. */
const logWith = (command: string) => Log.of(range(strike!.index).map(() => ({ term: 3, command })));

it.each([
  [5, true, 'hanging x=2 t2,in-slot y=2 t2'],
  [5, false, 'listed x=2 t2,in-slot y=2 t2'],
  [2, true, 'listed t2,in-slot t2'],
  [2, false, 'listed t2,in-slot t2'],
])('Slots of %s em (tall: %s) show all deleted entries', (slotEm, isTall, forms) => {
  const columns = layOutColumns(
    { length: 6, compacted: 0, pinned: [], breaks: [] },
    6 * slotEm * EM,
    EM,
  );
  const placed = layOutStruckOutEntries(strike!, logWith('SET x = 3'), {
    columns,
    maxLines: 1,
    isTall,
    canHang: isTall,
    em: EM,
  });
  expect(placed.map(({ form, text }) => `${form} ${text}`).join()).toBe(forms);
});

it.each([true, false])(
  'A column with room shows a deleted entry beside its replacement (tall: %s)',
  (isTall) => {
    const { moment, struckOutEntries: strikes } = scenarioAt(
      'conflicting-tail',
      200,
    ).store.getState();
    const columns = layOutPanelColumns(
      {
        servers: moment.world.servers,
        initialDisks: [],
        mentioned: [],
        discussed: [],
        strikes,
        opened: null,
      },
      { ...layOutRows(isTall ? 20 : 5, 1, 3), width: 34 * EM, em: EM, isPicture: false },
    );
    const [placed] = layOutStruckOutEntries(strike!, logWith('SET x = 3'), {
      columns,
      maxLines: 1,
      isTall,
      canHang: isTall,
      em: EM,
    });
    expect(placed).toMatchObject({ form: 'side-by-side', text: 'x=2 t2' });
  },
);

it.each(['SET d = 5', 'SET x = 100', 'SET owner = alice', ''])(
  'The live entry "%s" shares its slot only if its command and term stay whole',
  { tags: 'slow' },
  (command) => {
    const text = shortCommand(command);
    for (const rowEm of [1.2, 2.4, 4])
      for (const slotEm of range(1, 24, 0.13)) {
        const rows = layOutRows(rowEm, 1, 1);
        const columns = placeColumns([1, 2].map(singleIndex), () => 1, 2 * slotEm);
        const { taken } = layOutStruckOutEntries(strike!, logWith(command), {
          ...rows,
          columns,
          em: 1,
          canHang: rows.isTall,
        })[0]!;
        if (taken === 0) continue;
        const { className, lines } = layOutCell(text, 3, { ...rows, widthEm: slotEm - taken });
        expect(lines.join('')).toBe(text);
        expect(className).not.toMatch(/term-only|no-term/);
      }
  },
);
