import { Run } from '../../../../core/history/run.js';
import { inAllLanguages } from '../../../../i18n/catalogs/in-all-languages.js';
import { liveClusterWords } from '../../../../i18n/catalogs/live-cluster.js';
import { simulatedCounterpartOf } from '../../../../external/trace-replay/simulate-same-faults.js';
import type { ClusterAttachment } from '../../../store/live-cluster/cluster-attachment.js';
import { findReopenProblems, formatRunFile } from '../../../../formats/run-file.js';
import type { Raftarium } from '../../../store/store.js';
import { formatMs } from '../../../ui/formatting.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import { writeSavedBrowserTab } from '../../../store/runs/saved-browser-tab.js';
import {
  LAST_RUN_STORAGE_KEY,
  readStored,
  writeStored,
} from '../../../store/util/browser-storage.js';

/** Plays the real run's faults in a simulation in a new tab, so that both can be watched side by side. */
export function simulateLiveFaultsInNewTab(
  raftarium: Raftarium,
  attachment: ClusterAttachment,
): void {
  const { origin, differs } = simulatedCounterpartOf(attachment.run, attachment.settings);
  const title = inAllLanguages(liveClusterWords, ({ etcd }) => etcd.againTitle);
  const watch = inAllLanguages(liveClusterWords, ({ etcd: words }) =>
    words.againWatch(
      differs === null
        ? words.sameLeaders
        : words.otherLeader(differs.leader, formatMs(differs.at)),
    ),
  );
  const file = formatRunFile({
    run: new Run(origin).toData(),
    view: { branch: 0, events: 0, time: 0, speed: 1, selected: null },
    runDescription: { name: null, title, watch, expect: null },
  });
  const problems = findReopenProblems(file);
  if (problems.length > 0) raftarium.showProblems(problems);
  else if (!openTab(file)) attachment.showNotice({ kind: 'no-tab' });
}

/**
 * Opens a run in a new tab. The run is passed in session storage, which the tab inherits and which holds longer runs
 * than a link.
 */
function openTab(file: string): boolean {
  // Open the run paused, so that the headline shows its description.
  const saved = { playing: false, run: file, url: '', previousRun: null, modes: [] };
  const ownTab = readStored('session', LAST_RUN_STORAGE_KEY);
  if (!writeSavedBrowserTab(saved)) return false;
  const tab = window.open(`${pageBaseUrl()}${window.location.search}`);
  writeStored('session', LAST_RUN_STORAGE_KEY, ownTab);
  return tab !== null;
}
