import { recordingNames } from '../../../teaching/scenarios/recordings.js';
import { ATTACH } from '../../store/attached/hash.js';
import type { Raftarium } from '../../store/store.js';
import { isFramed } from '../../ui/is-embedded.js';
import { isApart } from '../../ui/has-side-panel.js';
import { CLASS, fileAsked, HASH, lessonAsked, scenarioAsked, TRACE } from './address.js';
import { takeSavedTab, type SavedTab } from './saved-tab.js';
import { reopen } from './reopen.js';
import { loadScenarios } from '../scenarios/lazy.js';
import { loadPresenter } from '../presenter/lazy.js';
import { openServed, openFrom, openLink } from './open-files.js';
import { loadLesson } from '../lesson/lazy.js';

/**
 * After a reload, opens the previous run; otherwise the run in the address, or the last one of this tab. Returns
 * whether there was one. Real nodes in the address are offered as well.
 */
export async function openLast(raftarium: Raftarium): Promise<boolean> {
  if (isFramed()) return openAddress(raftarium);
  offerAddress(raftarium);
  const [visit] = performance.getEntriesByType('navigation');
  const isReload = visit !== undefined && 'type' in visit && visit.type !== 'navigate';
  const last = takeSavedTab();
  const comesBack = isReload && last !== null && canRestore(last);
  if (!comesBack && (await openAddress(raftarium))) return true;
  if (last === null) return false;
  // Problems with the address are also shown beside the previous run.
  const { problems, sheet } = raftarium.store.getState();
  const recording = comesBack ? recordingCalled(scenarioAsked()) : undefined;
  const isOpen = await reopen(raftarium, last);
  raftarium.complain(problems);
  if (raftarium.store.getState().sheet === null && sheet !== null) raftarium.unfold(sheet);
  if (isOpen && recording !== undefined) (await loadScenarios()).introduce(raftarium, recording);
  // A run without an address was handed over by another tab, so its description is new.
  if (isOpen && last.url === '' && isApart()) raftarium.turnTo('subject');
  const { hash } = window.location;
  if (isOpen && hash.startsWith(CLASS)) (await loadPresenter()).resumeClass(raftarium, hash);
  return isOpen;
}

/** Offers to attach the page to the real nodes in an address. */
export function offerAddress(raftarium: Raftarium): void {
  const { hash } = window.location;
  if (hash.startsWith(ATTACH)) raftarium.offer(hash.slice(ATTACH.length).replaceAll(/%2C/gi, ','));
}

/** A run is removed from the address once it is open, since it will soon differ from the link. */
export async function openAddress(
  raftarium: Raftarium,
  address: URL | Location = window.location,
): Promise<boolean> {
  const { hash, pathname, search } = address;
  if (hash.startsWith(HASH)) {
    window.history.replaceState(null, '', `${pathname}${search}`);
    return openLink(raftarium, hash.slice(HASH.length));
  }
  if (hash.startsWith(TRACE)) {
    window.history.replaceState(null, '', `${pathname}${search}`);
    return openFrom(raftarium, hash.slice(TRACE.length).split(',').map(decoded));
  }
  if (hash.startsWith(CLASS)) return (await loadPresenter()).openClass(raftarium, hash);
  const lesson = lessonAsked(address);
  if (lesson !== null) return (await loadLesson()).takeNamed(raftarium, lesson);
  const name = scenarioAsked(address);
  if (name === null) {
    const file = fileAsked(address);
    return file !== null && openServed(raftarium, file);
  }
  // A lecture begins when the lecturer is ready.
  const { presenting } = raftarium.store.getState();
  const plays =
    !presenting && !isFramed() && !window.matchMedia('(prefers-reduced-motion: reduce)').matches;
  const recording = recordingCalled(name);
  if (recording === undefined) return (await loadScenarios()).openNamed(raftarium, name, plays);
  const { openRecording } = await loadScenarios();
  return openRecording(raftarium, recording, plays);
}

function canRestore({ url, run }: SavedTab): boolean {
  if (url !== window.location.href) return false;
  // A recording that was not saved in time is still at its address.
  if (typeof run !== 'string') return run.packed !== null;
  // A lesson from another server may have been corrected, so it is fetched again.
  return !(isLesson(run) && fileAsked() !== null);
}

const recordingCalled = (name: string | null) => recordingNames.find((one) => one === name);

/** Whether a saved run is a lesson. */
const isLesson = (file: string) => /^ {2}"steps": /m.test(file);

/** An address as it was before someone put it into another one. */
function decoded(written: string): string {
  try {
    return decodeURIComponent(written);
  } catch {
    return written;
  }
}
