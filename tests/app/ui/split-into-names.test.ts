import { describe, expect, it } from 'vitest';
import { splitTextAtObjectNames } from '../../../src/app/ui/split-into-names.js';
import { createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import { Log } from '../../../src/core/raft/log.js';

const [X1, X2] = [
  { term: 1, command: 'SET x = 1' },
  { term: 2, command: 'SET x = 2' },
];

/** The first `informed` servers know that x = 1 is committed. y = 3 is in two terms. S3 is down. */
function createMoment(informed = 3): Moment {
  const moment = createFirstMoment({ seed: 1, nodes: 3 });
  const logs = [
    [X1, X2, { term: 2, command: 'SET y = 3' }, { term: 2, command: 'ADD n 1' }],
    [X1, X2, { term: 3, command: 'SET y = 3' }],
    [X1],
  ];
  const servers = moment.world.servers.map((server, i) => ({
    ...server,
    status: i === 2 ? ('down' as const) : server.status,
    node: {
      ...server.node,
      log: Log.of(logs[i]!),
      currentTerm: [2, 3, 1][i]!,
      commitIndex: i < informed ? 1 : 0,
    },
  }));
  return { ...moment, world: { ...moment.world, servers } };
}

const marked = (text: string) =>
  splitTextAtObjectNames(text, createMoment())
    .map((piece) =>
      piece.object ? `[${piece.text}|${piece.object.term} ${piece.object.state}]` : piece.text,
    )
    .join('');

describe('A sentence', () => {
  it.each([
    ['S2’s log, unlike S3’s', '[S2|3 follower]’s log, unlike [S3|1 down]’s'],
    ['x = 1, then x = 2.', '[x = 1|1 committed], then [x = 2|2 stored].'],
    ['SET x = 2 or x=2', '[SET x = 2|2 stored] or [x=2|2 stored]'],
    ['n += 1 or ADD n 1', '[n += 1|2 stored] or [ADD n 1|2 stored]'],
    ['y = 3 is in two terms', '[y = 3|null null] is in two terms'],
    ['Term 2 = term 2.', '[Term 2|2 null] = [term 2|2 null].'],
    ['S1在任期3存储x = 2了', '[S1|2 follower]在[任期3|3 null]存储[x = 2|2 stored]了'],
  ])('names objects of the run: %s', (text, expected) => {
    expect(marked(text)).toBe(expected);
  });

  it.each([
    ['a command that is in no log and that no client sent', 'x = 7, GET x'],
    ['a longer key or value', 'max = 1, x = 12, x = 2.5'],
    ['a server that does not exist', 'S4, S12, AWS1'],
    ['a term that has not begun', 'term 4, term 12, 任期 4'],
    ['markup', '<b>S</b> $& \\d'],
  ])('stays plain for %s', (_, text) => {
    expect(splitTextAtObjectNames(text, createMoment())).toEqual([{ text, object: null }]);
  });

  it('claims no commit state while the servers’ copies of an entry differ', () => {
    const states = [0, 1, 2, 3].map(
      (informed) => splitTextAtObjectNames('x = 1', createMoment(informed))[0]?.object?.state,
    );
    expect(states).toEqual(['stored', null, null, 'committed']);
  });

  it('names an entry by the text of its cell', () => {
    const [piece] = splitTextAtObjectNames('x = 2', createMoment());
    expect(piece?.object?.name).toEqual({ kind: 'entry', command: 'x=2' });
  });
});
