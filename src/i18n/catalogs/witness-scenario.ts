import type { LogQuestion, Round } from '../../teaching/log-questions/log-question.js';
import {
  buildWitnessScenario,
  type WitnessFuture,
} from '../../teaching/log-questions/witness-scenario.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { enWitness } from '../en/witness.js';
import { zhWitness } from '../zh/witness.js';

/** The story of how a question's logs occur, or of a `future` that follows them. Its text is in all languages. */
export const scenarioFromRounds = (
  question: LogQuestion,
  rounds: readonly Round[],
  future?: WitnessFuture,
): ScenarioDocument =>
  buildWitnessScenario({ en: enWitness, zh: zhWitness }, question, rounds, future);
