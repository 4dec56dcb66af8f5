import { loadAllLanguages } from '../../src/i18n/languages.js';

// The page loads its language before it plays a run, because playback waits for headlines to be read.
await loadAllLanguages();
