import type { LogQuestion, LeaderRound } from '../log-question.js';
import { currentTermOf } from './log-shape.js';
import {
  canWin,
  commonPrefixLength,
  isPrefixOf,
  logOf,
  logsAfterRound,
  planRound,
  serversOf,
  type TermLogs,
} from '../term-logs.js';

/**
 * Rewrites rounds so that each follower gets its entries from the first leader that has them, unless that would change
 * a later election. The search copies entries as late as possible, which looks artificial.
 */
export function withEarliestReplication(
  question: LogQuestion,
  found: readonly LeaderRound[],
): readonly LeaderRound[] {
  let rounds = found;
  let logs: TermLogs = question.logs.map(() => []);
  for (const [i, { leader }] of found.entries()) {
    for (const [follower, goal] of question.logs.entries()) {
      const round = rounds[i] as LeaderRound;
      const after = logsAfterRound(logs, round);
      const upTo = commonPrefixLength(goal, logOf(after, leader));
      if (upTo <= commonPrefixLength(goal, logOf(after, follower))) continue;
      const earlier = { ...round, sentUpTo: round.sentUpTo.with(follower, upTo) };
      rounds = replan(question, rounds.with(i, earlier)) ?? rounds;
    }
    logs = logsAfterRound(logs, rounds[i] as LeaderRound);
  }
  return rounds;
}

/**
 * Replays edited rounds, recomputing the voters and dropping sends that change no log. Returns null if a leader can no
 * longer win, or if the final logs differ from the question's.
 */
function replan(
  question: LogQuestion,
  rounds: readonly LeaderRound[],
): readonly LeaderRound[] | null {
  let logs: TermLogs = question.logs.map(() => []);
  const planned: LeaderRound[] = [];
  for (const { term, leader, appended, sentUpTo } of rounds) {
    const absent = serversOf(logs).filter((server) => currentTermOf(question, server) < term);
    if (!canWin(logs, leader, absent)) return null;
    const sendUpTo = (server: number) => (absent.includes(server) ? 0 : (sentUpTo[server] ?? 0));
    const round = planRound(logs, { term, leader, appended, sendUpTo, absent });
    planned.push(round);
    logs = logsAfterRound(logs, round);
  }
  const isReached = question.logs.every(
    (goal, server) =>
      goal.length === logOf(logs, server).length && isPrefixOf(goal, logOf(logs, server)),
  );
  return isReached ? planned : null;
}
