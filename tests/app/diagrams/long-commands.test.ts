// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { annotatedIndexesOf } from '../../../src/app/diagrams/subject/annotation-places.js';
import { layOutCellInColumn } from '../../../src/app/diagrams/log/cell-layout.js';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import { layOutRows } from '../../../src/app/diagrams/log/row-layout.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import type { Entry } from '../../../src/core/raft/log.js';
import type { RaftServer } from '../../../src/core/server/raft-server.js';
import { shortCommand } from '../../../src/i18n/short-command-formats.js';
import { serverWithLog } from '../../support/drawn-logs.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

/** The room for all rows' cells in em, as measured on the page, and the number of entries that must be whole. */
const SCREENS = [
  { name: 'a low laptop', width: 32, height: 11.5, whole: 4 },
  { name: 'a laptop', width: 29, height: 14.2, whole: 4 },
  { name: 'a projector', width: 21, height: 15.6, whole: 4 },
  { name: 'a phone', width: 17.7, height: 6.2, whole: 2 },
].flatMap((screen) => [3, 5].map((nodes) => ({ ...screen, nodes })));

const word = fc.oneof(
  fc.stringMatching(/^[a-z]{3,8}$/),
  fc.stringMatching(/^[1-9]{3,8}$/),
  fc.stringMatching(/^[账户余额]{2,4}$/),
);
const writes = (term: number, minLength: number, maxLength: number) =>
  fc.array(
    fc.tuple(word, word).map(([key, value]) => ({ term, command: `SET ${key} = ${value}` })),
    { minLength, maxLength, size: 'max' },
  );
const valueOf = ({ command }: Entry) => command.split(' ').at(-1)!;

describe.each(SCREENS)('Ordinary commands on $name with $nodes servers', (screen) => {
  const { width, height, nodes, whole } = screen;
  const rows = layOutRows(height, 1, nodes);
  const columnsOf = (servers: readonly RaftServer[], mentioned: readonly number[] = []) =>
    layOutPanelColumns({ servers, mentioned }, { ...rows, width, em: 1 });

  /** Returns the visible command of each entry of each log. All but the last entries are committed. */
  function draw(logs: readonly (readonly Entry[])[]) {
    const columns = columnsOf(logs.map((log) => serverWithLog(log, log.length - 1)));
    return logs.map((log) =>
      log.map(({ command, term }, i) => {
        const room = { ...rows, widthEm: columns.x(i + 1) - columns.x(i) };
        const cell = layOutCellInColumn(shortCommand(command), term, i + 1, room, columns);
        return cell.className.includes('term-only') ? '' : cell.lines.join('');
      }),
    );
  }

  it('are whole in a short log', async () => {
    await fc.assert(
      fc.property(writes(1, 1, whole), (log) => {
        expect(draw([log])).toEqual([log.map(({ command }) => shortCommand(command))]);
      }),
    );
  });

  it('keep the two newest values in a long log', async () => {
    await fc.assert(
      fc.property(writes(1, 3, 40), (log) => {
        for (const i of [-1, -2]) expect(draw([log])[0]!.at(i)).toContain(valueOf(log.at(i)!));
      }),
    );
  });

  it('keep both values where the logs disagree in one of the two newest entries', async () => {
    await fc.assert(
      fc.property(writes(1, 0, 30), writes(1, 1, 1), writes(2, 1, 2), (common, lost, kept) => {
        const [a, b] = draw([common.concat(lost), common.concat(kept)]);
        expect(a![common.length]).toContain(valueOf(lost[0]!));
        expect(b![common.length]).toContain(valueOf(kept[0]!));
      }),
    );
  });

  it('look different at one index, even if only their keys differ', async () => {
    await fc.assert(
      fc.property(writes(1, 0, 30), writes(2, 0, 1), (common, later) => {
        const [a, b] = draw([
          [...common, { term: 1, command: 'SET checking = 100' }],
          [...common, { term: 2, command: 'SET chequing = 100' }, ...later],
        ]);
        expect(a![common.length]).not.toBe(b![common.length]);
      }),
    );
  });

  it('keep their columns while a write is followed', () => {
    const raftarium = createRaftarium({ seed: 1, nodes }, returningVisitorPreferences);
    raftarium.dispatch({ do: 'time-out', node: 'S1' });
    raftarium.seekBy(200);
    for (let index = 1; index <= 9; index++) {
      raftarium.dispatch({ do: 'request', to: 'S1', command: `SET balance = ${7 ** index}` });
      const layouts = new Set<string>();
      for (let isSettled = false; !isSettled; raftarium.seekBy(2)) {
        const { moment, highlight } = raftarium.store.getState();
        const { servers } = moment.world;
        layouts.add(columnsOf(servers, highlight ? annotatedIndexesOf(highlight) : []).key);
        isSettled = servers.every(({ node }) => node.commitIndex === index);
      }
      expect([...layouts]).toHaveLength(1);
    }
  });
});
