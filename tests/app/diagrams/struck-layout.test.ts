import { expect, it } from 'vitest';
import { layOutColumns } from '../../../src/app/diagrams/log/log-columns.js';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';
import { layOutStruckOutEntries } from '../../../src/app/diagrams/log/struck-layout.js';
import { scenarioAt } from '../../support/opened-scenario.js';

const EM = 14;
const [strike] = scenarioAt('conflicting-tail', 200).store.getState().struckOutEntries;

it.each([
  [5, true, 'hanging x=2 t2,in-slot y=2 t2'],
  [5, false, 'tag t2,in-slot y=2 t2'],
  [2, false, 'corner t2,in-slot t2'],
])(
  'Slots of %s em (tall: %s) show all deleted entries with their terms',
  (slotEm, isTall, forms) => {
    const columns = layOutColumns(
      { length: 6, compacted: 0, pinned: [], breaks: [] },
      6 * slotEm * EM,
      EM,
    );
    const placed = layOutStruckOutEntries(strike!, strike!.index, { columns, isTall, em: EM });
    expect(placed.map(({ form, text }) => `${form} ${text}`).join()).toBe(forms);
  },
);

it.each([
  [5.5, 10.5],
  [4.5, 0],
])(
  'At nextIndex, a struck-out entry in a slot of %s em keeps its text and leaves %s px free',
  (slotEm, spared) => {
    const columns = layOutColumns(
      { length: 6, compacted: 0, pinned: [], breaks: [] },
      6 * slotEm * EM,
      EM,
    );
    const next = strike!.index;
    const [placed] = layOutStruckOutEntries(strike!, next, { columns, isTall: true, em: EM, next });
    expect(placed).toMatchObject({ text: 'x=2 t2', spared });
  },
);

it.each([true, false])(
  'A column with room shows a deleted entry beside its replacement (tall: %s)',
  (isTall) => {
    const { moment, struckOutEntries: strikes } = scenarioAt(
      'conflicting-tail',
      200,
    ).store.getState();
    const columns = layOutPanelColumns(
      { servers: moment.world.servers, mentioned: [], strikes, opened: null },
      { ...layOutRows(isTall ? 20 : 5, 1, 3), width: 34 * EM, em: EM, isPicture: false },
    );
    const [placed] = layOutStruckOutEntries(strike!, strike!.index, { columns, isTall, em: EM });
    expect(placed).toMatchObject({ form: 'side-by-side', text: 'x=2 t2' });
  },
);
