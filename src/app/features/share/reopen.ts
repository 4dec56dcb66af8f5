import { Replay } from '../../../core/history/replay.js';
import { inflate } from '../../../formats/deflate.js';
import { fromFile } from '../../../formats/run-file.js';
import { patiently } from '../../store/with-progress.js';
import { openPatiently } from '../../store/run-document.js';
import type { Raftarium } from '../../store/store.js';
import type { SavedTab } from './saved-tab.js';
import { resumeDetour } from './stored-detour.js';
import { isRecorded, type LeftFiles } from './kept-files.js';
import { MOST_READ, openFiles } from './open-files.js';
import { loadLesson } from '../lesson/lazy.js';

/** Opens the last run again, playing if it was. Returns whether it was opened. */
export async function reopen(
  raftarium: Raftarium,
  { playing, run, previousRun, detour }: SavedTab,
): Promise<boolean> {
  // The run that is opened next keeps this one as the previous run.
  const previous = previousRun === null ? null : fromFile(previousRun, previousRun.length);
  if (previous?.ok === true) await openPatiently(raftarium, previous.value);
  if (typeof run !== 'string') return reopenFiles(raftarium, run);
  const result = fromFile(run, run.length);
  if (!result.ok) return false;
  const problems = await openPatiently(raftarium, result.value);
  if (problems?.length !== 0) return false;
  const { subject } = raftarium.store.getState();
  if (subject?.lesson !== undefined) (await loadLesson()).resume(raftarium, subject);
  else {
    if (detour !== null) await resumeDetour(raftarium, detour);
    if (playing) raftarium.play();
  }
  return true;
}

/**
 * Reads recorded files again and restores the position and the user's branches. If the files could not be kept, the
 * page says so.
 */
async function reopenFiles(
  raftarium: Raftarium,
  { names, packed, cluster, branches, branch, events }: LeftFiles,
): Promise<boolean> {
  const texts = await Promise.all((packed ?? []).map((one) => inflate(one, MOST_READ)));
  const files = names.flatMap((name, i) => {
    const text = texts[i];
    return typeof text === 'string' ? new File([text], name) : [];
  });
  if (files.length < names.length) {
    raftarium.complain([{ kind: 'not-kept', files: names.join(', ') }]);
    return false;
  }
  if (!(await openFiles(raftarium, files))) return false;
  const opened = raftarium.run();
  if (!isRecorded(opened)) return false;
  await (await import('../../store/traces.js')).goToCluster(raftarium, opened, cluster);
  const run = raftarium.run();
  // Repeats the user's actions.
  await patiently(raftarium, new Replay(run).play(branches));
  raftarium.goToBranch(run.branches[branch]?.id ?? 0);
  raftarium.seek(events);
  // That tab shows the difference from the recorded run.
  if (branch > 0) raftarium.turnTo('causes');
  return true;
}
