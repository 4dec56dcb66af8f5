// @module-tag slow
import { describe, expect, it } from 'vitest';
import {
  commandsToTimeOutAll,
  leaderVoteGivesMajority,
} from '../../../../../src/app/features/controls/actions/time-out-all.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { findCurrentSplit } from '../../../../../src/teaching/explain/current-split.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

/** Presses the button at a time in ms, and says whether the vote then splits, and whether the menu had warned that it would not. */
function press(seed: number, nodes: number, time: number, crashesLeader: boolean) {
  const raftarium = createRaftarium({ seed, nodes }, returningVisitorPreferences);
  const world = () => raftarium.playhead().moment.world;
  raftarium.seekBy(time);
  const leader = world().servers.find(({ node }) => node.leadership !== null)?.id;
  if (crashesLeader && leader !== undefined) raftarium.dispatch({ do: 'kill', node: leader });
  const wasWarned = leaderVoteGivesMajority(world());
  for (const command of commandsToTimeOutAll(world())) raftarium.dispatch(command);
  let splits = false;
  for (const end = time + 300; world().time < end && !splits; raftarium.stepEvent())
    splits = findCurrentSplit(raftarium.playhead().moment) !== null;
  return { splits, wasWarned };
}

/** Times all over a heartbeat interval, so that some have messages in flight. */
const CASES = [1, 2, 3].flatMap((seed) =>
  [2000, 2020, 2040, 2060, 2080].map((time) => [seed, time] as const),
);

describe('Time out all at once', () => {
  it.each([
    [3, true],
    [5, true],
    [4, false],
    [5, false],
  ])('splits the vote of %i servers (leader crashed: %s)', (nodes, crashesLeader) => {
    for (const [seed, time] of CASES)
      expect(press(seed, nodes, time, crashesLeader)).toEqual({ splits: true, wasWarned: false });
  });

  it('says beforehand that the leader of three servers decides the vote', () => {
    for (const [seed, time] of CASES)
      expect(press(seed, 3, time, false)).toEqual({ splits: false, wasWarned: true });
  });
});
