import type { LogQuestion, LeaderTenure } from '../log-question.js';
import { currentTermOf } from './log-shape.js';
import {
  canWin,
  commonPrefixLength,
  isPrefixOf,
  logOf,
  logsAfterTenure,
  planTenure,
  serversOf,
  type TermLogs,
} from '../term-logs.js';

/**
 * Rewrites tenures so that each follower gets its entries from the first leader that has them, unless that would change
 * a later election. The search copies entries as late as possible, which looks artificial.
 */
export function withEarliestReplication(
  question: LogQuestion,
  found: readonly LeaderTenure[],
): readonly LeaderTenure[] {
  let tenures = found;
  let logs: TermLogs = question.logs.map(() => []);
  for (const [i, { leader }] of found.entries()) {
    for (const [follower, goal] of question.logs.entries()) {
      const tenure = tenures[i] as LeaderTenure;
      const after = logsAfterTenure(logs, tenure);
      const upTo = commonPrefixLength(goal, logOf(after, leader));
      if (upTo <= commonPrefixLength(goal, logOf(after, follower))) continue;
      const earlier = { ...tenure, sentUpTo: tenure.sentUpTo.with(follower, upTo) };
      tenures = replan(question, tenures.with(i, earlier)) ?? tenures;
    }
    logs = logsAfterTenure(logs, tenures[i] as LeaderTenure);
  }
  return tenures;
}

/**
 * Replays edited tenures, recomputing the voters and dropping sends that change no log. Returns null if a leader can no
 * longer win, or if the final logs differ from the question's.
 */
function replan(
  question: LogQuestion,
  tenures: readonly LeaderTenure[],
): readonly LeaderTenure[] | null {
  let logs: TermLogs = question.logs.map(() => []);
  const planned: LeaderTenure[] = [];
  for (const { term, leader, appended, sentUpTo } of tenures) {
    const absent = serversOf(logs).filter((server) => currentTermOf(question, server) < term);
    if (!canWin(logs, leader, absent)) return null;
    const sendUpTo = (server: number) => (absent.includes(server) ? 0 : (sentUpTo[server] ?? 0));
    const tenure = planTenure(logs, { term, leader, appended, sendUpTo, absent });
    planned.push(tenure);
    logs = logsAfterTenure(logs, tenure);
  }
  const isReached = question.logs.every(
    (goal, server) =>
      goal.length === logOf(logs, server).length && isPrefixOf(goal, logOf(logs, server)),
  );
  return isReached ? planned : null;
}
