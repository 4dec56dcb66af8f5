import type { Branch } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import { Replay } from '../../../core/history/replay.js';
import { Run } from '../../../core/history/run.js';
import type { Command, Timed } from '../../../core/simulation/command.js';
import { firstMembersOf } from '../../../core/simulation/first-members.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';

/** A run whose only branch ends at a moment. */
export interface Grown {
  readonly run: Run;
  readonly moment: Moment;
}

/**
 * Repeats a branch up to a moment with one more server, which has waited outside the cluster from its start. Random
 * values are drawn for each server and link, so the others do the same as before. Returns `differs` if they don't, as with random
 * faults, which choose among all servers. Yields the progress from 0 to 1.
 */
export function* withSpare(
  { origin, isSeen }: Run,
  { actions }: Branch,
  { world, feed }: Moment,
): Generator<number, Grown | 'differs'> {
  if (isSeen) return 'differs';
  const ids = world.servers.map(({ id }) => id);
  const larger = { nodes: ids.length + 1, members: firstMembersOf(world).members ?? ids };
  const begun = [...feed].findLast(({ fact }) => fact.kind === 'cluster-begun');
  const leader = leaderOf(world)?.id ?? '';
  const changed = (command: Command): Command => {
    if (command.do === 'cluster') return { ...command, ...larger };
    if (command.do !== 'partition') return command;
    // The new server must be on the leader's side. Unnamed nodes form a group.
    const groups = command.groups.map((group) =>
      group.includes(leader) ? [...group, `S${larger.nodes}`] : group,
    );
    return { ...command, groups };
  };
  const since = (timed: Timed, isOurs: boolean): Timed =>
    isOurs ? { ...timed, command: changed(timed.command) } : timed;

  const agenda = origin.agenda?.map((timed) => since(timed, timed.at >= (begun?.at ?? 0)));
  const run = new Run({ ...origin, ...(begun === undefined && larger), ...(agenda && { agenda }) });
  const done = actions
    .filter(({ after }) => after < world.events)
    .map(({ after, timed }) => ({ after, timed: since(timed, after + 1 >= (begun?.event ?? 0)) }));
  yield* new Replay(run, Infinity).play([
    { name: null, parent: null, fork: 0, actions: done, events: world.events },
  ]);
  const moment = run.branch(0).tip;
  const isSame =
    moment.world.servers.length === larger.nodes &&
    stateOf(moment.world, ids.length) === stateOf(world, ids.length);
  return isSame ? { run, moment } : 'differs';
}

const stateOf = ({ time, servers }: World, count: number) =>
  JSON.stringify([
    time,
    servers
      .slice(0, count)
      .map(({ status, node: { currentTerm, votedFor, commitIndex, log, electionTimer } }) => [
        [status, currentTerm, votedFor, commitIndex, electionTimer],
        [log.start, ...log],
      ]),
  ]);
