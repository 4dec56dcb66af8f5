import { describe, expect, it } from 'vitest';
import { findSplitOfTerm } from '../../../../src/core/history/record/term-outcomes.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  playMoves,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';
import { FIVE, kindsOf, outcomesOf, slow } from './examples.js';

describe('A split vote', () => {
  const twoEach = [crash('S1'), slow('S2', 'S5'), timeOut('S2'), timeOut('S3'), 50];

  it('gives each candidate’s votes, and the server that could still decide it', () => {
    const split = findSplitOfTerm(playWithLeader(twoEach, FIVE), 2);
    expect(split).toMatchObject({ candidates: ['S2', 'S3'], counts: [2, 2], absent: ['S1'] });
  });

  it('is none if that server returns and decides the term', () => {
    const moment = playWithLeader([...twoEach, restart('S1'), 200], FIVE);
    expect(outcomesOf(moment).at(-1)).toMatchObject({ term: 2, regained: ['S1'] });
    expect(findSplitOfTerm(moment, 2)).toBeNull();
  });

  it('still counts a vote whose reply was lost, after its voter has refused to repeat it', () => {
    const lostVote = [...twoEach.slice(0, -1), 11, cutOneWay('S4', 'S2'), 39];
    const moment = playWithLeader([...lostVote, isolate('S4'), timeOut('S4'), heal, 100], FIVE);
    expect(findSplitOfTerm(moment, 2)?.counts).toEqual([2, 2]);
  });

  it('is final if the absent server could not decide it', () => {
    const moves = [crash('S1'), ...['S2', 'S3', 'S4', 'S5'].map(timeOut), 30];
    expect(outcomesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { counts: [1, 1, 1, 1], absent: [] },
    ]);
  });

  it('counts a server that a membership change has made a voter', () => {
    const grow: Move = { do: 'reconfigure', voters: ['S1', 'S2', 'S3'] };
    const moves = [write(1), 50, grow, 500, crash('S1'), timeOut('S2'), timeOut('S3'), 30];
    const moment = playWithLeader(moves, {
      members: ['S1', 'S2'],
      capabilities: ['joint-consensus'],
    });
    expect(findSplitOfTerm(moment, 2)).toMatchObject({ counts: [1, 1], absent: ['S1'] });
  });

  it('waits for the last vote, so that its counts are final', () => {
    const rivals = ['S2', 'S3', 'S4'];
    const moves = [crash('S1'), ...rivals.map((id) => slow(id, 'S5')), ...rivals.map(timeOut), 50];
    expect(outcomesOf(playWithLeader(moves, FIVE))).toMatchObject([{ at: 80, counts: [2, 1, 1] }]);
  });

  it('is reported without a refusal once a candidate gives up', () => {
    const moves = [crash('S1'), timeOut('S2'), timeOut('S3'), 5, timeOut('S2')];
    expect(kindsOf(playWithLeader(moves))).toEqual(['split-election']);
  });

  it('is none while the winning votes are on their way', () => {
    const moves = [slow('S1', 'S2'), timeOut('S2'), timeOut('S3'), 35];
    expect(kindsOf(playWithLeader(moves))).toEqual(['step-down']);
  });

  it('is none among servers that cannot reach a majority', () => {
    const moves = [timeOut('S4'), timeOut('S5'), isolate('S4', 'S5'), 30];
    expect(outcomesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { reason: 'no-majority' },
      { reason: 'no-majority' },
    ]);
  });

  it('is withdrawn as soon as the absent server votes, before anyone has won', () => {
    const moment = playWithLeader([...twoEach, restart('S1'), 65], FIVE);
    expect(kindsOf(moment)).toEqual(['split-election']);
    expect(findSplitOfTerm(moment, 2)).toBeNull();
  });

  it('is not found in a term that was lost alone, or has not begun', () => {
    const moment = playWithLeader([isolate('S3'), timeOut('S3')]);
    expect([2, 3].map((term) => findSplitOfTerm(moment, term))).toEqual([null, null]);
  });

  it('is reported at the first refusal', () => {
    const moves = [crash('S1'), slow('S3', 'S2'), timeOut('S2'), timeOut('S3'), 10];
    expect(kindsOf(playWithLeader(moves))).toEqual(['split-election']);
  });

  it('does not wait for a server that is not a voter', () => {
    const moment = playMoves([timeOut('S1'), timeOut('S2'), 10], { members: ['S1', 'S2'] });
    expect(findSplitOfTerm(moment, 1)).toMatchObject({ counts: [1, 1], absent: [] });
  });

  it('waits for a voter that only one candidate can reach', () => {
    const links = [slow('S2', 'S5'), cutOneWay('S3', 'S5'), cutOneWay('S4', 'S5')];
    const moves = [crash('S1'), ...links, ...['S2', 'S3', 'S4'].map(timeOut), 50];
    expect(outcomesOf(playWithLeader(moves, FIVE))).toMatchObject([{ at: 80, counts: [2, 1, 1] }]);
  });

  it('does not wait for a voter that has refused every candidate', () => {
    const behind = { currentTerm: 1, votedFor: null, log: [] };
    const ahead = { ...behind, log: [{ term: 1, command: 'SET x = 1' }] };
    const rivals = ['S2', 'S3', 'S4'];
    const links = [slow('S2', 'S3'), slow('S2', 'S4'), slow('S3', 'S2'), slow('S3', 'S4')];
    const moment = playMoves([...links, ...rivals.map(timeOut), 10], {
      nodes: 4,
      disks: [ahead, behind, behind, behind],
    });
    expect(findSplitOfTerm(moment, 2)).toMatchObject({ counts: [1, 1, 1] });
  });

  it('is none if the only rival is cut off', () => {
    const moves = [crash('S1'), timeOut('S2'), timeOut('S3'), isolate('S3'), 30];
    expect(kindsOf(playWithLeader(moves))).toEqual(['lost-election', 'lost-election']);
  });

  it('is none if the rival has crashed', () => {
    const moves = [
      crash('S1'),
      slow('S2', 'S5'),
      slow('S3', 'S4'),
      slow('S2', 'S3'),
      slow('S3', 'S2'),
      timeOut('S2'),
      timeOut('S3'),
      15,
      crash('S2'),
      30,
    ];
    expect(outcomesOf(playWithLeader(moves, FIVE)).at(-1)).toMatchObject({
      candidate: 'S3',
      reason: 'already-voted',
    });
  });

  it('does not end the election of the next term', () => {
    const moves = [
      crash('S1'),
      timeOut('S4'),
      timeOut('S2'),
      timeOut('S3'),
      timeOut('S5'),
      timeOut('S5'),
    ];
    expect(playWithLeader(moves, FIVE).record.openElections).toMatchObject([{ term: 3 }]);
  });

  it('is folded if it keeps repeating', () => {
    const moment = playMoves([3100], { settings: { electionTimeout: [500, 500] } });
    expect([...moment.record.outcomes]).toMatchObject([{ term: 1 }, { term: 2 }]);
    expect(findSplitOfTerm(moment, 6)).toMatchObject({ counts: [1, 1, 1] });
  });
});
