import type { TimedCommand } from '../../core/simulation/command.js';
import { linkName, type Origin } from '../../core/simulation/world.js';
import { MODEL_LATENCY_MS, STICKY_TIMEOUT_MS, type ModelCluster } from './model-cluster.js';
import { isLocalAction, type ModelMove } from './model-move.js';
import { ModelMovePlayer } from './model-move-player.js';
import {
  applyMove,
  initialModelState,
  messagesOfMove,
  modelNodeAt,
  type ModelViolation,
  type ModelState,
} from './model-state.js';
import {
  annotateMovesWithResults,
  type CounterexampleStep,
  type TimedMove,
} from './counterexample-steps.js';

/** A run that ends in a violation, in the form that the page plays. */
export interface Counterexample {
  readonly origin: Origin;
  readonly steps: readonly CounterexampleStep[];
  readonly violation: ModelViolation;
}

/** Pauses to try before a move. The first one that leads to the same node states as in the model is taken. */
const PAUSES_MS = [10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 120, 130];

/** Plays moves in the simulation, which has real timers and heartbeats. Null if no violation occurs there. */
export function* confirmInSimulation(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
): Generator<void, Counterexample | null> {
  const played = yield* movesToSimulationScript(cluster, moves);
  if (played?.player.violation == null) return null;
  const { origin } = played.player.script;
  const steps = annotateMovesWithResults(origin, played.steps);
  return { origin, steps, violation: played.player.violation };
}

interface ScriptedMoves {
  readonly player: ModelMovePlayer;
  readonly steps: readonly TimedMove[];
}

/** Turns moves into commands, up to the first violation. Null if the simulation cannot follow the model. */
export function* movesToSimulationScript(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
): Generator<void, ScriptedMoves | null> {
  const steps: TimedMove[] = [];
  let player = new ModelMovePlayer(cluster.origin);
  let state = initialModelState(cluster);
  for (const move of moves) {
    if (move.action.what === 'silence') cutAllLinks(player, player.world.time + 1);
    const isAtLeader = modelNodeAt(state, move.node).leadership !== null;
    const next: ScriptedMove | null =
      (yield* scriptMove(player, state, move, false)) ??
      (isAtLeader ? yield* scriptMove(player, state, move, true) : null);
    if (next === null) return null;
    player = next.player;
    steps.push({ move, from: next.from, to: player.world.time });
    if (player.violation !== null) break;
    state = applyMove(state, move);
  }
  return { player, steps };
}

function cutAllLinks(player: ModelMovePlayer, at: number): void {
  player.doAt(at, [{ do: 'partition', groups: player.world.servers.map(({ id }) => [id]) }]);
}

interface ScriptedMove {
  readonly player: ModelMovePlayer;
  readonly from: number;
}

/**
 * Looks for a time and a set of cut links with which a move has the same result as in the model. `addsBeat` follows the
 * action with a heartbeat, because a real leader holds new entries back while it waits for lost ones.
 */
function* scriptMove(
  player: ModelMovePlayer,
  state: ModelState,
  move: ModelMove,
  addsBeat: boolean,
): Generator<void, ScriptedMove | null> {
  const target = applyMove(state, move);
  const messages = move.delay === null ? [] : messagesOfMove(state, move);
  const isBeat = move.action.what === 'beat' || move.action.what === 'early-beat';
  for (const links of linkCommandOptions(player, move)) {
    for (const pause of PAUSES_MS) {
      yield;
      for (const isAutomatic of isBeat ? [false, true] : [false]) {
        const heartbeat = isAutomatic ? player.nextHeartbeatAt(move.node) : null;
        const from =
          heartbeat ??
          player.world.time + pause + (move.action.what === 'silence' ? STICKY_TIMEOUT_MS : 0);
        const trial = new ModelMovePlayer(state.cluster.origin, player);
        trial.doAt(from, links);
        const firstExchange = trial.world.nextExchangeId;
        if (!isAutomatic) trial.doAt(from, trial.commandsOf(move, state));
        if (addsBeat)
          trial.doAt(from, trial.commandsOf({ ...move, action: { what: 'beat' } }, state));
        if (move.trips === undefined) trial.settle(move, messages, firstExchange);
        else cutAllLinks(trial, from + 2 * MODEL_LATENCY_MS * move.trips + 1);
        const matchesModel =
          trial.violation !== null || (target.violation === null && trial.matchesModel(target));
        if (matchesModel) return { player: trial, from };
      }
    }
  }
  return null;
}

/** Ways to restrict a move to its group: keep the current links, split into two groups, or isolate every other node. */
function linkCommandOptions(
  { world }: ModelMovePlayer,
  { action, group }: ModelMove,
): readonly (readonly TimedCommand['command'][])[] {
  const ids = world.servers.map(({ id }) => id);
  const inside = ids.filter((_, i) => (group & (1 << i)) !== 0);
  const outside = ids.filter((id) => !inside.includes(id));
  // Keep the current links only if they connect exactly the move's group, because the text shown for the step lists
  // that group.
  const isCut = (id: string) => world.cuts.includes(linkName(inside[0] ?? '', id));
  const keepLinks =
    isLocalAction(action) || (outside.every(isCut) && !inside.some(isCut)) ? [[]] : [];
  if (outside.length === 0) return [...keepLinks, [{ do: 'heal-all' }]];
  const alone = outside.slice(1).map((id) => [id]);
  return [
    ...keepLinks,
    [{ do: 'partition', groups: [inside] }],
    ...(alone.length === 0 ? [] : [[{ do: 'partition', groups: [inside, ...alone] } as const]]),
  ];
}
