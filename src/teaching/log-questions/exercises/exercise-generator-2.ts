/*
 * Generator version 2, which existing links use. Its logs defeat the listed rules of thumb, but adding up each row
 * usually shows who can be elected.
 */
import { answerLogQuestion } from '../solver/answer-log-question.js';
import type { Assignment } from './exercise-assignment.js';
import { generateLogsUntilAccepted, type RandomIntegerGenerator } from './exercise-draws.js';
import {
  laterLogLacksMajorityEntry,
  countCopies,
  entriesInEveryElectableLog,
  entriesOnMajority,
  answersByRulesOfThumb,
  type RuleOfThumbName,
} from './exercise-rules-of-thumb.js';
import { areSameOptions, type TaskKind } from './exercise-task.js';
import { findStructuralLogFlaw } from '../solver/log-shape.js';
import { explainImpossibleElections } from '../solver/past-tenures.js';
import {
  compareLogs,
  electableServers,
  hasEntry,
  highestTermOf,
  isPrefixOfAnotherLog,
  majorityOf,
  serverName,
  type TermLogs,
} from '../term-logs.js';

const DRAWS = { occur: drawLookAlike, elect: drawElection, safe: drawSafety };

export const generateTaskLogsV2 = (
  roll: RandomIntegerGenerator,
  { servers }: Assignment,
  kind: TaskKind,
): TermLogs => DRAWS[kind](roll, servers);

/** Generates possible logs and a similar impossible "twin", and returns one of the two at random. */
function drawLookAlike(roll: RandomIntegerGenerator, servers: number): TermLogs {
  // Count the diverging branches first, because logs with few branches hardly ever have an impossible twin.
  const hasTwin = (logs: TermLogs) =>
    countBranches(logs) > majorityOf(logs) && impossibleTwinsOf(logs).length > 0;
  const possible = generateLogsUntilAccepted(roll, servers, null, hasTwin);
  const twins = impossibleTwinsOf(possible);
  const logs = roll(2) === 0 ? possible : (twins[roll(twins.length)] as TermLogs);
  // Add a random offset to every term above 1. The answer stays the same, but small term numbers no longer give a clue.
  const skipped = roll(4);
  return logs.map((log) => log.map((term) => (term === 1 ? term : term + skipped)));
}

/** Returns the variants of the logs in which swapping two terms leaves some leader without enough votes. */
function impossibleTwinsOf(logs: TermLogs): TermLogs[] {
  const terms = [...new Set(logs.flat())].filter((term) => term < highestTermOf(logs));
  const swap = (a: number, b: number) =>
    logs.map((log) => log.map((term) => (term === a || term === b ? a + b - term : term)));
  return terms
    .flatMap((a, i) => terms.slice(i + 1).map((b) => swap(a, b)))
    .filter(
      (twin) =>
        findStructuralLogFlaw({ logs: twin }) === null &&
        laterLogLacksMajorityEntry(twin) === laterLogLacksMajorityEntry(logs) &&
        explainImpossibleElections(twin).kind === 'no-majority',
    );
}

export const countBranches = (logs: TermLogs): number =>
  new Set(logs.filter((log) => !isPrefixOfAnotherLog(logs, log)).map(String)).size;

/**
 * Generates logs on which rules of thumb predict the wrong winners. Three logs cannot defeat all rules at once, so a
 * random choice decides whether terms or lengths mislead.
 */
function drawElection(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const spared: readonly RuleOfThumbName[] =
    roll(2) === 0
      ? ['votes-by-term', 'votes-by-entries', 'majority-entries-win']
      : ['votes-by-length', 'votes-by-entries', 'only-prefix-loses'];
  return generateLogsUntilAccepted(roll, servers, null, (logs) => {
    const winners = electableServers(logs).map(serverName);
    return answersByRulesOfThumb('elect', logs)
      .filter(({ name }) => servers > 3 || !spared.includes(name))
      .every(({ ticks }) => !areSameOptions(ticks, winners));
  });
}

/**
 * Generates logs for "Which entries are safe?". Safe entries are always those with at least some threshold of copies.
 * So the logs have entries with every count from a majority to all servers, and the threshold is random.
 */
export function drawSafety(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const choices = Math.ceil(servers / 2);
  const enough = servers - roll(choices);
  return generateLogsUntilAccepted(roll, servers, null, (logs) => {
    const counts = new Set(entriesOnMajority(logs).map((entry) => countCopies(logs, entry)));
    if (counts.size < choices) return false;
    const safe = entriesInEveryElectableLog(logs);
    if (Math.min(...safe.map((entry) => countCopies(logs, entry))) !== enough) return false;
    // If some entries on a majority are unsafe, require the most up-to-date log to contain one, as in Figure 8 (c).
    // Otherwise students could read the answer from that log.
    const [newest = []] = logs.toSorted((a, b) => compareLogs(b, a));
    const unsafe = entriesOnMajority(logs).slice(safe.length);
    if (unsafe.length > 0 && !unsafe.some((entry) => hasEntry(newest, entry))) return false;
    // The answer must be the same if leaders can send only part of their log.
    const answer = answerLogQuestion({ logs, currentTerms: highestTermOf(logs) });
    return (
      answer.possible &&
      answer.entries.filter(({ safety }) => safety === 'safe').length === safe.length
    );
  });
}
