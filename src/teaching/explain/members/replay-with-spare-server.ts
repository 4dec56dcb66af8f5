import { lastClusterAction } from '../../../core/history/last-cluster-action.js';
import type { Branch } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import { SavedRunReplayer } from '../../../core/history/saved-run-replayer.js';
import { Run } from '../../../core/history/run.js';
import type { SimulationCommand, TimedCommand } from '../../../core/simulation/command.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import { findLeader, type World } from '../../../core/simulation/world.js';

/** The replayed run, with the branch and moment that correspond to the user's position in the original run. */
export interface RunWithSpareServer {
  readonly run: Run;
  readonly branch: Branch;
  readonly moment: Moment;
}

/**
 * Replays all branches of a run with one extra server that is not a member of the cluster. Yields the progress from 0
 * to 1.
 *
 * Each server and link has its own random values, so the original servers normally behave as before. Returns `differs`
 * if their state at the given moment has changed. Random faults can cause this, because they choose among all servers.
 */
export function* replayWithSpareServer(
  original: Run,
  current: Branch,
  { world, feed }: Moment,
): Generator<number, RunWithSpareServer | 'differs'> {
  const { origin, isRecorded, branches } = original;
  if (isRecorded) return 'differs';
  const ids = world.servers.map(({ id }) => id);
  const larger = { nodes: ids.length + 1, members: initialMembersOf(world).members ?? ids };
  const clusterStart = [...feed].findLast(({ fact }) => fact.kind === 'cluster-begun');
  const leader = findLeader(world)?.id ?? '';
  const withSpare = (command: SimulationCommand): SimulationCommand => {
    if (command.do === 'cluster') return { ...command, ...larger };
    if (command.do === 'reconnect' && [command.node, ...command.peers].includes(leader))
      return { ...command, peers: [...command.peers, `S${larger.nodes}`] };
    if (command.do !== 'partition') return command;
    // Add the spare server to the leader's group. Otherwise it would be grouped with the servers that the command does
    // not list.
    const groups = command.groups.map((group) =>
      group.includes(leader) ? [...group, `S${larger.nodes}`] : group,
    );
    return { ...command, groups };
  };
  const adjust = (timed: TimedCommand, isInCurrentCluster: boolean): TimedCommand =>
    isInCurrentCluster ? { ...timed, command: withSpare(timed.command) } : timed;

  const agenda = origin.agenda?.map((timed) => adjust(timed, timed.at >= (clusterStart?.at ?? 0)));
  const run = new Run({
    ...origin,
    ...(clusterStart === undefined && larger),
    ...(agenda && { agenda }),
  });
  const clusterAction = lastClusterAction(current, world.events);
  const adjusted = original.toData().branches.map((data, i) => ({
    ...data,
    actions: data.actions.map(({ after, timed }) => {
      const isInCurrentCluster =
        after + 1 >= (clusterStart?.event ?? 0) &&
        lastClusterAction(branches[i]!, after + 1) === clusterAction;
      return { after, timed: adjust(timed, isInCurrentCluster) };
    }),
  }));
  yield* new SavedRunReplayer(run, Infinity).play(adjusted);
  const branch = run.branch(branches.findIndex(({ id }) => id === current.id));
  const moment = run.at(branch.id, Math.min(world.events, branch.tip.world.events));
  const isSame =
    moment.world.servers.length === larger.nodes &&
    fingerprintOf(moment.world, ids.length) === fingerprintOf(world, ids.length);
  return isSame ? { run, branch, moment } : 'differs';
}

const fingerprintOf = ({ time, servers }: World, count: number) =>
  JSON.stringify([
    time,
    servers
      .slice(0, count)
      .map(({ status, node: { currentTerm, votedFor, commitIndex, log, electionTimer } }) => [
        [status, currentTerm, votedFor, commitIndex, electionTimer],
        [log.start, ...log],
      ]),
  ]);
