/* Replays both rows of a comparison, and finds the worlds that belong to each action mark. */
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { World } from '../../src/core/simulation/world.js';
import { commandLabel } from '../../src/i18n/command-labels.js';
import { en } from '../../src/i18n/en/words.js';
import type { SetupComparison } from '../../src/teaching/comparison/compare-setups.js';
import type { BothSides, ComparisonSide } from '../../src/teaching/comparison/run-pair.js';
import {
  accountOf,
  factsOf,
  replayCluster,
  serverIn,
  type Account,
  type Replay,
} from './compared-runs-replay.js';
import { idsIn } from './compared-runs-sentences.js';

/** One action in one row. `before` and `after` are undefined if the row's run has no such command. */
export interface ReplayedAction {
  readonly command: SimulationCommand;
  /** The user's world before this action. It is undefined in a trial, whose servers have no names in common with it. */
  readonly original: World | undefined;
  readonly before: World | undefined;
  readonly after: World | undefined;
  readonly changedSettings: readonly string[];
}

export interface ReplayedRow extends Replay {
  readonly account: Account;
  /** One action for each mark. */
  readonly actions: readonly ReplayedAction[];
}

export interface ReplayedPair extends BothSides<ReplayedRow> {
  readonly comparison: SetupComparison;
  /** The number of actions in the first row's run that need a mark. */
  readonly actionCount: number;
}

export const nameOf = (command: SimulationCommand): string =>
  commandLabel(en.commandLabels, command);

export const refusalIn = (world: World | undefined): string | undefined =>
  world && factsOf([world], 'command-refused')[0]?.reason;

export function roleIn(world: World, id: string): string | undefined {
  const server = serverIn(world, id);
  if (server === undefined || server.status === 'down') return server?.status;
  if (server.node.leadership !== null) return 'the leader';
  return server.node.candidacy === null ? 'a follower' : 'a candidate';
}

/** Lists the servers that a command acts on. It leaves out the lists that only describe the command's result. */
export const serversOf = (command: SimulationCommand): readonly string[] =>
  idsIn(JSON.stringify({ ...command, voters: [], learners: [], peers: [] }));

/** Lists the servers that an action names and that have another role than in the user's run. */
export const serversInOtherRole = ({
  command,
  original,
  before,
}: ReplayedAction): readonly string[] =>
  serversOf(command).filter(
    (id) => original && before && roleIn(before, id) !== roleIn(original, id),
  );

export const isByUser = ({ event }: World): boolean =>
  event.kind === 'command' && event.by === 'you';

/** A command of the user or the script, and the index of the world that it led to. */
export interface GivenCommand {
  readonly index: number;
  readonly command: SimulationCommand;
  readonly before: World;
  readonly after: World;
}

/** Lists the commands of the user and the script, without the automatic requests. */
export const commandsIn = ({ worlds }: Replay): readonly GivenCommand[] =>
  worlds.flatMap((after, index) => {
    const [before, { event }] = [worlds[index - 1], after];
    if (before === undefined || event.kind !== 'command' || event.by === 'weather') return [];
    const isAutomatic = event.command.do === 'request' && after.stream !== before.stream;
    return isAutomatic ? [] : { index, command: event.command, before, after };
  });

export function replayPair(comparison: SetupComparison): ReplayedPair {
  const isTrial = comparison.seed !== null;
  const original = replayCluster(comparison.without, comparison.to);
  const all = commandsIn(original);
  const firstByUser = all.findIndex(({ after }) => isByUser(after));
  // A trial may add a timeout, so that the same server wins the first election as in the user's run.
  const isAdded = ({ command, after }: GivenCommand): boolean =>
    isTrial &&
    command.do === 'time-out' &&
    !isByUser(after) &&
    !comparison.without.marks.some(
      (mark) => mark.at === after.time && mark.command.do === 'time-out',
    );
  const shown = all.slice(Math.max(0, firstByUser)).filter((one) => !isAdded(one));

  function replayRow(side: ComparisonSide, replay: Replay): ReplayedRow {
    const { marks, offset } = comparison[side];
    const { worlds } = replay;
    const left = [...commandsIn(replay)];
    const given = marks.map((mark, n) => {
      const found = left.findIndex(
        ({ command, after }) =>
          after.time === mark.at + offset &&
          isByUser(after) === isByUser(shown[n]?.after ?? after) &&
          nameOf(command) === nameOf(mark.command) &&
          (mark.note?.kind !== 'left-out' ||
            JSON.stringify(command) === JSON.stringify(mark.command)),
      );
      return found < 0 ? undefined : left.splice(0, found + 1).at(-1);
    });
    const actions = marks.map(({ command }, n): ReplayedAction => ({
      command,
      original: isTrial ? undefined : shown[n]?.before,
      before: given[n]?.before,
      after: given[n]?.after,
      changedSettings: Object.keys(comparison.change.settings ?? {}),
    }));
    if (firstByUser < 0)
      return { ...replay, actions, account: accountOf(replay, 0, worlds[0]!.time) };

    // The first action may be left out. The part then begins at its time, and before the next action.
    const from = marks[0]!.at + offset;
    const next = given.find((one) => one !== undefined)?.index ?? Infinity;
    // A trial's actions come first in their millisecond.
    const latest = isTrial && given[0] === undefined ? from - 1 : from;
    const start = worlds.findLastIndex(({ time }, i) => time <= latest && i < next);
    return { ...replay, actions, account: accountOf(replay, Math.max(0, start), from) };
  }
  return {
    comparison,
    actionCount: shown.length,
    without: replayRow('without', original),
    with: replayRow('with', replayCluster(comparison.with, comparison.to)),
  };
}
