import { describe, expect, it } from 'vitest';
import { createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { findLeader, type Origin } from '../../../src/core/simulation/world.js';
import { explainClickedEntry } from '../../../src/teaching/explain/clicked-entry.js';
import { findEntryRisk } from '../../../src/teaching/explain/entry-risk.js';
import {
  areCommitsSafe,
  followsCorrectRules,
  isCorrectFixedMemberCluster,
  lastCommittedEntry,
} from '../../../src/teaching/explain/entry-status.js';
import { applyUserCommand, playFor, playUntil } from '../../support/moments.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const after = (moment: Moment, ...commands: readonly SimulationCommand[]) =>
  commands.reduce(applyUserCommand, moment);

const countCopies = ({ world }: Moment) =>
  world.servers.filter(({ node }) => node.log.length > 0).length;

/** S1 leads, and this many servers have its first write. No reply has reached it. */
function withCopies(copies: number, origin: Partial<Origin> = {}): Moment {
  const first = createFirstMoment({ seed: 1, settings: { latency: [20, 25] }, ...origin });
  const led = playFor(after(first, { do: 'time-out', node: 'S1' }), 120);
  const sent = after(led, { do: 'request', to: 'S1', command: 'SET x = 1' });
  return playUntil(sent, (moment) => countCopies(moment) === copies);
}

const clicked = (moment: Moment) => explainClickedEntry(moment, 'S1', 1);

describe('A clicked entry', () => {
  it('can be lost while a server without it can win', () => {
    expect(clicked(withCopies(2, { nodes: 5 }))).toMatchObject({
      isCommitted: false,
      risk: { kind: 'at-risk' },
    });
  });

  it('is committed once a majority has it, before the leader knows', () => {
    expect(clicked(withCopies(3, { nodes: 5 }))).toMatchObject({
      kind: 'few-copies',
      isCommitted: true,
      risk: { kind: 'safe' },
    });
  });

  it('is safe before it is committed if half of the servers have it', () => {
    expect(clicked(withCopies(2, { nodes: 4 }))).toMatchObject({
      isCommitted: false,
      risk: { kind: 'safe' },
    });
  });

  it('is not committed by copies that a later leader makes', () => {
    const crashed = after(withCopies(2, { nodes: 5 }), { do: 'partition', groups: [['S1']] });
    const holder = crashed.world.servers.findLast(({ node }) => node.log.length > 0)?.id ?? '';
    const copied = playFor(after(crashed, { do: 'time-out', node: holder }), 400);
    expect([findLeader(copied.world)?.id, countCopies(copied)]).toEqual([holder, 5]);
    expect(clicked(copied)).toMatchObject({ isCommitted: false, risk: { kind: 'safe' } });
  });

  it('will be lost once a conflicting entry is committed', () => {
    const cut = playFor(after(withCopies(1), { do: 'partition', groups: [['S1']] }), 800);
    const written = after(cut, { do: 'request', to: 'leader', command: 'SET x = 2' });
    expect(clicked(cut)?.risk?.kind).toBe('at-risk');
    expect(clicked(playFor(written, 100))?.risk).toEqual({ kind: 'lost' });
  });

  it('has an unknown commit status if a majority had it before the run', () => {
    const disk = { currentTerm: 2, votedFor: null, log: [{ term: 1, command: 'SET x = 1' }] };
    const moment = createFirstMoment({ seed: 1, disks: [disk, disk, disk] });
    expect(clicked(moment)).toMatchObject({ isCommitted: null, risk: { kind: 'safe' } });
  });

  it.each([
    ['memory-only servers', () => withCopies(2, { preset: 'memory-only' })],
    [
      'a bug',
      () => after(withCopies(2), { do: 'mistake', mistake: 'no-up-to-date-check', node: null }),
    ],
    [
      'a wiped majority',
      () => after(withCopies(3), { do: 'wipe', node: 'S2' }, { do: 'wipe', node: 'S3' }),
    ],
    [
      'members that can change',
      () =>
        withCopies(3, { nodes: 4, members: ['S1', 'S2', 'S3'], capabilities: ['joint-consensus'] }),
    ],
  ])('gets no safety guarantee with %s', (_, play) => {
    expect(clicked(play())?.risk).toBeNull();
  });
});

describe('The last committed entry', () => {
  it.each([
    ['does not exist while only the leader has the write', 9, 0],
    ['is the write once a majority has it, before any server knows', 10, 1],
    ['is still the write once the leader knows', 20, 1],
  ])('%s', (_, ms, index) => {
    expect(lastCommittedEntry(playWithLeader([write(1), ms])).index).toBe(index);
  });
});

const wipe = (node: string): Move => ({ do: 'wipe', node });

describe('Committed entries', () => {
  it.each<[string, Move[], boolean]>([
    ['a crash', [crash('S2')], true],
    ['the loss of one of three copies', [wipe('S2')], true],
    ['the loss of two of three copies', [wipe('S2'), wipe('S3')], false],
  ])('are safe or not after %s', (_, moves, areSafe) => {
    expect(areCommitsSafe(playWithLeader([write(1), 30, ...moves]))).toBe(areSafe);
  });

  it('are not safe if the only follower with a copy loses its disk', () => {
    expect(areCommitsSafe(playWithLeader([isolate('S3'), write(1), 30, wipe('S2')]))).toBe(false);
  });
});

it.each<[string, Partial<Origin>, boolean, boolean]>([
  ['Figure 2', {}, true, true],
  ['an edited line', { edits: { 'next-index': '1' } }, false, false],
  ['servers without disks', { preset: 'memory-only' }, false, false],
  [
    'a spare server',
    { nodes: 4, members: ['S1', 'S2', 'S3'], capabilities: ['joint-consensus'] },
    true,
    false,
  ],
])(
  'The page knows whether a cluster with %s is correct, and has fixed members',
  (_, origin, isCorrect, isFixed) => {
    const moment = playWithLeader([], origin);
    expect([followsCorrectRules(moment), isCorrectFixedMemberCluster(moment)]).toEqual([
      isCorrect,
      isFixed,
    ]);
  },
);

describe('A write that only a cut-off leader has', () => {
  const entry = { term: 1, command: 'SET x = 1' };
  const riskAfter = (...moves: Move[]) => findEntryRisk(playWithLeader(moves), 2, entry);
  const twoWrites = [isolate('S1'), write(0), write(1), timeOut('S2'), 50];

  it('is at risk while the new leader has committed nothing', () => {
    expect(riskAfter(...twoWrites)).toEqual({ kind: 'at-risk', rival: 'S2' });
  });

  it('is lost once an entry of a later term is committed, even at a lower index', () => {
    expect(riskAfter(...twoWrites, write(2, 'S2'), 10)).toEqual({ kind: 'lost' });
  });
});
