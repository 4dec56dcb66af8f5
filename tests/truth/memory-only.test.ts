import { expect, it } from 'vitest';
import { findServer } from '../../src/core/simulation/world.js';
import { findMemoryOnlyState } from '../../src/teaching/annotations/memory-only-state.js';
import { scenarioAt } from '../support/opened-scenario.js';

it.each([
  ['half-is-majority', null],
  ['vote-forgotten', { term: false, vote: true, logFrom: null }],
  ['term-forgotten', { term: true, vote: true, logFrom: null }],
  ['log-forgotten', { term: false, vote: false, logFrom: 1 }],
] as const)(
  'With the bug %s, "only in memory" marks exactly what a crash loses',
  (mistake, marked) => {
    const pageAt = (time: number) => {
      const page = scenarioAt('replication', time);
      page.dispatch({ do: 'mistake', mistake, node: 'S3' });
      return page;
    };
    const page = pageAt(1000);
    function look(id: string, { store } = page) {
      const { world } = store.getState().moment;
      const server = findServer(world, id)!;
      return { ...server.node, marks: findMemoryOnlyState(world, server) };
    }
    const before = look('S3');
    expect(before.marks).toEqual(marked);
    expect(look('S3', pageAt(0)).marks, 'before there is anything to lose').toEqual(marked);
    expect(look('S1').marks).toBeNull();

    page.dispatch({ do: 'kill', node: 'S3' });
    expect(look('S3')).toMatchObject({
      currentTerm: marked?.term ? 0 : before.currentTerm,
      votedFor: marked?.vote ? null : before.votedFor,
      log: { length: marked?.logFrom ? 0 : before.log.length },
      marks: marked?.term || marked?.vote ? marked : null,
    });
  },
);
