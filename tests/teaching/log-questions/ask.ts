import { answerLogQuestion } from '../../../src/teaching/log-questions/answer-log-question.js';
import type {
  ImpossibleLogs,
  LogQuestion,
  PossibleLogs,
} from '../../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../../src/teaching/log-questions/parse-logs.js';

export function questionOf(text: string): LogQuestion {
  const parsed = parseLogs(text);
  if ('problem' in parsed) throw new Error(`${text}: ${parsed.problem.kind}`);
  return parsed.question;
}

export function possibleAnswer(text: string): PossibleLogs {
  const answer = answerLogQuestion(questionOf(text));
  if (!answer.possible) throw new Error(`${text}: ${answer.reason.kind}`);
  return answer;
}

export function impossibleAnswer(text: string): ImpossibleLogs {
  const answer = answerLogQuestion(questionOf(text));
  if (answer.possible) throw new Error(`${text} can occur`);
  return answer;
}
