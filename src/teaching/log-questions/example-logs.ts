import type { LogQuestion } from './log-question.js';

const logsOf = (...logs: string[]) => logs.map((log) => log.split(' ').map(Number));

/** From "In Search of an Understandable Consensus Algorithm (Extended Version)", Ongaro and Ousterhout, 2014. */
export const EXAMPLE_LOGS = {
  'figure-6': {
    logs: logsOf('1 1 1 2 3 3 3 3', '1 1 1 2 3', '1 1 1 2 3 3 3 3', '1 1', '1 1 1 2 3 3 3'),
    leader: 0,
  },
  'figure-7': {
    logs: logsOf(
      '1 1 1 4 4 5 5 6 6 6',
      '1 1 1 4 4 5 5 6 6',
      '1 1 1 4',
      '1 1 1 4 4 5 5 6 6 6 6',
      '1 1 1 4 4 5 5 6 6 6 7 7',
      '1 1 1 4 4 4 4',
      '1 1 1 2 2 2 3 3 3 3 3',
    ),
    currentTerms: 8,
    leader: 0,
  },
  /** Part (c), in which entry 2 is on a majority and can still be lost. */
  'figure-8': { logs: logsOf('1 2 4', '1 2', '1 2', '1', '1 3') },
} as const satisfies Record<string, LogQuestion>;

/** True for an example itself, but not for equal logs that were typed or taken from a run. */
export const isExample = (question: LogQuestion): boolean =>
  Object.values<LogQuestion>(EXAMPLE_LOGS).includes(question);
