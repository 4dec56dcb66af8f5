import { upgradePreferences } from '../../../formats/migrations/records/preferences.js';
import type { Language } from '../../../i18n/languages.js';
import { readStoredFields, writeStored } from '../util/browser-storage.js';

export type Theme = 'light' | 'dark';

/** What one step plays: a round of messages, one message that matters, or one event of any kind. */
export const STEP_SIZES = ['round', 'message', 'event'] as const;
export type StepSize = (typeof STEP_SIZES)[number];

/** The user's settings for the page, saved in the browser. */
export interface Preferences {
  readonly theme: Theme;
  readonly language: Language;
  /** The factor by which text is enlarged. */
  readonly text: number;
  readonly letterKeys: boolean;
  /** True if quiet stretches are folded, and time runs faster while no messages are in flight. */
  readonly skipQuiet: boolean;
  readonly stepSize: StepSize;
  /** True if Inspect shows full details: a message's JSON, and all of a server's state. */
  readonly inspectDetails: boolean;
  /**
   * True if the page opens with the greeting, which offers a lesson. Accepting that offer sets it to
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
  const stored = upgradePreferences(readStoredFields('local', STORAGE_KEY));
  const { theme, language, text, letterKeys, skipQuiet, inspectDetails, newcomer } = stored;
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : browserTheme,
    language: language === 'en' || language === 'zh' ? language : browserLanguage,
    text: typeof text === 'number' && text >= 0.5 && text <= 3 ? text : 1,
    letterKeys: letterKeys !== false,
    skipQuiet: skipQuiet !== false,
    stepSize: STEP_SIZES.find((size) => size === stored['stepSize']) ?? 'round',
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
