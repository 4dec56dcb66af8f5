import type { Origin } from '../../src/core/simulation/world.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import type { LogQuestion, PossibleLogs } from '../../src/teaching/log-questions/log-question.js';
import { freePlayFromTenures } from '../../src/teaching/log-questions/witness/witness-scenario.js';

export const logsFromDigits = (text: string): number[][] =>
  text.split('|').map((log) => Array.from(log, Number));

/** The start of the run that "Continue from here" opens. */
export function continuedOrigin(question: LogQuestion): Origin {
  const { tenures } = answerLogQuestion(question) as PossibleLogs;
  return freePlayFromTenures(question, tenures).run.origin;
}
