/*
 * Starts membership changes from the page. The user first edits a draft, which does not affect the run.
 *
 * Confirming the draft sends a `reconfigure` command. If the change needs more servers, the run is first replayed with
 * spare servers. If that would alter the run's past, or if a capability is missing, a new cluster is started instead,
 * and the committed writes are repeated in it where possible.
 */
import { displayedConfiguration } from '../../../../teaching/explain/members/displayed-configuration.js';
import { isSameNodeSet } from '../../../../teaching/explain/members/node-sets.js';
import {
  replayWithSpareServer,
  type RunWithSpareServer,
} from '../../../../teaching/explain/members/replay-with-spare-server.js';
import { membersOf, newestVoterSet } from '../../../../core/raft/configuration.js';
import { isValidClusterSize, rulesOf, type World } from '../../../../core/simulation/world.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import type { Raftarium } from '../../../store/store.js';
import {
  capabilitiesForDraft,
  createMembershipDraft,
  needsNewCluster,
  planMembershipDraft,
  requiredServerCount,
  runningLeader,
  commandsToCopyClusterData,
  type MembershipDraft,
} from './draft-plan.js';
import {
  memberSelectionOf,
  setMemberSelection,
  startMembersTool,
  stepRunUntil,
  toggleSelectedMember,
} from './member-selection.js';

const worldOf = (raftarium: Raftarium) => raftarium.playhead().moment.world;

/** Returns the membership draft that the user is editing, and starts a new draft if there is none. */
export function openMembershipDraft(raftarium: Raftarium): MembershipDraft {
  const selection = memberSelectionOf(raftarium);
  if (selection?.kind === 'draft' && !selection.isRunning) return selection;
  const draft = createMembershipDraft(worldOf(raftarium));
  startMembersTool(raftarium, draft);
  return draft;
}

/**
 * Returns the id of the next server to add. It prefers an unused spare server, then a new server, and then any other
 * running non-member. Returns null if no server is available.
 */
export function nextServerToAdd(
  world: World,
  { wanted, size }: MembershipDraft,
  isLive: boolean,
): string | null {
  const used = [...membersOf(displayedConfiguration(world)), ...wanted.voters, ...wanted.learners];
  const outsiders = world.servers.filter(({ id, status }) => !used.includes(id) && status === 'up');
  const spare = outsiders.find(({ node }) => node.log.length === 0);
  if (spare !== undefined) return spare.id;
  for (let number = world.servers.length + 1; number <= size + 1; number++) {
    if (!isLive && isValidClusterSize(number) && !used.includes(`S${number}`)) return `S${number}`;
  }
  return outsiders[0]?.id ?? null;
}

/** Begins a draft in which a server joins, or adds one more to the open draft. */
export function startAddServerDraft(raftarium: Raftarium): void {
  const draft = openMembershipDraft(raftarium);
  const isLive = raftarium.store.getState().liveSource !== null;
  const id = nextServerToAdd(worldOf(raftarium), draft, isLive);
  if (id === null) return;
  if (id === `S${draft.size + 1}`)
    setMemberSelection(raftarium, { ...draft, size: draft.size + 1 });
  // A cluster that cannot change its voters can still take the server as a learner.
  const rules = rulesOf(worldOf(raftarium));
  toggleSelectedMember(raftarium, id, rules.hasLearners() && rules.changesVoters() === null);
}

/** Begins a draft in which a voter or a learner leaves. */
export function startRemoveServerDraft(raftarium: Raftarium, id: string): void {
  const { voters, learners } = openMembershipDraft(raftarium).wanted;
  if (voters.includes(id) || learners.includes(id))
    toggleSelectedMember(raftarium, id, learners.includes(id));
}

/** Gives the run the servers and capabilities that a draft needs, and asks the leader for the change. */
export async function startDraftedMembershipChange(
  raftarium: Raftarium,
  draft: MembershipDraft,
): Promise<void> {
  const before = worldOf(raftarium);
  const size = requiredServerCount(before, draft);
  const isNewCluster = needsNewCluster(before, draft);
  const needsServers = !isNewCluster && size > before.servers.length;
  const { time } = raftarium.playhead();
  const { undoHistory } = raftarium.store.getState();
  const grown = needsServers ? await replayWithMoreServers(raftarium, draft, size) : null;
  if (needsServers && grown === null) return;
  // Start over if the user acted during the replay, because the replayed run lacks that action.
  if (raftarium.store.getState().undoHistory !== undoHistory)
    return startDraftedMembershipChange(raftarium, draft);
  raftarium.asOneAction('change-members', () => {
    if (isNewCluster) startNewCluster(raftarium, draft);
    if (grown !== null)
      raftarium.replaceRun({
        run: grown.run,
        branch: grown.branch.id,
        playhead: { moment: grown.moment, time },
      });
    requestChange(raftarium, { ...draft, size, changesHistory: false });
  });
}

function requestChange(raftarium: Raftarium, draft: MembershipDraft): void {
  const plan = planMembershipDraft(worldOf(raftarium), draft);
  // Return to the draft if there is no leader. A new cluster may fail to elect one, for example if most messages are
  // lost.
  if (plan === null) return startMembersTool(raftarium, draft);
  raftarium.setTool(null);
  raftarium.dispatch({
    do: 'reconfigure',
    ...plan.next,
    ...(!draft.catchUp && { catchUp: false }),
  });
  if (!isSameNodeSet(plan.next.voters, draft.wanted.voters))
    startMembersTool(raftarium, { ...draft, isRunning: true });
  raftarium.play();
}

function startNewCluster(raftarium: Raftarium, draft: MembershipDraft): void {
  const { moment } = raftarium.playhead();
  const { world } = moment;
  raftarium.setTool(null);
  raftarium.dispatch({
    do: 'cluster',
    nodes: requiredServerCount(world, draft),
    preset: world.preset,
    capabilities: capabilitiesForDraft(world, draft),
    members: newestVoterSet(displayedConfiguration(world)),
  });
  // A leader must commit its no-op before it can change the members.
  stepRunUntil(raftarium, hasCommittedAll);
  for (const command of commandsToCopyClusterData(moment) ?? [])
    raftarium.sendClientRequest(command);
  stepRunUntil(raftarium, hasCommittedAll);
}

function hasCommittedAll(world: World): boolean {
  const leader = runningLeader(world);
  return leader !== null && leader.commitIndex === leader.log.length;
}

/**
 * Replays the run with `size` servers, because a simulated cluster cannot grow. Returns null if the user cancels. If
 * the extra servers would change past events, it sets the draft's `changesHistory` and also returns null.
 */
async function replayWithMoreServers(
  raftarium: Raftarium,
  draft: MembershipDraft,
  size: number,
): Promise<RunWithSpareServer | null> {
  let { moment } = raftarium.playhead();
  let [run, branch] = [raftarium.run().copy(), raftarium.branch()];
  while (moment.world.servers.length < size) {
    const grown = await loadWithProgress(raftarium, replayWithSpareServer(run, branch, moment));
    if (grown === null || memberSelectionOf(raftarium) !== draft) return null;
    if (grown === 'differs') {
      setMemberSelection(raftarium, { ...draft, changesHistory: true });
      return null;
    }
    ({ run, branch, moment } = grown);
  }
  return { run, branch, moment };
}
