import type { Timed } from '../../core/simulation/command.js';
import { linkName, type Origin } from '../../core/simulation/world.js';
import { LATENCY, SILENCE, type Cluster } from './cluster.js';
import { isSolitary, type Move } from './move.js';
import { Scene } from './script-builder.js';
import { after, firstState, mailOf, type Harm, type State } from './state.js';
import { withResults, type PlayedStep, type TimedStep } from './steps.js';

/** A run that ends in a violation, in the form that the page plays. */
export interface Played {
  readonly origin: Origin;
  readonly steps: readonly PlayedStep[];
  readonly harm: Harm;
}

/** Pauses to try before a move. The first one that leads to the same node states as in the model is taken. */
const PAUSES = [10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 120, 130];

/** Plays moves in the simulation, which has real timers and heartbeats. Null if no violation occurs there. */
export function* play(cluster: Cluster, moves: readonly Move[]): Generator<void, Played | null> {
  const { origin } = cluster;
  const steps: TimedStep[] = [];
  let scene = Scene.first(origin);
  let state = firstState(cluster);
  for (const move of moves) {
    const next = yield* staged(
      move.deed.what === 'silence' ? silenced(scene, scene.world.time + 1) : scene,
      state,
      move,
    );
    if (next === null) return null;
    steps.push({ move, from: next.from, to: next.scene.world.time });
    scene = next.scene;
    const { harm, agenda } = scene;
    if (harm !== null) {
      const whole = { ...origin, agenda };
      return { origin: whole, steps: withResults(whole, steps), harm };
    }
    state = after(state, move);
  }
  return null;
}

function silenced(scene: Scene, at: number): Scene {
  const groups = scene.world.servers.map(({ id }) => [id]);
  return scene.until(at).doing(at, [{ do: 'partition', groups }]);
}

interface Staged {
  readonly scene: Scene;
  readonly from: number;
}

/** Looks for a time and a set of cut links with which a move has the same result as in the model. */
function* staged(scene: Scene, state: State, move: Move): Generator<void, Staged | null> {
  const target = after(state, move);
  const mail = move.delay === null ? [] : mailOf(state, move);
  for (const links of linksFor(scene, move)) {
    for (const pause of PAUSES) {
      yield;
      for (const isAutomatic of move.deed.what === 'beat' ? [false, true] : [false]) {
        const beat = isAutomatic ? scene.nextBeatOf(move.node) : null;
        const from =
          beat ?? scene.world.time + pause + (move.deed.what === 'silence' ? SILENCE : 0);
        const next = scene.until(from).doing(from, links);
        const begun = isAutomatic ? next : next.with(move, state, from);
        const done =
          move.trips === undefined
            ? begun.settled(move, mail, next.world.nextExchangeId)
            : silenced(begun, from + 2 * LATENCY * move.trips + 1);
        const isSame = done.harm !== null || (target.harm === null && done.isLike(target));
        if (isSame) return { scene: done, from };
      }
    }
  }
  return null;
}

/** Ways to restrict a move to its group: keep the current links, split into two groups, or isolate every other node. */
function linksFor(
  { world }: Scene,
  { deed, group }: Move,
): readonly (readonly Timed['command'][])[] {
  const ids = world.servers.map(({ id }) => id);
  const inside = ids.filter((_, i) => (group & (1 << i)) !== 0);
  const outside = ids.filter((id) => !inside.includes(id));
  // The move's description names the nodes that it reaches, so the current links only do if they reach exactly those.
  const isCut = (id: string) => world.cuts.includes(linkName(inside[0] ?? '', id));
  const present = isSolitary(deed) || (outside.every(isCut) && !inside.some(isCut)) ? [[]] : [];
  if (outside.length === 0) return [...present, [{ do: 'heal-all' }]];
  const alone = outside.slice(1).map((id) => [id]);
  return [
    ...present,
    [{ do: 'partition', groups: [inside] }],
    ...(alone.length === 0 ? [] : [[{ do: 'partition', groups: [inside, ...alone] } as const]]),
  ];
}
