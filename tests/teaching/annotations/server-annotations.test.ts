import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import type { Highlight } from '../../../src/teaching/annotations/annotation-types.js';
import {
  findNewestVoter,
  visibleTallies,
} from '../../../src/teaching/annotations/server-annotations.js';
import { heal, isolate, playMoves, timeOut } from '../../support/short-runs.js';
import { originOfLogs } from '../../support/staged-run.js';

it.each([
  [{ kind: 'vote-counted', node: 'S1', voter: 'S2' }, 'S2'],
  [{ kind: 'pre-vote-counted', node: 'S1', voter: 'S2' }, 'S2'],
  [{ kind: 'election-started', node: 'S1' }, 'S1'],
  [{ kind: 'pre-vote-started', node: 'S1' }, 'S1'],
  [{ kind: 'vote-counted', node: 'S3', voter: 'S2' }, null],
  [{ kind: 'term-adopted', node: 'S1' }, null],
])('After %j, the newest voter for S1 is %j', (fact, voter) => {
  const highlight = { latest: { after: { event: { facts: [fact] } } } } as unknown as Highlight;
  expect(findNewestVoter(highlight, 'S1')).toBe(voter);
});

const resultsAt = (moment: Moment, highlight: Highlight | null = null) =>
  visibleTallies(moment.world, highlight, moment).map(({ result }) => result);

const splitAt = (ms: number) => playMoves([timeOut('S1'), timeOut('S2'), ms], { nodes: 2 });

describe('A tally', () => {
  it('shows a split when the last refusal has arrived', () => {
    expect(resultsAt(splitAt(19))).toEqual(['open', 'open']);
    expect(resultsAt(splitAt(20))).toEqual(['split', 'split']);
  });

  it('does not show a split earlier, even if the highlighted event has decided it', () => {
    const annotations = [{ kind: 'tally', node: 'S1', term: 1, result: 'split' }];
    const highlight = {
      latest: { annotations },
      events: [{ annotations }],
    } as unknown as Highlight;
    expect(resultsAt(splitAt(19), highlight)).toEqual(['open', 'open']);
  });

  it('stays open while a voter that was cut off sends its refusal', () => {
    const revived = [isolate('S3'), timeOut('S1'), 50, heal];
    const at = (ms: number) => resultsAt(playMoves([...revived, ms], originOfLogs('1/1,1/1,1')));
    expect([at(65), at(70)]).toEqual([['open'], ['lost']]);
  });

  it('shows a loss, but not in one server’s view', () => {
    const moment = playMoves([timeOut('S1'), 20], originOfLogs('1/1,1/1,1'));
    expect(resultsAt(moment)).toEqual(['lost']);
    expect(visibleTallies(moment.world, null, null)).toMatchObject([{ result: 'open' }]);
  });
});
