import { expect, it } from 'vitest';
import { findMajorityOverlap } from '../../../src/teaching/annotations/majority-overlap.js';
import {
  heal,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
} from '../../support/short-runs.js';

it('There are no majorities to compare without a leader, or before its first commit', () => {
  expect(findMajorityOverlap(playMoves([]).world)).toBeNull();
  expect(findMajorityOverlap(playWithLeader([write(1), 15]).world)).toBeNull();
});

it('The majorities are about the last committed entry, and the votes in the leader’s own term', () => {
  const reelection = [isolate('S3'), timeOut('S2'), 30, timeOut('S1'), 30];
  const { world } = playWithLeader([...reelection, write(1), 25, heal, write(2)]);
  expect(world.servers[2]?.node.votedFor).toBe('S1');
  expect(findMajorityOverlap(world)).toEqual({
    leader: 'S1',
    command: 'SET x = 1',
    stored: ['S1', 'S2'],
    voted: ['S1', 'S2'],
  });
});

it('A server that has voted for a rival is not among the leader’s voters', () => {
  const { world } = playMoves([timeOut('S1'), timeOut('S3'), 50, write(1), 25]);
  expect(findMajorityOverlap(world)).toMatchObject({
    stored: ['S1', 'S2', 'S3'],
    voted: ['S1', 'S2'],
  });
});
