import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { findLogCheck, highlightOfLogCheck } from '../../../src/teaching/replication/log-check.js';
import {
  crash,
  isolate,
  playMoves,
  playWithLeader,
  restart,
  timeOut,
  write,
} from '../../support/short-runs.js';
import { originOfLogs } from '../../support/staged-run.js';

describe('The check of a follower’s log', () => {
  it('is not drawn for the first entry, which follows nothing', () => {
    expect(findLogCheck(playWithLeader([write(1)]))).toBeNull();
    expect(findLogCheck(playWithLeader([write(1), 25, write(2)]))).toMatchObject({ index: 1 });
  });

  it('is about a follower that is running', () => {
    const moment = playWithLeader([write(1), 25, crash('S3'), write(2)]);
    expect(findLogCheck(moment)?.follower).toBe('S2');
  });

  it('is about the follower to which a route leads from the leader', () => {
    const moment = playWithLeader([write(1), 25, write(2)]);
    const routes = [
      { from: 'S1', to: 'S2' },
      { from: 'S2', to: 'S1' },
    ];
    const followers = [routes, routes.slice(1)].map((some) => findLogCheck(moment, some)?.follower);
    expect(followers).toEqual(['S2', 'S3']);
  });

  it('is made by the current leader, and not by one that is cut off', () => {
    const rivals = [write(1), 25, isolate('S1'), timeOut('S2'), 22];
    expect(findLogCheck(playWithLeader([...rivals, write(2, 'S1')]))?.leader).toBe('S2');
  });

  it('is about the latest request, and ends when the last reply has arrived', () => {
    const followers = [0, 19, 20].map(
      (ms) => findLogCheck(playWithLeader([write(1), 25, write(2), ms]))?.follower,
    );
    expect(followers).toEqual(['S3', 'S3', undefined]);
  });

  it('still matches after a snapshot has replaced the checked entry', () => {
    const catchUp = [write(1), 25, crash('S3'), write(2), 25, write(3), 25, restart('S3')];
    const checks = range(1, 200, 5).map((ms) =>
      findLogCheck(
        playWithLeader([...catchUp, ms, { do: 'compact', node: 'S3' }], {
          capabilities: ['snapshots'],
        }),
      ),
    );
    const results = checks.flatMap((check) => (check?.index === 1 ? [check.passes] : []));
    expect(new Set(results)).toEqual(new Set([true]));
  });

  it('has no result before a rejection, and keeps each rejected index while it steps back', () => {
    const checks = [25, 35, 45, 65].map((ms) =>
      findLogCheck(playMoves([timeOut('S1'), ms], originOfLogs('1,2,2/1'))),
    );
    expect(checks).toMatchObject([
      { index: 3, term: 2, passes: null, refused: [] },
      { index: 3, term: 2, passes: false, refused: [] },
      { index: 2, term: 2, passes: null, refused: [3] },
      { index: 1, term: 1, passes: true, refused: [3, 2] },
    ]);
  });
});

it('The highlight of a check crosses out each rejected entry, and compares only the current one with the leader’s', () => {
  const check = { leader: 'S1', follower: 'S2', index: 1, term: 1, passes: true, refused: [3, 2] };
  expect(highlightOfLogCheck(check, playWithLeader([]).world).events[0]?.annotations).toEqual([
    { kind: 'compare', node: 'S2', column: 3, other: null, passes: false },
    { kind: 'compare', node: 'S2', column: 2, other: null, passes: false },
    { kind: 'compare', node: 'S2', column: 1, other: { node: 'S1', column: 1 }, passes: true },
  ]);
});
