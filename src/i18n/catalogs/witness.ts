import type {
  LogDemoWordsWithRoundText,
  LogDemoWords,
} from '../../teaching/log-questions/witness/witness-scenario.js';
import { roundPhrases } from '../describe/log-answers.js';
import { enWitness } from '../en/witness.js';
import type { Language } from '../languages.js';
import { formatPhrases } from '../phrases.js';
import { zhWitness } from '../zh/witness.js';
import { logAnswerWords } from './log-answers.js';

/** Adds `round`, which describes one leader's term with the same sentences as the answer about the logs. */
const withRounds = (language: Language, words: LogDemoWords): LogDemoWordsWithRoundText => ({
  ...words,
  round(round) {
    const table = logAnswerWords[language];
    const phrases = roundPhrases(round.logsBefore, round);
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
export const logDemoScenarioWords: Readonly<Record<Language, LogDemoWordsWithRoundText>> = {
  en: withRounds('en', enWitness),
  zh: withRounds('zh', zhWitness),
};
