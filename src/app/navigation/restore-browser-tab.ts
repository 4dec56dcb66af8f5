import { SavedRunReplayer } from '../../core/history/saved-run-replayer.js';
import { inflateFromBase64Url } from '../../formats/deflate-base64url.js';
import { parseRunFile } from '../../formats/run-file.js';
import { loadWithProgress } from '../store/load-with-progress.js';
import { openRunDocumentWithProgress } from '../store/run-document.js';
import type { Raftarium } from '../store/store.js';
import type { SavedBrowserTab } from '../store/saved-browser-tab.js';
import { restoreStoredDetour } from './stored-detour.js';
import { isRecordedRun, type StoredTraceFiles } from '../store/stored-trace-files.js';
import { MAX_OPENED_BYTES, openUserFiles } from '../features/open-files/open-files.js';
import { loadLesson } from '../features/lesson/lazy.js';

/** Opens the last run again, playing if it was. Returns whether it was opened. */
export async function restoreSavedBrowserTab(
  raftarium: Raftarium,
  { playing, run, previousRun, detour }: SavedBrowserTab,
): Promise<boolean> {
  // The run that is opened next keeps this one as the previous run.
  const previous = previousRun === null ? null : parseRunFile(previousRun, previousRun.length);
  if (previous?.ok === true) await openRunDocumentWithProgress(raftarium, previous.value);
  if (typeof run !== 'string') return restoreTraceFiles(raftarium, run, detour);
  const result = parseRunFile(run, run.length);
  if (!result.ok) return false;
  const problems = await openRunDocumentWithProgress(raftarium, result.value);
  if (problems?.length !== 0) return false;
  const { subject } = raftarium.store.getState();
  if (subject?.lesson !== undefined) (await loadLesson()).resumeLesson(raftarium, subject);
  else {
    if (detour !== null) await restoreStoredDetour(raftarium, detour);
    if (playing) raftarium.play();
  }
  return true;
}

/**
 * Reads recorded files again and restores the position and the user's branches. If the files could not be kept, the
 * page says so.
 */
async function restoreTraceFiles(
  raftarium: Raftarium,
  { names, packed, cluster, branches, branch, events, noDisk }: StoredTraceFiles,
  detour: SavedBrowserTab['detour'],
): Promise<boolean> {
  const texts = await Promise.all(
    (packed ?? []).map((one) => inflateFromBase64Url(one, MAX_OPENED_BYTES)),
  );
  const files = names.flatMap((name, i) => {
    const text = texts[i];
    return typeof text === 'string' ? new File([text], name) : [];
  });
  if (files.length < names.length) {
    raftarium.showProblems([{ kind: 'not-kept', files: names.join(', ') }]);
    return false;
  }
  if (!(await openUserFiles(raftarium, files))) return false;
  const { goToTraceCluster, setTraceNoDisk } = await import('../store/open-traces.js');
  const withDisk = raftarium.run();
  if (noDisk && isRecordedRun(withDisk)) await setTraceNoDisk(raftarium, withDisk, true);
  const opened = raftarium.run();
  if (!isRecordedRun(opened)) return false;
  await goToTraceCluster(raftarium, opened, cluster);
  const run = raftarium.run();
  // Repeats the user's actions.
  await loadWithProgress(raftarium, new SavedRunReplayer(run).play(branches));
  raftarium.goToBranch(run.branches[branch]?.id ?? 0);
  raftarium.seekEvent(events);
  if (detour !== null) await restoreStoredDetour(raftarium, detour);
  // That tab shows the difference from the recorded run.
  if (branch > 0) raftarium.selectTab('inspect');
  return true;
}
