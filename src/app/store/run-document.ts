import { bounds } from '../../core/history/run-schema.js';
import type { Problem } from '../../core/history/schema.js';
import type { Moment } from '../../core/history/moment.js';
import { Replay, type Difference } from '../../core/history/replay.js';
import { Run } from '../../core/history/run.js';
import { atOnce } from '../../core/util/run-to-end.js';
import type { NodeId } from '../../core/raft/node.js';
import type { ScenarioDocument } from '../../teaching/scenarios/document.js';
import { remarkAt } from './view-actions.js';
import { patiently } from './with-progress.js';
import type { Playhead } from './playback.js';
import type { Raftarium } from './store.js';
import { lessonProgressOf, type Place } from './state.js';

/** The current run with the position in it, or the current lesson. */
export function documentOf(raftarium: Raftarium): ScenarioDocument {
  const state = raftarium.store.getState();
  const { selection, tool } = state;
  const says = remarkAt(state);
  const { branch: here, subject } = raftarium.place();
  // If the learner left the lesson's run, that branch is saved; otherwise the lesson itself.
  const taking = lessonProgressOf(tool);
  const isTried = taking !== undefined && taking.path !== here;
  return {
    ...savedAt(raftarium.place(), selection?.kind === 'node' ? selection.id : null),
    ...(subject !== null && !isTried && { subject }),
    ...(says !== null && { says }),
  };
}

/** The previous run with the position in it; null if there is none, or if it can only be read from its own files. */
export function documentBefore(raftarium: Raftarium): ScenarioDocument | null {
  const { before } = raftarium.store.getState();
  if (before === null || before.run.isSeen) return null;
  const { subject } = before;
  return { ...savedAt(before, null), ...(subject !== null && { subject }) };
}

function savedAt(
  { run, branch, playhead: { moment, time }, speed }: Place,
  selected: NodeId | null,
): Pick<ScenarioDocument, 'run' | 'view'> {
  const at = run.branches.findIndex(({ id }) => id === branch);
  return {
    run: run.data(),
    view: { branch: at, events: moment.world.events, time, speed, selected },
  };
}

/** A run that was replayed from its document, and the saved position. */
interface Played {
  readonly run: Run;
  readonly branch: number;
  readonly playhead: Playhead;
  readonly difference: Difference | null;
}

/** Opens a short run, paused. If it has problems, the current run stays. */
export function openDocument(raftarium: Raftarium, document: ScenarioDocument): readonly Problem[] {
  return show(raftarium, document, atOnce(play(document)));
}

/**
 * Opens a run that can be long. The page stays responsive and shows the progress, and the user can cancel. Returns
 * null if that happens, or if another run is opened in the meantime.
 */
export async function openPatiently(
  raftarium: Raftarium,
  document: ScenarioDocument,
  mostEvents: number = bounds.events,
): Promise<readonly Problem[] | null> {
  const played = await patiently(raftarium, play(document, mostEvents));
  return played === null ? null : show(raftarium, document, played);
}

function show(
  raftarium: Raftarium,
  { view: { speed, selected }, subject, says }: ScenarioDocument,
  played: Played | Problem,
): readonly Problem[] {
  if ('kind' in played) return [played];
  raftarium.open(played.run, played.branch, played.playhead, subject ?? null);
  if (played.difference !== null) {
    raftarium.note({ ignored: [], difference: played.difference });
  }
  raftarium.setSpeed(speed);
  raftarium.remark(says ?? null);
  raftarium.select(selected === null ? null : { kind: 'node', id: selected });
  return [];
}

/** Replays a run event by event, and yields its progress from 0 to 1. */
function* play(
  { run: data, view, from = 0 }: ScenarioDocument,
  most: number = bounds.events,
): Generator<number, Played | Problem> {
  const run = new Run(data.origin);
  const replay = new Replay(run, most);
  let moment: Moment;
  try {
    yield* replay.play(data.branches);
    moment = yield* replay.look(view);
  } catch (error) {
    if (error instanceof RangeError) return { kind: 'too-far', most };
    throw error;
  }
  const branch = run.branches[view.branch]?.id ?? 0;
  let { played } = replay;
  // A run that opens at its very beginning includes the first commands of its script.
  const until = from > 0 || view.events === 0 ? from : -1;
  while (run.nextAt(branch, moment) <= until) {
    // Events before `from` are not part of the document, but count as if they were.
    const isNew = moment.world.events === run.branch(branch).tip.world.events;
    if (isNew && ++played > most) return { kind: 'too-far', most };
    moment = run.next(branch, moment);
    yield moment.world.time / from;
  }
  const time = Math.max(view.time, from, moment.world.time);
  const playhead = { moment, time: Math.min(time, run.nextAt(branch, moment)) };
  return { run, branch, playhead, difference: replay.difference };
}
