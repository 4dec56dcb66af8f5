import type { Branch } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import { SavedRunReplayer } from '../../../core/history/saved-run-replayer.js';
import { Run } from '../../../core/history/run.js';
import type { SimulationCommand, TimedCommand } from '../../../core/simulation/command.js';
import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import { findLeader, type World } from '../../../core/simulation/world.js';

/** A run whose only branch ends at a moment. */
export interface RunWithSpareServer {
  readonly run: Run;
  readonly moment: Moment;
}

/**
 * Repeats a branch up to a moment with one more server, which has waited outside the cluster from its start. Random
 * values are drawn for each server and link, so the others do the same as before. Returns `differs` if they don't, as with random
 * faults, which choose among all servers. Yields the progress from 0 to 1.
 */
export function* replayWithSpareServer(
  { origin, isRecorded }: Run,
  { actions }: Branch,
  { world, feed }: Moment,
): Generator<number, RunWithSpareServer | 'differs'> {
  if (isRecorded) return 'differs';
  const ids = world.servers.map(({ id }) => id);
  const larger = { nodes: ids.length + 1, members: initialMembersOf(world).members ?? ids };
  const clusterStart = [...feed].findLast(({ fact }) => fact.kind === 'cluster-begun');
  const leader = findLeader(world)?.id ?? '';
  const withSpare = (command: SimulationCommand): SimulationCommand => {
    if (command.do === 'cluster') return { ...command, ...larger };
    if (command.do !== 'partition') return command;
    // The new server must be on the leader's side. Unnamed nodes form a group.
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
  const pastActions = actions
    .filter(({ after }) => after < world.events)
    .map(({ after, timed }) => ({
      after,
      timed: adjust(timed, after + 1 >= (clusterStart?.event ?? 0)),
    }));
  yield* new SavedRunReplayer(run, Infinity).play([
    { name: null, parent: null, fork: 0, actions: pastActions, events: world.events },
  ]);
  const moment = run.branch(0).tip;
  const isSame =
    moment.world.servers.length === larger.nodes &&
    fingerprintOf(moment.world, ids.length) === fingerprintOf(world, ids.length);
  return isSame ? { run, moment } : 'differs';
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
