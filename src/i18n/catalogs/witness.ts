import type {
  LogDemoWordsWithTenureText,
  LogDemoWords,
} from '../../teaching/log-questions/witness/witness-scenario.js';
import { tenurePhrases } from '../describe/log-answers.js';
import { enWitness } from '../en/witness.js';
import type { Language } from '../languages.js';
import { formatPhrases } from '../phrases.js';
import { zhWitness } from '../zh/witness.js';
import { logAnswerWords } from './log-answers.js';

/** Adds `tenure`, which describes one leader's term with the same sentences as the answer about the logs. */
const withTenures = (language: Language, words: LogDemoWords): LogDemoWordsWithTenureText => ({
  ...words,
  tenure(tenure) {
    const table = logAnswerWords[language];
    const phrases = tenurePhrases(tenure.logsBefore, tenure);
    return {
      title: formatPhrases(table, phrases.slice(0, 1)),
      why: formatPhrases(table, phrases.slice(1)),
    };
  },
});

/**
 * The texts of the run that demonstrates an answer about logs. The run includes all languages, so that it can be
 * shared.
 */
export const logDemoScenarioWords: Readonly<Record<Language, LogDemoWordsWithTenureText>> = {
  en: withTenures('en', enWitness),
  zh: withTenures('zh', zhWitness),
};
