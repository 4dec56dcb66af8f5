import { expect, it } from 'vitest';
import { layOutPanelColumns } from '../../../src/app/diagrams/log/panel-columns.js';
import {
  chooseSideColumns,
  type SideColumnNeeds,
} from '../../../src/app/diagrams/log/side-columns.js';
import { playWithLeader } from '../../support/short-runs.js';

const COMMANDS = [
  'x = 1',
  'y = 2',
  'stock = 40',
  'owner = bob',
  'z = 3',
  'x = 10',
  'y = 11',
  'seat = 12A',
];
const NOTHING = { votes: false, commit: false, both: false };

/** Chooses the side columns on a projector, and returns them with the first index that shows its command. */
function choose(entries: number, needs: Partial<SideColumnNeeds> = {}) {
  const writes = Array.from(
    { length: entries },
    (_, i) => ({ do: 'request', to: 'leader', command: `SET ${COMMANDS[i] ?? 'x = 1'}` }) as const,
  );
  const { servers } = playWithLeader([...writes, 300]).world;
  const columnsIn = (roomEm: number) =>
    layOutPanelColumns({ servers }, { width: roomEm * 22, em: 22, maxLines: 3 });
  const { roomEm = 22 } = needs;
  const { first, second, firstEm, secondEm } = chooseSideColumns({
    roomEm,
    allowed: 2,
    widthEm: { votes: 3, commit: 3.1 },
    asked: NOTHING,
    keepsBoth: false,
    isAboutCommit: false,
    minEntriesEm: 12,
    columnsIn,
    ...needs,
  });
  return {
    shown: [first, second].join(),
    firstEm,
    commandsFrom: columnsIn(roomEm - firstEm - secondEm).commandsFrom,
  };
}

it('A projector shows all of eight commands, in the room of the side columns', () => {
  expect(choose(8)).toMatchObject({ shown: ',', commandsFrom: 1 });
});

it.each<[string, number, Partial<SideColumnNeeds>, string]>([
  ['all commands fit', 3, {}, 'votes,commit'],
  ['a text may refer to them', 8, { keepsBoth: true }, 'votes,commit'],
  ['the log is too long for all commands', 20, {}, 'votes,commit'],
  ['the entries have very little room', 1, { roomEm: 17 }, ',commit'],
  [
    'a narrow picture asks for the votes',
    1,
    { roomEm: 17, asked: { ...NOTHING, votes: true } },
    'votes,commit',
  ],
  ['the page is small', 1, { allowed: 1 }, 'votes,'],
  ['a small page is about commitIndex', 1, { allowed: 1, isAboutCommit: true }, 'commit,'],
  [
    'a small picture asks for both',
    1,
    { allowed: 1, asked: { votes: true, commit: true, both: true } },
    'votes,commit',
  ],
  ['a narrow Replication has no room', 1, { allowed: 0 }, ','],
  [
    'a narrow Replication asks for commitIndex',
    1,
    { allowed: 0, asked: { ...NOTHING, commit: true } },
    ',commit',
  ],
])('The side columns are chosen when %s', (_, entries, needs, shown) => {
  expect(choose(entries, needs).shown).toBe(shown);
});

it('A shared side column keeps its width when its content changes', () => {
  expect(choose(1, { allowed: 1 }).firstEm).toBe(
    choose(1, { allowed: 1, isAboutCommit: true }).firstEm,
  );
});
