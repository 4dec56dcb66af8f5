import { Run } from '../../../../core/history/run.js';
import type { ValidationProblem } from '../../../../core/history/validation-problem.js';
import {
  contentOfItem,
  type ClassItem,
  type ItemContent,
} from '../../../../formats/class-document.js';
import { LESSON_LOADERS } from '../../../../teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import { loadWithProgress } from '../../../store/runs/load-with-progress.js';
import { DEFAULT_RUN_ORIGIN } from '../../../store/runs/default-run.js';
import { openRunDocumentWithProgress } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { openLessonStep } from '../../course/lesson/lesson-runner.js';
import { countLessonSteps } from '../../course/progress/step-lookup.js';
import { loadLessonFile } from '../../course/progress/syllabus.js';
import { openScenario } from '../../course/scenarios/open-scenario.js';
import { draftStops, needsDraft } from './own-run-stops.js';

/**
 * Opens an item's run, and then calls `onOpen`, unless the user has cancelled the loading. A lesson opens at its last
 * step if the lecturer is stepping backwards.
 */
export async function openClassItem(
  raftarium: Raftarium,
  item: ClassItem,
  direction: 1 | -1,
  onOpen: (content: ItemContent) => void,
): Promise<void> {
  const content = contentOfItem(item);
  if ('lesson' in item)
    openLesson(raftarium, await loadLessonFile(LESSON_LOADERS[item.lesson]), direction);
  else if ('scenario' in item) openScenario(raftarium, item.scenario);
  else if (content.document === undefined) openEmptyRun(raftarium, content.problems);
  else {
    const problems = await openRunDocumentWithProgress(
      raftarium,
      content.document,
      undefined,
      false,
    );
    if (problems === null) return;
    if (problems.length > 0) {
      openEmptyRun(raftarium, problems);
      return onOpen({ problems });
    }
    raftarium.showProblems([]);
    const { runDescription } = raftarium.store.getState();
    if (runDescription?.lesson !== undefined) openLesson(raftarium, runDescription, direction);
    if (!(await addStopsToOwnRun(raftarium, item, content))) return;
    rewindToStart(raftarium);
  }
  onOpen(content);
}

/**
 * Makes the open run a scenario with the item's title, unless it is a lesson or a comparison, or already follows a
 * scenario's stops. Returns false if the user has cancelled the loading.
 */
export async function addStopsToOwnRun(
  raftarium: Raftarium,
  item: ClassItem,
  { document }: ItemContent,
): Promise<boolean> {
  const own = raftarium.store.getState().runDescription;
  if (document === undefined || !('run' in item) || own?.lesson !== undefined) return true;
  if (document.compare !== undefined) return true;
  const run = raftarium.run();
  const branch = run.branches[document.view.branch] ?? run.branch(0);
  if (!needsDraft(own, branch)) return true;
  const outline = await loadWithProgress(raftarium, draftStops(run, document));
  if (outline === null) return false;
  const titled = { name: null, title: item.title, watch: null, expect: null };
  const shown = own !== null && hasChallengeGoal(own) ? own : titled;
  raftarium.setRunDescription({ ...shown, outline, savedAs: own });
  // Publish the playhead again, so that the store finds its place among the stops.
  if (!raftarium.store.getState().playing) raftarium.pause();
  return true;
}

/** Goes to the first stop, unless the link has opened a scenario on the way to its end. */
function rewindToStart(raftarium: Raftarium): void {
  const { runDescription, lastStop } = raftarium.store.getState();
  const start = runDescription?.outline?.stops[0];
  const isDrafted = runDescription?.savedAs !== undefined;
  if (start !== undefined && (isDrafted || lastStop?.place === 'end')) raftarium.goToStop(start);
}

function openLesson(raftarium: Raftarium, description: RunDescription, direction: 1 | -1): void {
  const last = description.lesson === undefined ? 0 : countLessonSteps(description.lesson) - 1;
  openLessonStep(raftarium, description, direction === 1 ? 0 : last);
}

/** Gives an item without a run an empty one, so that the previous item no longer receives the clicker's steps. */
function openEmptyRun(raftarium: Raftarium, problems: readonly ValidationProblem[] = []): void {
  const run = new Run(DEFAULT_RUN_ORIGIN);
  raftarium.openRun(run, 0, { moment: run.at(0, 0), time: 0 }, null, false);
  raftarium.showProblems(problems);
}
