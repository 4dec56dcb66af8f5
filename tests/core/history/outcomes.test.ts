import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import {
  isRefusedCandidate,
  outcomesSince,
  repairsSince,
} from '../../../src/core/history/outcomes/run-outcomes.js';
import {
  findSplitOfTerm,
  outcomesOfTerm,
} from '../../../src/core/history/outcomes/term-outcomes.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const FIVE = { nodes: 5 };

/** The outcomes after the election of S1, with which every run here begins. */
const outcomesOf = ({ outcomes }: Moment) => [...outcomes.list].slice(1);
const kindsOf = (moment: Moment) => outcomesOf(moment).map(({ kind }) => kind);

describe('An election', () => {
  it('is won with the votes that the candidate counted', () => {
    expect([...playWithLeader([]).outcomes.list]).toMatchObject([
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
      absent: ['S1'],
    };
    expect([forced, natural]).toMatchObject([loss, loss]);
  });

  it('names a server that refuses after the loss is certain', () => {
    const moves = [crash('S5'), write(1), 30, restart('S5'), timeOut('S5'), 10];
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
    expect([...playWithLeader([], { disks }).outcomes.list]).toMatchObject([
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
});

const deaf = (id: string) =>
  ['S1', 'S2', 'S3'].filter((one) => one !== id).map((one) => cutOneWay(one, id));
const mute = (id: string) =>
  ['S1', 'S2', 'S3'].filter((one) => one !== id).map((one) => cutOneWay(id, one));
const slow = (from: string, to: string): Move => ({
  do: 'link',
  from,
  to,
  latency: [30, 30],
  loss: 0,
});
const lossesOf = (moment: Moment) =>
  outcomesOf(moment).filter((one) => one.kind === 'lost-election');

describe('A lost election', () => {
  it.each<[string, Move[], string[]]>([
    ['no-majority', [...mute('S3'), timeOut('S3')], ['S1', 'S2']],
    ['no-replies', [...deaf('S3'), timeOut('S3')], ['S1', 'S2']],
    ['log-behind', [crash('S3'), write(1), 30, restart('S3'), timeOut('S3'), 10], []],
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

  it('can be a pre-vote, which is no outcome of its term', () => {
    const moves = [50, timeOut('S3'), 30];
    const moment = playWithLeader(moves, { capabilities: ['pre-vote'] });
    expect(outcomesOf(moment)).toMatchObject([{ reason: 'has-leader', isPreVote: true }]);
    expect(outcomesOfTerm(moment, 2)).toEqual([]);
  });

  it('names the stale log if another server had also voted already', () => {
    const behind = [crash('S3'), write(1), 30, restart('S3')];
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
});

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
});

it.each<[string, Move[], Parameters<typeof playWithLeader>[1]]>([
  ['higher-term', [timeOut('S2'), 10], {}],
  ['no-contact', [isolate('S1'), 20_000], { capabilities: ['check-quorum'] }],
  [
    'removed',
    [write(1), 50, { do: 'reconfigure', voters: ['S2', 'S3'] }, 200],
    { capabilities: ['joint-consensus'] },
  ],
])('A leader steps down with the reason %s', (reason, moves, origin) => {
  const stepDowns = outcomesOf(playWithLeader(moves, origin)).filter(
    ({ kind }) => kind === 'step-down',
  );
  expect(stepDowns).toMatchObject([{ leader: 'S1', reason }]);
});

it('The outcomes since an event are listed from the newest, without that event’s own', () => {
  const { outcomes } = playWithLeader([crash('S3'), write(1), 30, restart('S3'), 200]);
  const since = [...outcomesSince(outcomes, outcomes.list.at(1).event)];
  expect(since.map(({ kind }) => kind)).toEqual(['log-repair', 'committed-write']);
  expect(repairsSince(outcomes, 0)).toEqual([since[0]]);
});

describe('A write', () => {
  it('is not lost when the write before it is committed', () => {
    expect(kindsOf(playWithLeader([write(1), 5, write(2), 60]))).toEqual([
      'committed-write',
      'committed-write',
    ]);
  });

  it.each([
    ['no-majority', mute('S1')],
    ['no-replies', deaf('S1')],
  ])('is stuck with the reason %s', (reason, cuts) => {
    expect(outcomesOf(playWithLeader([write(1), write(2), ...cuts]))).toMatchObject([
      { kind: 'stuck-write', leader: 'S1', reason, writes: [{ index: 1 }, { index: 2 }] },
    ]);
  });

  it('is no longer stuck after a repair, and is stuck again at the next cut', () => {
    const moves = [isolate('S1'), write(1), heal];
    expect(playWithLeader(moves).outcomes.writes).toMatchObject([{ stuckBy: null }]);
    expect(kindsOf(playWithLeader([...moves, isolate('S1')]))).toEqual([
      'stuck-write',
      'stuck-write',
    ]);
  });

  it('is no longer stuck once its leader has stepped down', () => {
    const moment = playWithLeader([...mute('S1'), write(1), timeOut('S2'), 10]);
    expect(moment.outcomes.writes).toMatchObject([{ stuckBy: null }]);
  });

  it('is not stuck at a leader that has crashed', () => {
    expect(kindsOf(playWithLeader([write(1), crash('S1')]))).toEqual([]);
  });

  it('is committed', () => {
    expect(outcomesOf(playWithLeader([write(1), 30]))).toMatchObject([
      { kind: 'committed-write', leader: 'S1', writes: [{ command: 'SET x = 1', index: 1 }] },
    ]);
  });

  it('is stuck once, and can then still be committed', () => {
    const moves = [write(1), crash('S2'), crash('S3'), isolate('S2'), heal, restart('S2'), 200];
    expect(kindsOf(playWithLeader(moves))).toEqual([
      'stuck-write',
      'log-repair',
      'committed-write',
    ]);
  });

  it('is lost only when a later leader commits an entry', () => {
    const moves = [isolate('S1'), write(1), write(2), timeOut('S2'), 50];
    expect(kindsOf(playWithLeader(moves))).not.toContain('lost-write');
    expect(outcomesOf(playWithLeader([...moves, write(3, 'S2'), 30])).at(-1)).toMatchObject({
      kind: 'lost-write',
      leader: 'S2',
      writes: [{ index: 1 }, { index: 2 }],
    });
  });

  it('has no outcome if it is an automatic request', () => {
    expect(kindsOf(playWithLeader([{ do: 'stream', to: 'leader', every: 20 }, 200]))).toEqual([]);
  });
});

describe('A log repair', () => {
  it('has one outcome for all followers that delete entries', () => {
    const diverged = [isolate('S1', 'S2'), write(1), 30, timeOut('S3'), 50, write(2, 'S3'), 30];
    const outcomes = outcomesOf(playWithLeader([...diverged, heal, 300], FIVE));
    expect(outcomes.filter(({ kind }) => kind === 'log-repair')).toMatchObject([
      { leader: 'S3', followers: ['S1', 'S2'], deletions: [{ node: 'S1' }, { node: 'S2' }] },
    ]);
  });

  it('has one outcome for followers that return one after the other', () => {
    const behind = [crash('S4'), crash('S5'), write(1), 30];
    const moment = playWithLeader([...behind, restart('S4'), 5, restart('S5'), 300], FIVE);
    expect(outcomesOf(moment).slice(1)).toMatchObject([{ followers: ['S4', 'S5'], deletions: [] }]);
  });

  it('does not include a write that was in flight during a fault', () => {
    expect(kindsOf(playWithLeader([write(1), crash('S3'), 100]))).toEqual(['committed-write']);
  });
});
