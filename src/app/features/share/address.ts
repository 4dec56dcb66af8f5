import type { ScenarioName } from '../../../teaching/scenarios/names.js';
import type { RecordingName } from '../../../teaching/scenarios/recordings.js';
import { isFramed } from '../../ui/is-embedded.js';

export const HASH = '#run=';
const SCENARIO = '#scenario=';
const LESSON = '#lesson=';
/** The query parameter for the URL of a lesson's file. */
export const FILE = 'lesson';
/** Followed by the URLs of recorded runs, separated by commas. */
export const TRACE = '#trace=';
/** Starts the hash of a lecture's link: `#class=lesson/leader,scenario/figure-8&at=2`. */
export const CLASS = '#class=';
/** A key of `sessionStorage`. */
export const KEY = 'raftarium.run';

/** The page's URL without a scenario, a lesson, a query or a hash. */
export function pageAddress(): string {
  const { origin, pathname, protocol } = new URL(document.baseURI);
  return `${protocol === 'file:' ? 'file://' : origin}${pathname}`;
}

/** True if the page is a site with a folder for each scenario, not a single file. */
function isSite(): boolean {
  return document.querySelector('base') !== null;
}

/** A scenario's folder on a site, or a hash for a single file. */
export function scenarioAddress(name: ScenarioName | RecordingName): string {
  return isSite() ? `${pageAddress()}scenario/${name}/` : `${pageAddress()}${SCENARIO}${name}`;
}

/** The name as the user wrote it, which may be unknown; null if there is none. */
export function scenarioAsked(address: Address = window.location): string | null {
  return nameIn(address, 'scenario/', SCENARIO);
}

export function lessonAsked(address: Address = window.location): string | null {
  return nameIn(address, 'lesson/', LESSON);
}

/** The URL after `?lesson=`, of a lesson or challenge on another server; null if there is none. */
export function fileAsked({ search }: Pick<URL, 'search'> = window.location): string | null {
  return new URLSearchParams(search).get(FILE);
}

type Address = Pick<URL, 'hash' | 'href'>;

/** A name from a folder of the site, or from the hash. */
function nameIn({ hash, href }: Address, place: string, word: string): string | null {
  if (hash.startsWith(word)) return hash.slice(word.length);
  const folder = `${pageAddress()}${place}`;
  if (!isSite() || !href.startsWith(folder)) return null;
  return /^[^/?#]+/.exec(href.slice(folder.length))?.[0] ?? null;
}

/** True if the URL names a run or real nodes, or if the tab's storage has a run. */
export function hasRun(): boolean {
  try {
    const asked =
      /^#(run|attach|trace|class)=/.test(window.location.hash) ||
      [scenarioAsked(), lessonAsked(), fileAsked()].some((name) => name !== null);
    return asked || (!isFramed() && sessionStorage.getItem(KEY) !== null);
  } catch {
    // The browser forbids storage.
    return false;
  }
}
