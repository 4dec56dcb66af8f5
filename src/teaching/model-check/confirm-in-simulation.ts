import type { TimedCommand } from '../../core/simulation/command.js';
import { linkName, type Origin } from '../../core/simulation/world.js';
import { MODEL_LATENCY_MS, STICKY_TIMEOUT_MS, type ModelCluster } from './model-cluster.js';
import { isLocalAction, type ModelMove } from './model-move.js';
import { SimulationScriptBuilder } from './script-builder.js';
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
  if (played?.script.violation == null) return null;
  const origin = { ...cluster.origin, agenda: played.script.agenda };
  const steps = annotateMovesWithResults(origin, played.steps);
  return { origin, steps, violation: played.script.violation };
}

interface ScriptedMoves {
  readonly script: SimulationScriptBuilder;
  readonly steps: readonly TimedMove[];
}

/** Turns moves into commands, up to the first violation. Null if the simulation cannot follow the model. */
export function* movesToSimulationScript(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
): Generator<void, ScriptedMoves | null> {
  const steps: TimedMove[] = [];
  let script = SimulationScriptBuilder.create(cluster.origin);
  let state = initialModelState(cluster);
  for (const move of moves) {
    const start: SimulationScriptBuilder =
      move.action.what === 'silence' ? cutAllLinks(script, script.world.time + 1) : script;
    const isAtLeader = modelNodeAt(state, move.node).leadership !== null;
    const next: ScriptedMove | null =
      (yield* scriptMove(start, state, move, false)) ??
      (isAtLeader ? yield* scriptMove(start, state, move, true) : null);
    if (next === null) return null;
    steps.push({ move, from: next.from, to: next.script.world.time });
    script = next.script;
    if (script.violation !== null) break;
    state = applyMove(state, move);
  }
  return { script, steps };
}

function cutAllLinks(script: SimulationScriptBuilder, at: number): SimulationScriptBuilder {
  const groups = script.world.servers.map(({ id }) => [id]);
  return script.advanceUntil(at).withCommands(at, [{ do: 'partition', groups }]);
}

interface ScriptedMove {
  readonly script: SimulationScriptBuilder;
  readonly from: number;
}

/**
 * Looks for a time and a set of cut links with which a move has the same result as in the model. `addsBeat` follows the
 * action with a heartbeat, because a real leader holds new entries back while it waits for lost ones.
 */
function* scriptMove(
  script: SimulationScriptBuilder,
  state: ModelState,
  move: ModelMove,
  addsBeat: boolean,
): Generator<void, ScriptedMove | null> {
  const target = applyMove(state, move);
  const messages = move.delay === null ? [] : messagesOfMove(state, move);
  const isBeat = move.action.what === 'beat' || move.action.what === 'early-beat';
  for (const links of linkCommandOptions(script, move)) {
    for (const pause of PAUSES_MS) {
      yield;
      for (const isAutomatic of isBeat ? [false, true] : [false]) {
        const heartbeat = isAutomatic ? script.nextHeartbeatAt(move.node) : null;
        const from =
          heartbeat ??
          script.world.time + pause + (move.action.what === 'silence' ? STICKY_TIMEOUT_MS : 0);
        const next = script.advanceUntil(from).withCommands(from, links);
        const acted = isAutomatic ? next : next.startMove(move, state, from);
        const started = addsBeat
          ? acted.startMove({ ...move, action: { what: 'beat' } }, state, from)
          : acted;
        const settled =
          move.trips === undefined
            ? started.settle(move, messages, next.world.nextExchangeId)
            : cutAllLinks(started, from + 2 * MODEL_LATENCY_MS * move.trips + 1);
        const matchesModel =
          settled.violation !== null || (target.violation === null && settled.matchesModel(target));
        if (matchesModel) return { script: settled, from };
      }
    }
  }
  return null;
}

/** Ways to restrict a move to its group: keep the current links, split into two groups, or isolate every other node. */
function linkCommandOptions(
  { world }: SimulationScriptBuilder,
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
