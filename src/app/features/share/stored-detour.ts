import { isAside } from '../../store/detour.js';
import { fromFile, toFile } from '../../../formats/run-file.js';
import { documentOf } from '../../store/run-document.js';
import { lessonProgressOf, type Tab, type Taking } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { loadLesson } from '../lesson/lazy.js';

/** The start of a detour, which the run's file does not contain. */
export interface KeptDetour {
  /** The index of the branch that was left, since branches get new ids when a run is opened. */
  readonly branch: number;
  readonly events: number;
  readonly time: number;
  readonly tab: Tab;
  /** The lesson that was left, as a file, and the progress in it. */
  readonly lesson: readonly [file: string, taking: Taking] | null;
}

export function detourOf(raftarium: Raftarium): KeptDetour | null {
  const state = raftarium.store.getState();
  const { left, subject, tool } = state;
  const taking = lessonProgressOf(tool);
  if (left === null || !isAside(state)) return null;
  return {
    branch: raftarium.run().branches.findIndex(({ id }) => id === left.branch),
    events: left.playhead.moment.world.events,
    time: left.playhead.time,
    tab: left.tab,
    lesson:
      subject === null || taking === undefined
        ? null
        : [toFile({ ...documentOf(raftarium), subject }), taking],
  };
}

/** Restores the detour's start in the run that was just reopened. */
export async function resumeDetour(
  raftarium: Raftarium,
  { branch: at, events, time, tab, lesson }: KeptDetour,
): Promise<void> {
  const run = raftarium.run();
  const branch = run.branches[at];
  if (branch === undefined || branch.tip.world.events < events) return;
  const playhead = { moment: run.at(branch.id, events), time };
  raftarium.resumeDetour({ branch: branch.id, playhead, tab });
  if (lesson === null) return;
  const [file, taking] = lesson;
  const read = fromFile(file, file.length);
  if (!read.ok || read.value.subject === undefined) return;
  const { takeAside } = await loadLesson();
  takeAside(raftarium, read.value.subject, { ...taking, path: branch.id });
}
