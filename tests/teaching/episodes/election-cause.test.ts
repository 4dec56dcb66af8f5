import { describe, expect, it } from 'vitest';
import { createFirstMoment } from '../../../src/core/history/moment.js';
import type { SimulationSettings } from '../../../src/core/simulation/settings.js';
import {
  findSettingCausingElections,
  findTieBreak,
} from '../../../src/teaching/episodes/election-cause.js';
import { playFor, playUntil } from '../../support/moments.js';
import { crash, playMoves, playWithLeader, timeOut, type Move } from '../../support/short-runs.js';

describe('Elections that fail because all servers time out together', () => {
  const together = playFor(
    createFirstMoment({ seed: 1, settings: { electionTimeout: [150, 150], latency: [10, 10] } }),
    320,
  );

  it.each<[Partial<SimulationSettings>, string | undefined]>([
    [{}, 'equal-timeouts'],
    [{ latency: [75, 75] }, 'equal-timeouts'],
    [{ latency: [76, 76] }, 'slow-votes'],
    [{ electionTimeout: [150, 160] }, 'close-timeouts'],
    [{ electionTimeout: [150, 161] }, undefined],
    [{ electionTimeout: [150, 161], loss: 0.5 }, 'lossy-network'],
  ])('are, with %j, put down to %s', (changes, kind) => {
    const world = { ...together.world, settings: { ...together.world.settings, ...changes } };
    expect(findSettingCausingElections({ ...together, world })?.kind).toBe(kind);
  });
});

const clock = (node: string, rate: number): Move => ({ do: 'clock', node, rate });
const slowLink = (to: string, ms: number): Move => ({
  do: 'link',
  from: 'S1',
  to,
  latency: [ms, ms],
  loss: null,
});

describe('Elections whose votes come too late', () => {
  const origin = { settings: { latency: [40, 40], electionTimeout: [150, 300] } } as const;

  it.each<[string, readonly Move[], object | null]>([
    ['a fast clock', [clock('S1', 4)], { kind: 'fast-clock', node: 'S1', roundTrip: 80, wait: 38 }],
    ['no clock that leaves enough time', [clock('S1', 150 / 80)], null],
    ['no clock of another server', [clock('S2', 4)], null],
    [
      'the slow link that a majority needs',
      [slowLink('S2', 400), slowLink('S3', 111)],
      { kind: 'slow-link', voter: 'S3', roundTrip: 151 },
    ],
    ['no link that leaves enough time', [slowLink('S2', 110), slowLink('S3', 110)], null],
    [
      'the clock if the slow link is not needed',
      [clock('S1', 4), slowLink('S2', 400)],
      { kind: 'fast-clock' },
    ],
  ])('are put down to %s', (_, moves, cause) => {
    const retried = playMoves([clock('S1', 4), timeOut('S1'), 160], origin);
    const world = { ...retried.world, oddities: playMoves(moves, origin).world.oddities };
    expect({ cause: findSettingCausingElections({ ...retried, world }) }).toMatchObject({ cause });
  });
});

const inTerm3 = (moves: readonly Move[]) =>
  playUntil(playWithLeader(moves), ({ world }) =>
    world.servers.some(({ node }) => node.currentTerm === 3),
  );

describe('The election after a split vote', () => {
  const SPLIT_VOTE = [crash('S1'), timeOut('S2'), timeOut('S3'), 30];

  it('is put down to the random timeouts', () => {
    expect(findTieBreak(inTerm3(SPLIT_VOTE))).toMatchObject({ term: 2 });
  });

  it('is not put down to them if the user forced it', () => {
    expect(findTieBreak(inTerm3([...SPLIT_VOTE, timeOut('S2')]))).toBeNull();
  });

  it.each([
    [5010, false],
    [5011, true],
  ])(
    'is put down to timeouts of up to %i ms only if they differ by more than the latency',
    (max, isTold) => {
      const moment = inTerm3(SPLIT_VOTE);
      const settings = { ...moment.world.settings, electionTimeout: [5000, max] as const };
      expect(findTieBreak({ ...moment, world: { ...moment.world, settings } }) !== null).toBe(
        isTold,
      );
    },
  );
});
