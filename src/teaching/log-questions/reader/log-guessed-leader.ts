/* Keeps the answer "cannot occur" from resting on a role that the reader only guessed. */
import {
  LOG_QUESTION_LIMITS,
  type GuessedLeader,
  type LogQuestion,
  type ParsedLogs,
} from '../log-question.js';
import { findTenuresProducingLogs } from '../solver/log-history.js';

export const canOccur = (question: LogQuestion): boolean =>
  !('kind' in findTenuresProducingLogs(question));

function withoutGuess({ leader, ...question }: LogQuestion, guess: GuessedLeader): LogQuestion {
  const { logs, currentTerms: term } = question;
  if (!guess.givesAllTerms || typeof term !== 'number') return question;
  const currentTerms = logs.map((_, server) =>
    server === leader ? term : LOG_QUESTION_LIMITS.maxTerm,
  );
  return { ...question, currentTerms };
}

/** Refuses logs that can occur only without their guessed leader. A guessed crash never makes logs impossible. */
export function checkGuessedLeader(parsed: ParsedLogs): ParsedLogs {
  if ('problem' in parsed) return parsed;
  const { question, notes, guessedLeader: guess } = parsed;
  return guess && !canOccur(question) && canOccur(withoutGuess(question, guess))
    ? { problem: { kind: 'unclear-leader', line: guess.line, text: guess.text } }
    : { question, notes };
}
