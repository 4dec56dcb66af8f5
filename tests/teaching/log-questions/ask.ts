import { answerLogQuestion } from '../../../src/teaching/log-questions/solver/answer-log-question.js';
import type {
  ImpossibleLogs,
  LogQuestion,
  PossibleLogs,
} from '../../../src/teaching/log-questions/log-question.js';
import { parseLogs } from '../../../src/teaching/log-questions/reader/parse-logs.js';
import { serverName } from '../../../src/teaching/log-questions/term-logs.js';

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

/** One line that `parseLogs` reads as the same question: `1 1 2 | 1 1 | - | currentTerm: 3 | leader: S1`. */
export function formatLogs({ logs, currentTerms, leader, crashed = [] }: LogQuestion): string {
  // The comma keeps a lone 12 from being read as 1 2.
  const formatted = logs.map((log) => log.join(' ').replace(/^\d\d$/, '$&,') || '-');
  return [
    ...formatted,
    ...(currentTerms === undefined
      ? []
      : [
          `currentTerm: ${[currentTerms]
            .flat()
            .map((term) => term ?? '-')
            .join(' ')}`,
        ]),
    ...(leader === undefined ? [] : [`leader: ${serverName(leader)}`]),
    ...(crashed.length === 0 ? [] : [`crashed: ${crashed.map(serverName).join(' ')}`]),
  ].join(' | ');
}

/** Lists a question's unread text, as in `S1 Alive: no`. */
export const unreadTextsOf = ({ unread = [] }: LogQuestion): readonly string[] =>
  unread.map(({ server, column, text }) =>
    [server === undefined ? [] : serverName(server), column === undefined ? [] : `${column}:`, text]
      .flat()
      .join(' '),
  );

/** Returns the logs of a text with the kinds of its notes, `unread` or `completed` if it raises a question, or else its problem. */
export function summarizeReading(text: string): string {
  const parsed = parseLogs(text);
  if ('problem' in parsed) return `${parsed.problem.kind} in line ${parsed.problem.line}`;
  const unread = parsed.question.unread ? ['unread'] : [];
  const added = parsed.question.added ? ['completed'] : [];
  return [
    formatLogs(parsed.question),
    ...unread,
    ...parsed.notes.map(({ kind }) => kind),
    ...added,
  ].join('; ');
}
