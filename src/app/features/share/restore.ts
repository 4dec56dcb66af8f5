import type { Run } from '../../../core/history/run.js';
import type { ScenarioDocument } from '../../../teaching/scenarios/document.js';
import { outgrown, toFile } from '../../../formats/run-file.js';
import { documentBefore, documentOf } from '../../store/run-document.js';
import { toLink } from '../../../formats/link.js';
import type { Raftarium } from '../../store/store.js';
import { isFramed } from '../../ui/is-embedded.js';
import { FILE, HASH, lessonAsked, pageAddress, scenarioAddress, TRACE } from './address.js';
import { offerAddress, openAddress } from './open-address.js';
import { detourOf } from './stored-detour.js';
import { leftFiles, type LeftFiles } from './kept-files.js';
import { writeSavedTab, type SavedTab } from './saved-tab.js';
import { servedAddress } from './served.js';
import { takeFiles } from './take-files.js';
import { isVisit, keepVisits } from './browser-history.js';

/** A link to this run; null if it would be too long. */
export async function linkTo(document: ScenarioDocument): Promise<string | null> {
  // In a frame, a remote lesson is linked by its URL, so that later corrections still reach it.
  const served = isFramed() && document.says === undefined ? servedAddress(document) : null;
  if (served !== null) return served;
  const text = await toLink(document);
  return text === null ? null : `${pageAddress()}${HASH}${text}`;
}

/**
 * Opens runs when the URL changes. Outside a frame, it also shows the open scenario in the address bar, and saves the
 * run in the tab when the page is left.
 */
export function keepRun(raftarium: Raftarium): void {
  takeFiles(raftarium);
  if (!isFramed()) keepVisits(raftarium);
  window.addEventListener('hashchange', ({ newURL }) => {
    // Back and Forward lead to runs that the page still has.
    if (isVisit(window.history.state)) return;
    if (!isFramed()) offerAddress(raftarium);
    // Opening a run can change the address again in the meantime.
    void openAddress(raftarium, new URL(newURL));
  });
  // Handles a link that was entered before this module loaded. An opened link has been removed from the URL.
  const isNew = [HASH, TRACE].some((start) => window.location.hash.startsWith(start));
  if (isNew) void openAddress(raftarium);
  if (isFramed()) return;
  if (lessonAsked() === null) nameSubject(raftarium);
  raftarium.store.subscribe(({ subject }, before) => {
    const isOther = (['name', 'title'] as const).some(
      (one) => subject?.[one] !== before.subject?.[one],
    );
    if (isOther) nameSubject(raftarium);
  });
  window.addEventListener('pagehide', () => save(raftarium));
  warnWhenFull(raftarium);
}

/** Saves the last run in the tab. Returns what was saved, or null if there is no room for it. */
function save(raftarium: Raftarium): string | LeftFiles | null {
  const { playing } = raftarium.store.getState();
  try {
    // A recorded run can only be restored from its files.
    const run = leftFiles(raftarium) ?? toFile(documentOf(raftarium));
    const last = {
      playing,
      run,
      url: window.location.href,
      previousRun: null,
      detour: detourOf(raftarium),
    };
    writeSavedTab(last);
    saveBefore(raftarium, last);
    return run;
  } catch {
    return null;
  }
}

/** Adds the previous run, if there is room for both. */
function saveBefore(raftarium: Raftarium, last: SavedTab): void {
  const before = documentBefore(raftarium);
  if (before === null) return;
  try {
    writeSavedTab({ ...last, previousRun: toFile(before) });
  } catch {
    // The current run is already saved.
  }
}

/**
 * Warns once if a reload would lose the run, because storage is full or the run is too long. A warning when the page is
 * left would be too late.
 */
function warnWhenFull(raftarium: Raftarium): void {
  let warned: Run | null = null;
  let check: ReturnType<typeof setTimeout> | undefined;
  let known = 0;
  raftarium.store.subscribe(({ branch: { actions, tip } }) => {
    const size = actions.length + Math.floor(tip.world.events / MANY);
    if (size === known) return;
    known = size;
    clearTimeout(check);
    check = setTimeout(() => {
      const run = raftarium.run();
      if (run === warned) return;
      const kept = save(raftarium);
      // Files of a recorded run are as long as they were when they were opened.
      const problems = typeof kept === 'string' ? outgrown(kept) : [];
      if (kept !== null && problems.length === 0) return;
      warned = run;
      raftarium.complain(kept === null ? [{ kind: 'no-room' }] : problems);
    }, SETTLED);
  });
}

const SETTLED = 1000;
const MANY = 100_000;

/** Without a scenario, shows the page's base URL. */
function nameSubject(raftarium: Raftarium): void {
  const { subject, watched, lecture } = raftarium.store.getState();
  if (watched !== null || lecture !== null) return;
  const name = subject?.name ?? subject?.recording ?? null;
  const address = new URL(name === null ? pageAddress() : scenarioAddress(name));
  address.search = window.location.search;
  if (name !== null && address.searchParams.has(FILE)) address.searchParams.delete(FILE);
  window.history.replaceState(window.history.state, '', address);
}
