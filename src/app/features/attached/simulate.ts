import { Run } from '../../../core/history/run.js';
import { inAllLanguages } from '../../../i18n/catalogs/in-all.js';
import { liveWords } from '../../../i18n/catalogs/live.js';
import { sameFaults } from '../../../external/trace-replay/same-faults.js';
import type { Attachment } from '../../store/attached/attachment.js';
import { outgrown, toFile } from '../../../formats/run-file.js';
import type { Raftarium } from '../../store/store.js';
import { formatMs } from '../../ui/terms.js';
import { KEY, pageAddress } from '../share/address.js';
import { writeSavedTab } from '../share/saved-tab.js';

/** Plays the real run's faults in a simulation in a new tab, so that both can be watched side by side. */
export function simulate(raftarium: Raftarium, attachment: Attachment): void {
  const { origin, differs } = sameFaults(attachment.chronicle, attachment.settings);
  const title = inAllLanguages(liveWords, ({ etcd }) => etcd.againTitle);
  const watch = inAllLanguages(liveWords, ({ etcd: words }) =>
    words.againWatch(
      differs === null
        ? words.sameLeaders
        : words.otherLeader(differs.leader, formatMs(differs.at)),
    ),
  );
  const file = toFile({
    run: new Run(origin).data(),
    view: { branch: 0, events: 0, time: 0, speed: 1, selected: null },
    subject: { name: null, title, watch, expect: null },
  });
  const problems = outgrown(file);
  if (problems.length > 0) raftarium.complain(problems);
  else if (!openTab(file)) attachment.tell({ kind: 'no-tab' });
}

/** Hands the run over in session storage, which a new tab inherits and which holds longer runs than a link. */
function openTab(file: string): boolean {
  try {
    writeSavedTab({ playing: true, run: file, url: '', previousRun: null, detour: null });
    const tab = window.open(`${pageAddress()}${window.location.search}`);
    sessionStorage.removeItem(KEY);
    return tab !== null;
  } catch {
    return false;
  }
}
