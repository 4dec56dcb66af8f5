import { describe, expect, it } from 'vitest';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { listTrueOutcomes } from '../../../src/teaching/episodes/shown-outcome.js';
import {
  crash,
  heal,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const FIVE = { nodes: 5 };

/** What is still true of the outcomes since the last action, newest first. */
function trueOutcomesOf(moves: Move[], origin = {}) {
  const moment = playWithLeader(moves, origin);
  return listTrueOutcomes(moment, moment.record.actions.last()!.event);
}

const reportOf = (moves: Move[], origin = {}) => reportEpisode(playWithLeader(moves, origin));

/** S1 is cut off with two writes, and S2 has committed another one in term 2. */
const DIVERGED = [isolate('S1'), write(1), write(2), timeOut('S2'), 50, write(3, 'S2'), 30];

describe('The outcomes that are still true', () => {
  it('include a commit whose leader has crashed', () => {
    const moment = playWithLeader([write(1), 20, crash('S1')]);
    expect(listTrueOutcomes(moment, 0)).toMatchObject([{ kind: 'committed-write' }]);
  });

  it('include a step-down only until that server starts an election', () => {
    expect(trueOutcomesOf([timeOut('S2'), 15])).toMatchObject([
      { kind: 'step-down', leader: 'S1' },
    ]);
    const moment = playWithLeader([timeOut('S2'), 15, timeOut('S1')]);
    expect(listTrueOutcomes(moment, 0)).toEqual([]);
  });

  it('include the uncommitted entries that the old leader deletes, but not that it caught up', () => {
    const first = { index: 1, term: 1, command: 'SET x = 1' };
    expect(trueOutcomesOf([...DIVERGED, heal, 200])).toMatchObject([
      {
        kind: 'deleted',
        deletions: [{ node: 'S1', first, count: 2, isUncommitted: true, hadConflict: true }],
      },
      { kind: 'step-down' },
    ]);
  });

  it('name every server that deletes in one repair', () => {
    const split = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50];
    const [newest] = trueOutcomesOf([...split, write(2, 'S3'), 30, heal, 300], FIVE);
    expect(newest).toMatchObject({ deletions: [{ node: 'S1' }, { node: 'S2' }] });
  });

  it('include that a restarted server has caught up', () => {
    expect(trueOutcomesOf([crash('S3'), write(1), 30, restart('S3'), 150])).toEqual([
      { kind: 'caught-up', nodes: ['S3'] },
    ]);
  });
});

describe('The outcome in the title', () => {
  it('is none if nothing has ended since the action', () => {
    expect(reportOf([write(1), 30, crash('S3')]).outcome).toBeNull();
  });

  it('is a commit that comes while an election is open', () => {
    expect(reportOf([write(1), 15, timeOut('S3'), 5], FIVE)).toMatchObject({
      episode: { opening: { kind: 'election' } },
      outcome: { kind: 'committed-write', writes: [{ command: 'SET x = 1' }] },
    });
  });

  it('is a commit that comes after the majority has crashed', () => {
    expect(reportOf([write(1), 15, crash('S2'), crash('S3'), 10])).toMatchObject({
      episode: { canAnyLead: false },
      outcome: { kind: 'committed-write' },
    });
  });

  it('is not the commit of a write while the same leader’s next one is open', () => {
    const { episode, outcome, moment } = reportOf([write(1), 15, write(2), 10]);
    expect(moment.record.outcomes.last()?.kind).toBe('committed-write');
    expect([episode.phase, outcome]).toEqual(['open', null]);
  });

  it('is not the step-down that an election causes', () => {
    const { outcome, moment } = reportOf([timeOut('S2'), 15]);
    expect([moment.record.outcomes.last()?.kind, outcome]).toEqual(['step-down', null]);
  });
});
