import type { LogQuestion, Round } from '../../teaching/log-questions/log-question.js';
import {
  buildWitnessScenario,
  type WitnessFuture,
  type WitnessLanguage,
  type WitnessWords,
} from '../../teaching/log-questions/witness-scenario.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { roundsPhrases } from '../describe/log-answers.js';
import { enWitness } from '../en/witness.js';
import type { Language } from '../languages.js';
import { formatPhrases } from '../phrases.js';
import { zhWitness } from '../zh/witness.js';
import { logAnswerWords } from './log-answers.js';

/** A round has the same sentences as in the answer. */
const withRounds = (language: Language, words: WitnessWords): WitnessLanguage => ({
  ...words,
  round(round) {
    const table = logAnswerWords[language];
    const phrases = roundsPhrases(round.logsBefore, [round]).flat();
    return {
      title: formatPhrases(table, phrases.slice(0, 1)),
      why: formatPhrases(table, phrases.slice(1)),
    };
  },
});

const LANGUAGES: Readonly<Record<Language, WitnessLanguage>> = {
  en: withRounds('en', enWitness),
  zh: withRounds('zh', zhWitness),
};

/** The story of how a question's logs occur, or of a `future` that follows them. Its text is in all languages. */
export const scenarioFromRounds = (
  question: LogQuestion,
  rounds: readonly Round[],
  future?: WitnessFuture,
): ScenarioDocument => buildWitnessScenario(LANGUAGES, question, rounds, future);
