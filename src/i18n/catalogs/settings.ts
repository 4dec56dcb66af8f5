import { enSettings, type SettingsWords } from '../en/settings.js';
import type { Language } from '../languages.js';
import { zhSettings } from '../zh/settings.js';

/** Loaded with the fields for settings. */
export const settingsWords: Readonly<Record<Language, SettingsWords>> = {
  en: enSettings,
  zh: zhSettings,
};
