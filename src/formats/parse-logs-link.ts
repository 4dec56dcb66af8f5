import { LOG_ANSWER_NAMES, type LogSheet } from '../teaching/log-questions/log-sheet.js';
import {
  numbersToCurrentTerms,
  parseCurrentTerm,
  questionOf,
} from '../teaching/log-questions/question-of.js';
import { tidyCommand } from '../teaching/log-questions/typed-commands.js';

const numbersIn = (text: string | null) =>
  text === null || text === '-' ? [] : text.split(',').map(Number);

const decodeCommand = (text: string): string =>
  tidyCommand(text.replaceAll(/%2[5CF]/g, (sign) => decodeURIComponent(sign)));

/** The inverse of `formatLogSheetHash`. The question can be damaged or beyond the limits. */
export function parseLogSheetHash(hash: string): LogSheet {
  const params = new URLSearchParams(hash.slice(1));
  const serversIn = (name: string) => numbersIn(params.get(name)).map((number) => number - 1);
  const [index] = numbersIn(params.get('differ'));
  const question = questionOf({
    logs: (params.get('logs') ?? '').split('/').map(numbersIn),
    currentTerms: numbersToCurrentTerms(
      params.get('terms')?.split(',').map(parseCurrentTerm) ?? [],
    ),
    firstIndex: numbersIn(params.get('first'))[0],
    leader: serversIn('leader')[0],
    crashed: [...new Set(serversIn('crashed'))],
    names: params.get('names')?.split(','),
    commands: params
      .get('commands')
      ?.split('/')
      .map((log) => log.split(',').map(decodeCommand)),
    differentCommands:
      index === undefined ? undefined : { index, servers: serversIn('differ').slice(1) },
  });
  const hidden = LOG_ANSWER_NAMES.filter((name) => params.get('hide')?.split(',').includes(name));
  return { question, hidden };
}
