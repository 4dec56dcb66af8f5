import type { Preferences } from '../../src/app/store/state/preferences.js';

/** The settings of a returning visitor. */
export const returningVisitorPreferences: Preferences = {
  theme: 'light',
  language: 'en',
  text: 1,
  letterKeys: true,
  skipQuiet: true,
  stepSize: 'round',
  inspectDetails: false,
  newcomer: false,
};
