import type { ScenarioName } from '../../../teaching/scenarios/names.js';
import type { RecordingName } from '../../../teaching/scenarios/recordings.js';
import { isFramed } from '../../ui/is-embedded.js';

/** Precedes a run in the hash of a link, or the name of a scenario. */
export const HASH = '#run=';
const SCENARIO = '#scenario=';
/** Precedes the name of a lesson. */
const LESSON = '#lesson=';
/** The option for the address of a lesson's file. */
export const FILE = 'lesson';
/** Precedes the addresses of recorded runs, separated by commas. */
export const TRACE = '#trace=';
/** Precedes the order of a class in the hash of a link: `#class=lesson/leader,scenario/figure-8&at=2`. */
export const CLASS = '#class=';
/** The key of the last run in the tab's storage. */
export const KEY = 'raftarium.run';

/** The page's own address, without a scenario, a lesson or a hash. */
export function pageAddress(): string {
  const { origin, pathname, protocol } = new URL(document.baseURI);
  return `${protocol === 'file:' ? 'file://' : origin}${pathname}`;
}

/** True if the page is a site with a folder for each scenario, not a single file. */
function isSite(): boolean {
  return document.querySelector('base') !== null;
}

/** The address of a scenario: its folder on a site, or a hash for a single file. */
export function scenarioAddress(name: ScenarioName | RecordingName): string {
  return isSite() ? `${pageAddress()}scenario/${name}/` : `${pageAddress()}${SCENARIO}${name}`;
}

/** The name of the scenario in an address as the user wrote it, or null. */
export function scenarioAsked(address: Address = window.location): string | null {
  return nameIn(address, 'scenario/', SCENARIO);
}

/** The same for a lesson. */
export function lessonAsked(address: Address = window.location): string | null {
  return nameIn(address, 'lesson/', LESSON);
}

/** The address of a lesson or challenge on another server, after `?lesson=`; null if there is none. */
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

/** True if there is something to open: a run or real nodes in the address, or a run in the tab's storage. */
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
