import type { ScenarioName } from '../../teaching/scenarios/scenario-names.js';
import type { BuiltInTraceName } from '../../teaching/scenarios/built-in-trace-loaders.js';
import type { LessonName } from '../../teaching/scenarios/lesson-names.js';
import { LAST_RUN_STORAGE_KEY } from '../store/util/browser-storage.js';
import { isEmbedded } from '../ui/is-embedded.js';

export const RUN_HASH_PREFIX = '#run=';
const SCENARIO_HASH_PREFIX = '#scenario=';
export const LESSON_HASH_PREFIX = '#lesson=';
/** Starts the hash of a comparison. The name of a capability follows. */
export const COMPARISON_HASH_PREFIX = '#comparison=';
/** Starts the hash of a question about logs: `#logs=1,1,2/1,1/1,3&hide=safe`. */
export const LOGS_HASH_PREFIX = '#logs=';
/** Starts the hash of an exercise. The code of an assignment follows. */
export const EXERCISE_HASH_PREFIX = '#exercise=';
/** Starts the hash of a learner's question. The question's name follows. */
export const QUESTION_HASH_PREFIX = '#question=';
/** The query parameter for the URL of a lesson's file. */
export const LESSON_URL_PARAM = 'lesson';
/** Starts the hash that opens recorded runs. Their URLs follow, separated by commas. */
export const TRACE_HASH_PREFIX = '#trace=';
/** Starts the hash of a class's link: `#class=lesson/leader,scenario/figure-8&at=2`. */
export const CLASS_HASH_PREFIX = '#class=';

/** The page's URL without a scenario, a lesson, a query or a hash. */
export function pageBaseUrl(): string {
  return `${documentBaseUrl()}${indexFileName()}`;
}

/** Returns `index.html` if the site was opened with it, because some hosts serve nothing at a folder's address. */
function indexFileName(): string {
  return isSite() && window.location.pathname.endsWith('/index.html') ? 'index.html' : '';
}

/** Returns the URL of the site's folder, or of the single file. */
function documentBaseUrl(): string {
  const { origin, pathname, protocol } = new URL(document.baseURI);
  return `${protocol === 'file:' ? 'file://' : origin}${pathname}`;
}

/** True if the page is a site with a folder for each scenario, not a single file. */
function isSite(): boolean {
  return document.querySelector('base') !== null;
}

export const scenarioUrl = (name: ScenarioName | BuiltInTraceName): string =>
  urlOfName(name, 'scenario/', SCENARIO_HASH_PREFIX);

export const lessonUrl = (name: LessonName): string =>
  urlOfName(name, 'lesson/', LESSON_HASH_PREFIX);

/** Returns the URL of built-in content, which is a folder on a site, or a hash if the page is a single file. */
function urlOfName(name: string, folderName: string, hashPrefix: string): string {
  return isSite()
    ? `${documentBaseUrl()}${folderName}${name}/${indexFileName()}`
    : `${pageBaseUrl()}${hashPrefix}${name}`;
}

/** Returns the scenario name in a URL, or null if there is none. The name is not validated. */
export function scenarioNameInUrl(url: UrlParts = window.location): string | null {
  return nameInUrl(url, 'scenario/', SCENARIO_HASH_PREFIX);
}

export function lessonNameInUrl(url: UrlParts = window.location): string | null {
  return nameInUrl(url, 'lesson/', LESSON_HASH_PREFIX);
}

/** The URL after `?lesson=`, of a lesson, challenge or class on another server; null if there is none. */
export function remoteLessonUrl({ search }: Pick<URL, 'search'> = window.location): string | null {
  // Punctuation after the file's name belongs to the sentence around the link.
  return (
    new URLSearchParams(search).get(LESSON_URL_PARAM)?.replace(/(?<=\.json)[\s>\p{P}]+$/u, '') ??
    null
  );
}

type UrlParts = Pick<URL, 'hash' | 'href'>;

/** A name from a folder of the site, or from the hash. */
function nameInUrl(
  { hash, href }: UrlParts,
  folderName: string,
  hashPrefix: string,
): string | null {
  if (hash.startsWith(hashPrefix)) return hash.slice(hashPrefix.length);
  const folder = `${documentBaseUrl()}${folderName}`;
  if (!isSite() || !href.startsWith(folder)) return null;
  return /^[^/?#]+/.exec(href.slice(folder.length))?.[0] ?? null;
}

/** True if the URL names a run or real nodes. */
export const hasRunInUrl = (): boolean =>
  /^#(run|attach|trace|class|comparison|logs|exercise|question)=/.test(window.location.hash) ||
  [scenarioNameInUrl(), lessonNameInUrl(), remoteLessonUrl()].some((name) => name !== null);

/** True if the URL names a run or real nodes, or if the tab's storage has a run. */
export function hasRunToOpen(): boolean {
  try {
    return (
      hasRunInUrl() || (!isEmbedded() && sessionStorage.getItem(LAST_RUN_STORAGE_KEY) !== null)
    );
  } catch {
    // The browser forbids storage.
    return false;
  }
}
