/* Checks from the replayed worlds that a trial repeats what the user did. It never reads the trials' plan. */
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { World } from '../../src/core/simulation/world.js';
import { COMPARISON_SIDES } from '../../src/teaching/comparison/run-pair.js';
import {
  commandsIn,
  isByUser,
  nameOf,
  refusalIn,
  serversOf,
  type GivenCommand,
  type ReplayedPair,
  type ReplayedRow,
} from './compared-runs-actions.js';
import { newestLeaderIn, workingLeadersIn } from './compared-runs-replay.js';

/** A quiet period before the user's first action may be shortened, but not below this time, in ms. */
const MIN_QUIET_MS = 1100;

const OUTAGES: ReadonlySet<string> = new Set(['kill', 'wipe', 'freeze', 'isolate']);

/** The faults that each repair undoes. */
const UNDONE: Readonly<Record<string, readonly string[]>> = {
  restart: ['kill', 'wipe'],
  thaw: ['freeze'],
  heal: ['cut'],
  reconnect: ['isolate'],
};

/** A command of the user's run, and the same command in a trial. */
interface RepeatedAction {
  readonly own: GivenCommand;
  readonly trial: GivenCommand;
}

const withoutServers = (command: SimulationCommand): string =>
  JSON.stringify(command.do === 'configure' ? command.do : command).replaceAll(/S\d/g, 'S');

const kindsOf = (list: readonly GivenCommand[]): string =>
  list.map(({ command }) => withoutServers(command)).join();

const placeOf = ({ command }: GivenCommand): string => serversOf(command).toSorted().join();

const firstLedWorld = ({ worlds }: ReplayedRow): World | undefined =>
  worlds.find((world) => newestLeaderIn(world) !== undefined);

/**
 * Pairs the user's commands with a trial's, or returns null if they differ. It skips changes of the settings that the
 * trial's setup leaves out, and a timeout that decides the trial's first election.
 */
function pairActions(own: ReplayedRow, trial: ReplayedRow): readonly RepeatedAction[] | null {
  const changedSettings = trial.actions[0]?.changedSettings ?? [];
  const hasLeftOut = trial.actions.some(({ after }) => after === undefined);
  const expected = commandsIn(own).filter(
    ({ command }) =>
      !hasLeftOut ||
      command.do !== 'configure' ||
      Object.keys(command.settings).some((name) => !changedSettings.includes(name)),
  );
  const given = [...commandsIn(trial)];
  const added = given.findLastIndex(
    ({ command, before, after }) =>
      command.do === 'time-out' &&
      !isByUser(after) &&
      before.events < (firstLedWorld(trial)?.events ?? 0),
  );
  if (given.length > expected.length && added >= 0) given.splice(added, 1);
  if (kindsOf(given) !== kindsOf(expected)) return null;
  return expected.map((one, n) => ({ own: one, trial: given[n]! }));
}

const hitsLeader = ({ command, before }: GivenCommand): boolean =>
  workingLeadersIn(before).includes(serversOf(command)[0]!);

const hitsOtherRole = ({ own, trial }: RepeatedAction): boolean =>
  OUTAGES.has(own.command.do) && hitsLeader(own) !== hitsLeader(trial);

/** True if only the trial refused an action. A request that finds no leader is a result of the trial instead. */
function isImpossible({ own, trial }: RepeatedAction): boolean {
  const refusal = refusalIn(trial.after);
  if (refusal === undefined || refusalIn(own.after) !== undefined) return false;
  return own.command.do !== 'request' || refusal !== 'no-leader';
}

/** Returns the name of the user's first action that is impossible in a trial, or that hits another role there. */
export function findObstacle(own: ReplayedRow, trial: ReplayedRow): string | undefined {
  const failed = pairActions(own, trial)?.find((one) => isImpossible(one) || hitsOtherRole(one));
  return failed && nameOf(failed.own.command);
}

/** True if a repair goes to another server or link than the fault that it undid in the user's run. */
function missesItsFault(repair: RepeatedAction, earlier: readonly RepeatedAction[]): boolean {
  const kind = repair.own.command.do;
  const latest = earlier.findLast(
    ({ own }) =>
      placeOf(own) === placeOf(repair.own) &&
      refusalIn(own.after) === undefined &&
      [kind, ...(UNDONE[kind] ?? [])].includes(own.command.do),
  );
  if (latest === undefined || latest.own.command.do === kind) return false;
  return (
    refusalIn(repair.own.after) === undefined && placeOf(latest.trial) !== placeOf(repair.trial)
  );
}

/** True if the servers of the user's run differ from the start, or have links of their own at some time. */
const hasUnequalServers = ({ worlds }: ReplayedRow): boolean =>
  worlds[0]!.servers.some(({ node }) => node.log.length > 0 || node.currentTerm > 0) ||
  worlds.some(
    ({ oddities, weather }) => weather === null && Object.keys(oddities.links).length > 0,
  );

/** Describes everything about a cluster's start that a trial must keep. */
const setupOf = ({ worlds: [first] }: ReplayedRow): string => {
  const { preset, capabilities, edits, settings, cuts, oddities, stream, weather, servers } =
    first!;
  const disks = servers.map(({ node }) => [node.currentTerm, node.votedFor, [...node.log]]);
  const background = [stream?.every, weather?.strength];
  return JSON.stringify([preset, capabilities, edits, settings, cuts, oddities, background, disks]);
};

function findWrongTargets(
  own: ReplayedRow,
  trial: ReplayedRow,
  actions: readonly RepeatedAction[],
): readonly string[] {
  const keepsServers = hasUnequalServers(own);
  const problems = actions.flatMap((action, n) =>
    [
      isImpossible(action) && 'is impossible',
      hitsOtherRole(action) && 'hits another role',
      missesItsFault(action, actions.slice(0, n)) && 'misses the fault that it undoes',
      keepsServers &&
        serversOf(action.own.command).join() !== serversOf(action.trial.command).join() &&
        'hits another server, although the servers differ',
    ].flatMap((text) => (text ? `“${nameOf(action.own.command)}” ${text}` : [])),
  );
  const [ownWin, win] = [firstLedWorld(own), firstLedWorld(trial)];
  const needsLeader = actions.some((one) => one.own.before.events >= (ownWin?.events ?? Infinity));
  if (keepsServers && needsLeader && (win && newestLeaderIn(win)) !== newestLeaderIn(ownWin!))
    problems.push('the first leader is another one, although the servers differ');
  return problems;
}

/** How much later than the user's an action comes in a trial, counted from the first win of each, in ms. */
interface Delay {
  readonly ms: number;
  /** The part of the quiet period before the user's first action that the trial may skip. */
  readonly skippable: number;
}

function listDelays(
  own: ReplayedRow,
  trial: ReplayedRow,
  actions: readonly RepeatedAction[],
): readonly Delay[] {
  const [ownWin, win] = [firstLedWorld(own), firstLedWorld(trial)];
  if (ownWin === undefined) return [];
  const all = commandsIn(own);
  const first = all.findIndex(({ after }) => isByUser(after));
  const quietSince = Math.max(ownWin.time, all[first - 1]?.after.time ?? 0);
  const skippable = Math.max(0, (all[first]?.after.time ?? 0) - quietSince - MIN_QUIET_MS);
  const delayOf = (ownTime: number, time: number, isPreparation: boolean): Delay => ({
    ms: time - (win?.time ?? NaN) - (ownTime - ownWin.time),
    skippable: isPreparation ? 0 : skippable,
  });
  const delays = actions
    .filter((one) => one.own.before.events >= ownWin.events)
    .map((one) =>
      delayOf(one.own.after.time, one.trial.after.time, one.own.index < (all[first]?.index ?? 0)),
    );
  return delays.length === 0 ? [] : [...delays, delayOf(own.end, trial.end, false)];
}

/** One delay for all actions means that their gaps are the user's, and that both setups get the same shift. */
const findUnequalDelays = (delays: readonly Delay[]): readonly string[] =>
  [...Map.groupBy(delays, (one) => one.skippable).values()].flatMap((group) => {
    const values = [...new Set(group.map(({ ms }) => ms))];
    return values.length > 1 ? `the delays differ: ${values.join(', ')} ms` : [];
  });

/** Lists the rules of trials that a trial breaks. `own` is the user's pair. */
export function findBrokenRules(own: ReplayedPair, trial: ReplayedPair): readonly string[] {
  const problems: string[] = [];
  const [seed, otherSeed] = COMPARISON_SIDES.map((side) => trial[side].worlds[0]!.seed);
  if (seed !== otherSeed || seed !== trial.comparison.seed) problems.push('the seeds differ');
  if (seed === own.without.worlds[0]!.seed) problems.push('the seed is the user’s');

  const delays: Delay[] = [];
  for (const side of COMPARISON_SIDES) {
    if (setupOf(trial[side]) !== setupOf(own[side])) problems.push(`${side}: the setup differs`);
    const actions = pairActions(own.without, trial[side]);
    if (actions === null) {
      problems.push(`${side}: the actions differ`);
      continue;
    }
    problems.push(
      ...findWrongTargets(own.without, trial[side], actions).map((text) => `${side}: ${text}`),
    );
    // An action that came before the first win keeps its time since the cluster's start.
    const ledFrom = firstLedWorld(own.without)?.events ?? Infinity;
    const startAt = own.without.worlds[0]!.time;
    const early = actions.filter((one) => one.own.before.events < ledFrom);
    if (early.some((one) => one.trial.after.time !== one.own.after.time - startAt))
      problems.push(`${side}: an action before the first win has moved`);
    // If the trial's leader wins before such an action, the later actions may have to wait for it.
    const mayWait = early.some(
      (one) => one.trial.after.time > (firstLedWorld(trial[side])?.time ?? Infinity),
    );
    const later = listDelays(own.without, trial[side], actions);
    if (mayWait) problems.push(...findUnequalDelays(later));
    else delays.push(...later);
  }

  problems.push(...findUnequalDelays(delays));
  const heartbeat = Math.max(
    ...COMPARISON_SIDES.map((side) => own[side].worlds[0]!.settings.heartbeatInterval),
  );
  const wrong = delays.find(({ ms, skippable }) => !(ms >= -skippable && ms < heartbeat));
  if (wrong !== undefined) problems.push(`the actions are shifted by ${wrong.ms} ms`);
  return problems.map((text) => `seed ${seed}: ${text}`);
}
