import type { Language } from '../../../i18n/languages.js';
import { readStoredFields, writeStored } from '../util/browser-storage.js';

export type Theme = 'light' | 'dark';

/** The user's settings for the page, saved in the browser. */
export interface Preferences {
  readonly theme: Theme;
  readonly language: Language;
  /** The factor by which text is enlarged. */
  readonly text: number;
  readonly letterKeys: boolean;
  /** True if quiet stretches are folded, and time runs faster while no messages are in flight. */
  readonly skipQuiet: boolean;
  /** True if steps also stop at heartbeats and lost messages. */
  readonly everyEvent: boolean;
  /** True if Inspect shows full details: a message's JSON, and all of a server's state. */
  readonly inspectDetails: boolean;
  /**
   * True if the page opens with the first-visit introduction, which offers lesson 1. Accepting that offer sets it to
   * false.
   */
  readonly newcomer: boolean;
}

const STORAGE_KEY = 'raftarium.preferences';

/**
 * Reads the saved preferences. A missing or invalid value gets a default, which for the theme and language comes from
 * the browser.
 */
export function readPreferences(): Preferences {
  const browserTheme = window.matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const browserLanguage = navigator.language.startsWith('zh') ? 'zh' : 'en';
  const { theme, language, text, letterKeys, skipQuiet, everyEvent, inspectDetails, newcomer } =
    readStoredFields('local', STORAGE_KEY);
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : browserTheme,
    language: language === 'en' || language === 'zh' ? language : browserLanguage,
    text: typeof text === 'number' && text >= 0.5 && text <= 3 ? text : 1,
    letterKeys: letterKeys !== false,
    skipQuiet: skipQuiet !== false,
    everyEvent: everyEvent === true,
    inspectDetails: inspectDetails === true,
    newcomer: newcomer !== false,
  };
}

/** Saves changed settings. If the browser forbids storage, they last as long as the tab. */
export function writePreferences(current: Preferences, before: Preferences): void {
  const changedKeys = (Object.keys(current) as (keyof Preferences)[]).filter(
    (key) => current[key] !== before[key],
  );
  const changes = Object.fromEntries(changedKeys.map((key) => [key, current[key]]));
  writeStored('local', STORAGE_KEY, { ...readStoredFields('local', STORAGE_KEY), ...changes });
}
