import { describe, expect, it } from 'vitest';
import { BUG_EDITS } from '../../../../src/core/edits/bugs.js';
import type { Moment } from '../../../../src/core/history/moment.js';
import { isRefusedCandidate } from '../../../../src/core/history/record/run-record.js';
import { outcomesOfTerm } from '../../../../src/core/history/record/term-outcomes.js';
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
import { deaf, FIVE, kindsOf, missWrite, mute, outcomesOf, slow } from './examples.js';

const lossesOf = (moment: Moment) =>
  outcomesOf(moment).filter((one) => one.kind === 'lost-election');

describe('An election', () => {
  it('is won with the votes that the candidate counted', () => {
    expect([...playWithLeader([]).record.outcomes]).toMatchObject([
      { kind: 'won-election', at: 20, candidate: 'S1', term: 1, voters: ['S1', 'S2'] },
    ]);
  });

  it('is lost in the same way whether its timeout was forced or natural', () => {
    const behind = [crash('S3'), write(1), 30, crash('S1'), restart('S3')];
    const forced = outcomesOf(playWithLeader([...behind, timeOut('S3'), 10]))[1];
    // With some of these seeds, S3's timer runs out before S2's.
    const natural = [1, 2, 3, 4, 5]
      .map((seed) => outcomesOf(playWithLeader([...behind, 9100], { seed }))[1])
      .find((outcome) => outcome?.kind !== 'won-election');
    const loss = {
      candidate: 'S3',
      reason: 'log-behind',
      refusals: [{ voter: 'S2' }],
      // The crashed S1 would have refused too.
      absent: [],
    };
    expect([forced, natural]).toMatchObject([loss, loss]);
  });

  it('names a server that refuses after the loss is certain', () => {
    const moves = [...missWrite('S5'), timeOut('S5'), 10];
    const loss = outcomesOf(playWithLeader(moves, FIVE)).at(-1);
    expect(loss).toMatchObject({ absent: [], refusals: { length: 4 } });
  });

  it('is split once no candidate of its term can win', () => {
    const moves = [crash('S1'), timeOut('S2'), timeOut('S3')];
    expect(kindsOf(playWithLeader([...moves, 9]))).toEqual([]);
    expect(outcomesOf(playWithLeader([...moves, 30]))).toMatchObject([
      { kind: 'split-election', at: 60, term: 2, candidates: ['S2', 'S3'] },
    ]);
  });

  it('is not split if the other votes were cast before the run began', () => {
    const voted = { currentTerm: 2, votedFor: 'S2', log: [] };
    const disks = [{ currentTerm: 1, votedFor: null, log: [] }, voted, voted];
    expect([...playWithLeader([], { disks }).record.outcomes]).toMatchObject([
      { kind: 'lost-election', candidate: 'S1', reason: 'already-voted' },
    ]);
  });

  it('has only the win as its outcome if a rival wins', () => {
    const moment = playWithLeader([timeOut('S2'), 1, timeOut('S3'), 50]);
    expect(kindsOf(moment)).toEqual(['step-down', 'won-election']);
  });

  it('is listed at most twice for a server that keeps failing', () => {
    const moment = playWithLeader([isolate('S3'), 40_000]);
    expect(outcomesOf(moment)).toMatchObject([
      { reason: 'no-majority', isRepeat: false },
      { reason: 'no-majority', isRepeat: true },
    ]);
  });

  it('is won at once by a single server', () => {
    expect([...playWithLeader([], { nodes: 1 }).record.outcomes]).toMatchObject([
      { at: 0, voters: ['S1'], regained: [] },
    ]);
  });

  it('is won without the rival’s vote for itself', () => {
    const moment = playWithLeader([timeOut('S2'), 1, timeOut('S3'), 50]);
    expect(outcomesOf(moment).at(-1)).toMatchObject({ voters: ['S1', 'S2'] });
  });

  it('takes the place of the pre-vote that it follows', () => {
    const { record } = playMoves([timeOut('S1'), 20], { capabilities: ['pre-vote'] });
    expect(record.openElections).toMatchObject([{ candidate: 'S1', isPreVote: false }]);
    expect([...record.outcomes]).toEqual([]);
  });

  it('stays open when its rival crashes', () => {
    const { record } = playWithLeader([timeOut('S2'), timeOut('S3'), crash('S2')]);
    expect(record.openElections).toMatchObject([{ candidate: 'S3' }]);
  });

  it('stays open when an earlier term is won', () => {
    const moment = playWithLeader([timeOut('S2'), 15, timeOut('S3'), 5]);
    expect(outcomesOf(moment).at(-1)).toMatchObject({ kind: 'won-election', term: 2 });
    expect(moment.record.openElections).toMatchObject([{ candidate: 'S3', term: 3 }]);
  });
});

describe('A lost election', () => {
  it.each<[string, Move[], string[]]>([
    ['no-majority', [...mute('S3'), timeOut('S3')], ['S1', 'S2']],
    ['no-replies', [...deaf('S3'), timeOut('S3')], ['S1', 'S2']],
    ['log-behind', [...missWrite('S3'), timeOut('S3'), 10], []],
    ['already-voted', [crash('S3'), timeOut('S2'), 50, restart('S3'), timeOut('S3'), 10], []],
    [
      'stale-term',
      [crash('S3'), timeOut('S2'), 50, timeOut('S1'), 50, restart('S3'), timeOut('S3'), 10],
      [],
    ],
    ['too-few-votes', [timeOut('S3'), 5, timeOut('S3')], []],
  ])('has the reason %s', (reason, moves, absent) => {
    const losses = lossesOf(playWithLeader(moves));
    expect(losses).toMatchObject([{ candidate: 'S3', term: 2, isPreVote: false, reason, absent }]);
    expect(losses.some(isRefusedCandidate)).toBe(absent.length === 0);
  });

  it('does not blame a crashed server if the others are in a later term', () => {
    const later = [crash('S5'), timeOut('S2'), 50, timeOut('S1'), 50, crash('S2')];
    const moment = playWithLeader([...later, restart('S5'), timeOut('S5'), 10], FIVE);
    expect(lossesOf(moment)).toMatchObject([{ reason: 'stale-term', absent: [] }]);
  });

  it('does not blame a crashed server that has voted for a rival', () => {
    const voted = [crash('S3'), timeOut('S2'), 50, crash('S1')];
    const moment = playWithLeader([...voted, restart('S3'), timeOut('S3'), 10]);
    expect(lossesOf(moment)).toMatchObject([{ reason: 'already-voted', absent: [] }]);
  });

  it('can be a pre-vote, which is no outcome of its term', () => {
    const moves = [50, timeOut('S3'), 30];
    const moment = playWithLeader(moves, { capabilities: ['pre-vote'] });
    expect(outcomesOf(moment)).toMatchObject([{ reason: 'has-leader', isPreVote: true }]);
    expect(outcomesOfTerm(moment, 2)).toEqual([]);
  });

  it('names the stale log if another server had also voted already', () => {
    const behind = missWrite('S3');
    const moment = playWithLeader([...behind, slow('S2', 'S1'), timeOut('S3'), timeOut('S2'), 10]);
    expect(lossesOf(moment)).toMatchObject([{ reason: 'log-behind', refusals: [{ voter: 'S1' }] }]);
  });

  it('is not reported for a candidate that has crashed or is frozen', () => {
    expect(lossesOf(playWithLeader([timeOut('S3'), crash('S3'), 50]))).toEqual([]);
    expect(lossesOf(playWithLeader([timeOut('S3'), { do: 'freeze', node: 'S3' }, 50]))).toEqual([]);
  });

  it('is won after a repair, with the voters that are back', () => {
    const moves = [crash('S1'), crash('S2'), crash('S3'), timeOut('S5'), 30, restart('S2'), 200];
    expect(outcomesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { reason: 'no-majority', absent: ['S1', 'S2', 'S3'] },
      { kind: 'won-election', term: 2, voters: ['S2', 'S4', 'S5'], regained: ['S2'] },
    ]);
  });

  it('does not call a crashed voter back because its vote arrives', () => {
    const moves = [
      crash('S1'),
      crash('S2'),
      timeOut('S5'),
      crash('S3'),
      restart('S3'),
      15,
      crash('S3'),
      10,
    ];
    expect(outcomesOf(playWithLeader(moves, FIVE)).at(-1)).toMatchObject({
      voters: ['S3', 'S4', 'S5'],
      regained: [],
    });
  });

  it('names no voter as back that has only resumed, behind a cut link', () => {
    const asked = [crash('S1'), { do: 'freeze', node: 'S2' } as const, timeOut('S3'), 15];
    const moves = [...asked, cutOneWay('S3', 'S2'), { do: 'thaw', node: 'S2' } as const];
    const win = outcomesOf(playWithLeader([...moves, restart('S1'), 10])).at(-1);
    expect(win).toMatchObject({ kind: 'won-election', regained: [] });
  });

  it('names the voter that is back, even if it is cut off again while its vote travels', () => {
    const moves = [crash('S1'), isolate('S3'), timeOut('S3'), heal, 115, cutOneWay('S3', 'S2'), 10];
    expect(outcomesOf(playWithLeader(moves)).at(-1)).toMatchObject({ regained: ['S2'] });
  });

  it('says nothing about a rival that wins the same term', () => {
    const moment = playWithLeader([isolate('S3'), timeOut('S3'), timeOut('S2'), 30]);
    expect(outcomesOf(moment).at(-1)).toMatchObject({ candidate: 'S2', regained: [] });
  });

  it('explains its term even if it is folded', () => {
    const moment = playWithLeader([isolate('S3'), 40_000]);
    expect(outcomesOfTerm(moment, 5)).toMatchObject([{ term: 5, reason: 'no-majority' }]);
  });

  it('keeps its reason if a repair reveals a rival in the same term', () => {
    const moves = [crash('S1'), isolate('S3'), timeOut('S3'), 500, timeOut('S2'), heal, 300];
    expect(outcomesOfTerm(playWithLeader(moves), 2)).toMatchObject([
      { candidate: 'S3', reason: 'no-majority' },
      { candidate: 'S2', reason: 'no-majority' },
    ]);
  });

  it('regains no voter if a bug counts an old vote while the candidate is cut off', () => {
    const moves = [
      cutOneWay('S1', 'S2'),
      timeOut('S1'),
      15,
      cutOneWay('S1', 'S3'),
      timeOut('S1'),
      5,
    ];
    const moment = playMoves(moves, { edits: BUG_EDITS['late-votes-counted'] });
    expect(outcomesOfTerm(moment, 2)).toMatchObject([
      { reason: 'no-majority', absent: ['S2', 'S3'] },
      { kind: 'won-election', voters: ['S1', 'S3'], regained: [] },
    ]);
  });

  it('lists no absent server if the candidate has started another election', () => {
    const moves = [
      ...missWrite('S5'),
      crash('S1'),
      slow('S5', 'S3'),
      slow('S5', 'S4'),
      timeOut('S5'),
      15,
      timeOut('S5'),
    ];
    expect(lossesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { reason: 'log-behind', absent: [] },
    ]);
  });

  it('lists each late refusal under its own candidate', () => {
    const links = [slow('S4', 'S3'), cutOneWay('S4', 'S5'), cutOneWay('S5', 'S4')];
    const moves = [...missWrite('S4', 'S5'), ...links, timeOut('S4'), timeOut('S5'), 30];
    expect(lossesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { candidate: 'S4', refusals: { length: 3 } },
      { candidate: 'S5', refusals: { length: 3 } },
    ]);
  });

  it('leaves out a late refusal that has another reason', () => {
    const moves = [...missWrite('S5'), timeOut('S5'), 5, timeOut('S4'), 5];
    expect(lossesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { reason: 'log-behind', refusals: [{ voter: 'S1' }, { voter: 'S2' }, { voter: 'S3' }] },
    ]);
  });

  it('leaves out the refusal of a server that it lists as absent', () => {
    // S2 gets the write only after the loss, from a slow message.
    const moves = [
      slow('S1', 'S2'),
      crash('S3'),
      write(1),
      15,
      restart('S3'),
      cutOneWay('S3', 'S2'),
      timeOut('S3'),
      30,
      heal,
      200,
    ];
    expect(lossesOf(playWithLeader(moves))).toMatchObject([
      { refusals: [{ voter: 'S1' }], absent: ['S2'] },
    ]);
  });

  it('does not follow from refusals in the candidate’s previous term', () => {
    const moves = [...missWrite('S3'), timeOut('S3'), 5, timeOut('S3'), 5];
    expect(playWithLeader(moves).record.openElections).toMatchObject([{ term: 3, refusals: [] }]);
  });
});

describe('A candidate that learns of a higher term', () => {
  it('loses only when its request is refused, so that the loss has a reason', () => {
    // S1's heartbeat from term 3 reaches S3 at 130 ms, and S3's requests arrive at 135 ms.
    const moves = [
      crash('S3'),
      timeOut('S2'),
      50,
      timeOut('S1'),
      25,
      restart('S3'),
      timeOut('S3'),
      5,
    ];
    expect(lossesOf(playWithLeader(moves))).toEqual([]);
    expect(lossesOf(playWithLeader([...moves, 5]))).toMatchObject([
      { at: 135, reason: 'stale-term' },
    ]);
  });

  it('loses at once if its requests have all been answered', () => {
    const moves = [
      ...['S1', 'S4', 'S5'].map((id) => slow(id, 'S3')),
      timeOut('S3'),
      10,
      timeOut('S2'),
      10,
    ];
    expect(lossesOf(playWithLeader(moves, FIVE))).toMatchObject([
      { at: 70, candidate: 'S3', reason: 'later-term' },
    ]);
  });
});

describe('The record of a term', () => {
  it('leave out a pre-vote that failed during its election', () => {
    const moment = playMoves([isolate('S3'), timeOut('S1'), 25, timeOut('S3'), 25], {
      capabilities: ['pre-vote'],
    });
    expect(moment.record.outcomes.at(1)).toMatchObject({ term: 1, isPreVote: true });
    expect(outcomesOfTerm(moment, 1)).toMatchObject([{ kind: 'won-election' }]);
  });

  it('leave out those of an earlier cluster', () => {
    const moment = playWithLeader([
      { do: 'cluster', nodes: 5, preset: 'figure-2' },
      timeOut('S2'),
      50,
    ]);
    expect(outcomesOfTerm(moment, 1)).toMatchObject([{ candidate: 'S2' }]);
  });
});
