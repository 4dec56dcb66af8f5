/*
 * Logs that start at index 10 have nine earlier entries, whose terms are not given. The answers assume that all servers
 * share them. Shared entries change no comparison of two logs, so the solver leaves them out. A run needs them.
 */
import { EARLIER_COMMAND } from '../../core/history/placeholder-command.js';
import type { LeaderTenure, LogQuestion, PossibleLogs } from './log-question.js';
import { questionOf } from './question-of.js';
import { knownTermsOf, serversOf } from './term-logs.js';
import { typedCommandAt } from './typed-commands.js';

export const countEarlierEntries = ({ firstIndex = 1 }: LogQuestion): number =>
  Math.max(0, firstIndex - 1);

/** Logs, with the parts of their answer from which runs are made. */
export interface LogHistory extends Pick<PossibleLogs, 'tenures' | 'nextTerm'> {
  readonly question: LogQuestion;
}

/**
 * Returns the logs from index 1, and tenures that produce them. The first leader appends the earlier entries, and sends
 * them to every server. If a server's currentTerm is too low for that, they get a tenure of their own.
 */
export function withEarlierEntries(
  question: LogQuestion,
  { tenures, nextTerm }: PossibleLogs,
): LogHistory {
  const count = countEarlierEntries(question);
  if (count === 0) return { question, tenures, nextTerm };
  const { logs } = question;
  const term = Math.min(tenures[0]?.term ?? 1, ...knownTermsOf(question));
  const own: LeaderTenure = {
    term,
    leader: 0,
    voters: serversOf(logs),
    appended: 0,
    sentUpTo: logs.map(() => 0),
  };
  const [first = own, ...later] = tenures[0]?.term === term ? tenures : [own, ...tenures];
  const afterEarlier = <Item>(earlier: Item, given: readonly Item[]): Item[] => [
    ...Array<Item>(count).fill(earlier),
    ...given,
  ];
  const commands = logs.map((log, server) =>
    log.map((_, i) => typedCommandAt(question, { server, index: i + 1 })),
  );
  return {
    question: questionOf({
      ...question,
      firstIndex: 1,
      logs: logs.map((log) => afterEarlier(term, log)),
      commands: commands.map((given) => afterEarlier(EARLIER_COMMAND, given)),
    }),
    tenures: [
      {
        ...first,
        appended: count + first.appended,
        sentUpTo: first.sentUpTo.map((index, server) =>
          server === first.leader ? 0 : count + index,
        ),
      },
      ...later.map((tenure) => ({
        ...tenure,
        sentUpTo: tenure.sentUpTo.map((index) => index && count + index),
      })),
    ],
    nextTerm: Math.max(nextTerm, term + 1),
  };
}
