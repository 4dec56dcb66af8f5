import { detourStartOf, isOnDetour } from '../store/modes/detour.js';
import { parseRunFile, formatRunFile } from '../../formats/run-file.js';
import { toRunDocument } from '../store/runs/run-document.js';
import { lessonProgressOf } from '../store/state/app-state.js';
import type { Raftarium } from '../store/store.js';
import type { StoredDetour } from '../store/runs/saved-browser-tab.js';
import { loadLesson } from '../features/course/lesson/lazy.js';

export function serializeDetour(raftarium: Raftarium): StoredDetour | null {
  const state = raftarium.store.getState();
  const { runDescription, tool } = state;
  const detourStart = detourStartOf(state);
  const progress = lessonProgressOf(tool);
  if (detourStart === null || !isOnDetour(state)) return null;
  return {
    branch: raftarium.run().branches.findIndex(({ id }) => id === detourStart.branch),
    events: detourStart.playhead.moment.world.events,
    time: detourStart.playhead.time,
    tab: detourStart.tab,
    lesson:
      runDescription === null || progress === undefined
        ? null
        : [formatRunFile({ ...toRunDocument(raftarium), runDescription }), progress],
  };
}

/** Restores the detour's start in the run that was just reopened. */
export async function restoreStoredDetour(
  raftarium: Raftarium,
  { branch: branchIndex, events, time, tab, lesson }: StoredDetour,
): Promise<void> {
  const run = raftarium.run();
  const branch = run.branches[branchIndex];
  if (branch === undefined || branch.tip.world.events < events) return;
  const playhead = { moment: run.at(branch.id, events), time };
  // A lesson's detour is saved without the run description, so the lesson is restored separately.
  if (lesson !== null) await resumeStoredLesson(raftarium, lesson, branch.id);
  raftarium.markAsDetour({ branch: branch.id, playhead, tab });
}

async function resumeStoredLesson(
  raftarium: Raftarium,
  [file, progress]: NonNullable<StoredDetour['lesson']>,
  path: number,
): Promise<void> {
  const parsed = parseRunFile(file, file.length);
  if (!parsed.ok || parsed.value.runDescription === undefined) return;
  const { resumeLessonOnDetour } = await loadLesson();
  resumeLessonOnDetour(raftarium, parsed.value.runDescription, { ...progress, path });
}
