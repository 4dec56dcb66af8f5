/* Runs before the first paint. Applies the theme, and decides whether the main scripts are requested at once. */
import type { Preferences } from '../store/state/preferences.js';
import { recordEarlyVisit } from './early-visit.js';
import { requestMainScripts } from './file-requests.js';

/**
 * If the server took longer than this to respond, the scripts come after the prerendered picture anyway. Then their
 * download starts at once, and only their execution waits.
 */
const FAST_RESPONSE_MS = 50;

const query = new URLSearchParams(location.search);
const isHomePage =
  parent === window &&
  !location.hash &&
  !['play', 'speed', 'parts', 'present', 'lesson'].some((option) => query.has(option)) &&
  new URL(document.baseURI).pathname === location.pathname.replace(/index\.html$/, '');
// Links and frames request their scripts before anything reads from storage, which is slow.
if (!isHomePage) requestMainScripts();

const preferences = readStoredPreferences();
applyAppearance(preferences);

// Only a first visit shows prerendered servers. Its scripts wait, because they would delay that picture.
const isFirst =
  !isTabSaved() &&
  isHomePage &&
  preferences.newcomer !== false &&
  !matchMedia('(prefers-reduced-motion: reduce)').matches;
if (!isFirst || document.hidden || responseDelayMs() > FAST_RESPONSE_MS) requestMainScripts();

const language = query.get('lang') ?? preferences.language ?? navigator.language.slice(0, 2);
recordEarlyVisit({ isFirst, language: language === 'zh' ? 'zh' : 'en' });

/** Reads the preferences without validating them, which the main scripts do later. */
function readStoredPreferences(): Partial<Preferences> {
  try {
    return JSON.parse(localStorage.getItem('raftarium.preferences') ?? '{}') ?? {};
  } catch {
    // If storage is blocked, the defaults apply.
    return {};
  }
}

/** Applies the theme and text size, so that a dark page does not start with a white flash. */
function applyAppearance({ theme, text }: Partial<Preferences>): void {
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  const { style, dataset } = document.documentElement;
  dataset['theme'] = query.get('theme') ?? theme ?? (isDark ? 'dark' : 'light');
  style.setProperty('--text-scale', `${text ?? 1}`);
}

function isTabSaved(): boolean {
  try {
    return ['raftarium.run', 'raftarium.presenting'].some((key) => key in sessionStorage);
  } catch {
    // If storage is blocked, nothing is saved.
    return false;
  }
}

/** Returns the time from the page's request to its first byte. A busy processor does not lengthen it. */
function responseDelayMs(): number {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return navigation === undefined ? 0 : navigation.responseStart - navigation.requestStart;
}
