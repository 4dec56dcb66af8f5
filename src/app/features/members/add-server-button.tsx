import { useState } from 'react';
import { displayedConfiguration } from '../../../teaching/explain/members/voter-change.js';
import { replayWithSpareServer } from '../../../teaching/explain/members/spare-server.js';
import { membersOf, newestVoterSet } from '../../../core/raft/configuration.js';
import { isValidClusterSize } from '../../../core/simulation/world.js';
import { loadWithProgress } from '../../store/load-with-progress.js';
import { useApp, useWorldIgnoringTimers, useIsLive } from '../../ui/app-context.js';
import {
  setMemberSelection,
  toggleSelectedMember,
  stepRunUntil,
  openMembershipChangeForm,
  type DesiredMembers,
} from './member-selection.js';
import { useMemberWords } from './hooks.js';

/** A simulated cluster has a fixed number of processes, so adding a server repeats the run with one more. */
export function AddSpareServerButton({ desired }: { readonly desired: DesiredMembers }) {
  const words = useMemberWords().plan;
  const { raftarium } = useApp();
  const world = useWorldIgnoringTimers();
  const [mustRestart, setMustRestart] = useState(false);
  const { preset, capabilities, servers } = world;
  const newSize = servers.length + 1;
  const members = displayedConfiguration(world);
  const usedIds = [...membersOf(members), ...desired.wanted.voters, ...desired.wanted.learners];
  const hasSpare = servers.some(
    ({ id, status, node }) => !usedIds.includes(id) && status === 'up' && node.log.length === 0,
  );
  if (useIsLive() || hasSpare || !isValidClusterSize(newSize)) return null;

  async function addServer(): Promise<void> {
    const { moment, time } = raftarium.playhead();
    const work = replayWithSpareServer(raftarium.run(), raftarium.branch(), moment);
    const grown = await loadWithProgress(raftarium, work);
    if (grown === null) return;
    if (grown === 'differs') return setMustRestart(true);
    raftarium.openRun(grown.run, 0, { moment: grown.moment, time }, null);
    openMembershipChangeForm(raftarium);
    setMemberSelection(raftarium, desired);
    toggleSelectedMember(raftarium, `S${newSize}`);
  }

  function restart(): void {
    setMustRestart(false);
    raftarium.dispatch({
      do: 'cluster',
      nodes: newSize,
      preset,
      capabilities,
      members: newestVoterSet(members),
    });
    // A leader must commit its no-op before it can change the members.
    stepRunUntil(raftarium, (laterWorld) =>
      laterWorld.servers.some(
        ({ node }) => node.leadership && node.commitIndex === node.log.length,
      ),
    );
    openMembershipChangeForm(raftarium);
    toggleSelectedMember(raftarium, `S${newSize}`);
  }

  return (
    <>
      <button type="button" onClick={mustRestart ? restart : () => void addServer()}>
        {mustRestart ? words.restart : words.spare}
      </button>
      <p className="note" role="status">
        {mustRestart && words.restarts}
      </p>
    </>
  );
}
