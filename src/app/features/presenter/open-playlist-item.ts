import { Run } from '../../../core/history/run.js';
import type { ValidationProblem } from '../../../core/history/validation-problem.js';
import { LESSON_LOADERS } from '../../../teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import { DEFAULT_RUN_ORIGIN } from '../../store/runs/default-run.js';
import { openRunDocumentWithProgress } from '../../store/runs/run-document.js';
import type { Raftarium } from '../../store/store.js';
import { openLessonStep } from '../lesson/lesson-runner.js';
import { countLessonSteps } from '../lesson/step-lookup.js';
import { loadLessonFile } from '../lesson/syllabus.js';
import { openScenario } from '../scenarios/open-scenario.js';
import { readLinkedItem, type LinkedContent } from './linked-item.js';
import type { PlaylistItem } from './playlist.js';

/**
 * Opens an item's run, and then calls `onOpen`, unless the user has cancelled the loading. A lesson opens at its last
 * step if the lecturer is stepping backwards.
 */
export async function openPlaylistItem(
  raftarium: Raftarium,
  item: PlaylistItem,
  direction: 1 | -1,
  onOpen: (content: LinkedContent) => void,
): Promise<void> {
  const content: LinkedContent = 'kind' in item ? await readLinkedItem(item) : {};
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
    if (runDescription?.lesson === undefined) raftarium.offerToWatchFromStart();
    else openLesson(raftarium, runDescription, direction);
  }
  onOpen(content);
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
