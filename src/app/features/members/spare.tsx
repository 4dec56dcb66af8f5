import { useState } from 'react';
import { membersIn } from '../../../teaching/explain/members/change.js';
import { withSpare } from '../../../teaching/explain/members/spare.js';
import { membersOf, newVoters } from '../../../core/raft/configuration.js';
import { isClusterSize } from '../../../core/simulation/world.js';
import { patiently } from '../../store/with-progress.js';
import { useApp, useStill, useWatched } from '../../ui/app-context.js';
import { choose, press, skipUntil, takeWish, type Wish } from './choice.js';
import { useMemberWords } from './hooks.js';

/** A simulated cluster has a fixed number of processes, so adding a server repeats the run with one more. */
export function Spare({ wish }: { readonly wish: Wish }) {
  const words = useMemberWords().plan;
  const { raftarium } = useApp();
  const world = useStill();
  const [mustRestart, setMustRestart] = useState(false);
  const { preset, capabilities, servers } = world;
  const nodes = servers.length + 1;
  const members = membersIn(world);
  const taken = [...membersOf(members), ...wish.wanted.voters, ...wish.wanted.learners];
  const hasSpare = servers.some(
    ({ id, status, node }) => !taken.includes(id) && status === 'up' && node.log.length === 0,
  );
  if (useWatched() || hasSpare || !isClusterSize(nodes)) return null;

  async function add(): Promise<void> {
    const { moment, time } = raftarium.playhead();
    const work = withSpare(raftarium.run(), raftarium.branch(), moment);
    const grown = await patiently(raftarium, work);
    if (grown === null) return;
    if (grown === 'differs') return setMustRestart(true);
    raftarium.open(grown.run, 0, { moment: grown.moment, time }, null);
    takeWish(raftarium);
    choose(raftarium, wish);
    press(raftarium, `S${nodes}`);
  }

  function restart(): void {
    setMustRestart(false);
    raftarium.dispatch({ do: 'cluster', nodes, preset, capabilities, members: newVoters(members) });
    // A leader must commit its no-op before it can change the members.
    skipUntil(raftarium, (now) =>
      now.servers.some(({ node }) => node.leadership && node.commitIndex === node.log.length),
    );
    takeWish(raftarium);
    press(raftarium, `S${nodes}`);
  }

  return (
    <>
      <button type="button" onClick={mustRestart ? restart : () => void add()}>
        {mustRestart ? words.restart : words.spare}
      </button>
      <p className="note" role="status">
        {mustRestart && words.restarts}
      </p>
    </>
  );
}
