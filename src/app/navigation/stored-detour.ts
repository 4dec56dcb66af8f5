import { detourStartOf, isOnDetour } from '../store/detour.js';
import { parseRunFile, formatRunFile } from '../../formats/run-file.js';
import { toRunDocument } from '../store/run-document.js';
import { lessonProgressOf, type PanelTab, type LessonProgress } from '../store/app-state.js';
import type { Raftarium } from '../store/store.js';
import { loadLesson } from '../features/lesson/lazy.js';

/** The start of a detour, which the run's file does not contain. */
export interface StoredDetour {
  /** The index of the branch that was left, since branches get new ids when a run is opened. */
  readonly branch: number;
  readonly events: number;
  readonly time: number;
  /** A `PanelTab`, or a name that an earlier release has stored. */
  readonly tab: string;
  /** The lesson that was left, as a file, and the progress in it. */
  readonly lesson: readonly [file: string, progress: LessonProgress] | null;
}

const TAB_BY_STORED_NAME: ReadonlyMap<string, PanelTab> = new Map([
  ['inspect', 'inspect'],
  ['state', 'inspect'],
  ['causes', 'inspect'],
  ['votes', 'votes'],
  ['rules', 'rules'],
  ['code', 'rules'],
]);

export const panelTabFromStored = (name: string): PanelTab =>
  TAB_BY_STORED_NAME.get(name) ?? 'story';

export function detourToStore(raftarium: Raftarium): StoredDetour | null {
  const state = raftarium.store.getState();
  const { subject, tool } = state;
  const detourStart = detourStartOf(state);
  const progress = lessonProgressOf(tool);
  if (detourStart === null || !isOnDetour(state)) return null;
  return {
    branch: raftarium.run().branches.findIndex(({ id }) => id === detourStart.branch),
    events: detourStart.playhead.moment.world.events,
    time: detourStart.playhead.time,
    tab: detourStart.tab,
    lesson:
      subject === null || progress === undefined
        ? null
        : [formatRunFile({ ...toRunDocument(raftarium), subject }), progress],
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
  raftarium.markAsDetour({ branch: branch.id, playhead, tab: panelTabFromStored(tab) });
  if (lesson === null) return;
  const [file, progress] = lesson;
  const parsed = parseRunFile(file, file.length);
  if (!parsed.ok || parsed.value.subject === undefined) return;
  const { resumeLessonOnDetour } = await loadLesson();
  resumeLessonOnDetour(raftarium, parsed.value.subject, { ...progress, path: branch.id });
}
