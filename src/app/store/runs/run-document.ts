import { RUN_FILE_LIMITS } from '../../../core/history/run-file-limits.js';
import { isNextEventPast } from '../../../core/history/run-point.js';
import { scenarioStartOf } from '../../../teaching/scenarios/scenario-start.js';
import type { ValidationProblem } from '../../../core/history/validation-problem.js';
import type { Moment } from '../../../core/history/moment.js';
import {
  SavedRunReplayer,
  type ReplayEventCountMismatch,
} from '../../../core/history/saved-run-replayer.js';
import { Run } from '../../../core/history/run.js';
import { runGeneratorToEnd } from '../../../core/util/progress-generators.js';
import type { NodeId } from '../../../core/raft/node.js';
import {
  descriptionToSave,
  type RunDescription,
} from '../../../teaching/scenarios/run-description.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/scenario-document.js';
import { visibleSenderNote } from '../actions/view-actions.js';
import { loadWithProgress } from './load-with-progress.js';
import type { Playhead } from '../state/playhead.js';
import type { Raftarium } from '../store.js';
import { lessonProgressOf, type SuspendedRun, type RunPosition } from '../state/app-state.js';
import { findDiskProblems } from '../../../core/safety/disk-problems.js';
import { pictureToSave } from '../modes/authored-picture.js';

/** For each run, the last document from which it was opened or as which it was saved. Such a document is within the limits. */
export const lastValidDocuments: WeakMap<Run, ScenarioDocument> = new WeakMap();

/** Serializes the current run with the position in it, or the current lesson. */
export function toRunDocument(raftarium: Raftarium): ScenarioDocument {
  const state = raftarium.store.getState();
  const { selection, tool, comparison } = state;
  const says = visibleSenderNote(state);
  const position = raftarium.simulatedPosition();
  const runDescription = descriptionToSave(position.runDescription);
  // Omit the lesson if the learner has left its branch, so that the learner's experiment is saved as a plain run.
  const progress = lessonProgressOf(tool);
  const isOffLessonPath = progress !== undefined && progress.path !== position.branch;
  return {
    ...serializePosition(position, selection?.kind === 'node' ? selection.id : null),
    ...(runDescription !== null && !isOffLessonPath && { runDescription }),
    ...(says !== null && { says }),
    ...(typeof comparison === 'object' && comparison && { compare: comparison }),
    ...pictureToSave(state),
  };
}

/**
 * Serializes a suspended run, including its current branch, playhead and speed. Returns null for a recorded run,
 * because a recording can only be loaded from its original files.
 */
export function suspendedRunDocument({
  position,
  branches,
}: SuspendedRun): ScenarioDocument | null {
  const { run } = position;
  const runDescription = descriptionToSave(position.runDescription);
  if (run.isRecorded) return null;
  return {
    ...serializePosition({ ...position, run: run.copy(branches) }, null),
    ...(runDescription !== null && { runDescription }),
  };
}

function serializePosition(
  { run, branch, playhead: { moment, time, stopNumber }, speed }: RunPosition,
  selected: NodeId | null,
): Pick<ScenarioDocument, 'run' | 'view'> {
  const branchIndex = run.branches.findIndex(({ id }) => id === branch);
  return {
    run: run.toData(),
    view: {
      branch: branchIndex,
      events: moment.world.events,
      time,
      speed,
      selected,
      ...(stopNumber !== undefined && { stop: stopNumber }),
    },
  };
}

/** A run that was replayed from its document, and the saved position. */
interface ReplayedRun {
  readonly run: Run;
  readonly branch: number;
  readonly playhead: Playhead;
  readonly difference: ReplayEventCountMismatch | null;
}

/** Returns a document's run description, given its replayed run. */
type DescriptionReader = (document: ScenarioDocument, run: Run) => RunDescription | null;

const plainDescription: DescriptionReader = ({ runDescription }) => runDescription ?? null;

/** Opens a short run, paused. If it has problems, the current run stays. */
export function openRunDocument(
  raftarium: Raftarium,
  document: ScenarioDocument,
  descriptionOf = plainDescription,
): readonly ValidationProblem[] {
  return showReplayedRun(
    raftarium,
    document,
    runGeneratorToEnd(replayDocument(document)),
    descriptionOf,
  );
}

/**
 * Opens a possibly long run in time slices, and shows the progress. Returns null if the user cancels, or if another run
 * is opened in the meantime.
 */
export async function openRunDocumentWithProgress(
  raftarium: Raftarium,
  document: ScenarioDocument,
  maxEvents: number = RUN_FILE_LIMITS.events,
  isOwn = document.runDescription === undefined,
): Promise<readonly ValidationProblem[] | null> {
  // Import the outline code on demand. It includes the scenario library, which a plain run or a lesson should not wait for.
  const descriptionOf =
    document.runDescription === undefined || document.runDescription.lesson !== undefined
      ? plainDescription
      : (await import('../../../teaching/story/scenario-outline.js')).descriptionWithOutline;
  const replayed = await loadWithProgress(raftarium, replayDocument(document, maxEvents));
  return replayed === null
    ? null
    : showReplayedRun(raftarium, document, replayed, descriptionOf, isOwn);
}

function showReplayedRun(
  raftarium: Raftarium,
  document: ScenarioDocument,
  replayed: ReplayedRun | ValidationProblem,
  descriptionOf: DescriptionReader,
  isOwn?: boolean,
): readonly ValidationProblem[] {
  if ('kind' in replayed) return [replayed];
  const { speed, selected, events } = document.view;
  lastValidDocuments.set(replayed.run, document);
  const runDescription = descriptionOf(document, replayed.run);
  raftarium.openRun(replayed.run, replayed.branch, replayed.playhead, runDescription, isOwn);
  const { difference } = replayed;
  const disks = findDiskProblems(document.run.origin);
  if (difference !== null || disks.length > 0) {
    raftarium.setLoadNotes({ ignored: [], difference, disks });
  }
  const hasDescription = (runDescription?.challenge ?? runDescription?.watch) != null;
  if (hasDescription && events === 0) raftarium.showDescription();
  // A file that only names a built-in scenario was saved in Cluster, even if the scenario has another view.
  raftarium.showPicture(document.picture ?? (runDescription?.name ? { view: 'cluster' } : {}));
  if (runDescription?.lesson === undefined) raftarium.explainAsStep();
  raftarium.setSpeed(speed);
  raftarium.setSenderNote(document.says ?? null);
  raftarium.select(selected === null ? null : { kind: 'node', id: selected, by: 'saved-run' });
  if (document.compare !== undefined) raftarium.setComparison(document.compare);
  return [];
}

/** Replays a run event by event, and yields its progress from 0 to 1. */
function* replayDocument(
  document: ScenarioDocument,
  maxEvents: number = RUN_FILE_LIMITS.events,
): Generator<number, ReplayedRun | ValidationProblem> {
  const { run: data, view, from = 0, fromEvents } = document;
  const run = new Run(data.origin);
  const replay = new SavedRunReplayer(run, maxEvents);
  let moment: Moment;
  try {
    yield* replay.play(data.branches);
    moment = yield* replay.findViewMoment(view);
  } catch (error) {
    if (error instanceof RangeError) return { kind: 'too-far', most: maxEvents };
    throw error;
  }
  const branch = run.branches[view.branch]?.id ?? 0;
  let { playedEvents } = replay;
  // Play up to the start. A default start never moves the run away from a saved event.
  const playsToStart = from > 0 || fromEvents !== undefined || view.events === 0;
  const until = playsToStart ? scenarioStartOf(document, run.branch(branch).actions) : { at: -1 };
  while (!isNextEventPast(until, moment.world, run.nextAt(branch, moment))) {
    // Count the events simulated to reach `from` towards `maxEvents`, even though the document does not list them.
    const isNew = moment.world.events === run.branch(branch).tip.world.events;
    if (isNew) playedEvents++;
    if (isNew && playedEvents > maxEvents) return { kind: 'too-far', most: maxEvents };
    moment = run.next(branch, moment);
    yield moment.world.time / from;
  }
  const time = Math.max(view.time, from, moment.world.time);
  const paused = {
    moment,
    time: Math.min(time, run.nextAt(branch, moment)),
    stopNumber: view.stop,
  };
  // A run that was saved at an event is explained as if a step had led there.
  const isAtEvent = moment.world.events > 0 && Math.floor(paused.time) === moment.world.time;
  const playhead = isAtEvent ? { ...paused, spanLength: 1 } : paused;
  return { run, branch, playhead, difference: replay.difference };
}
