/*
 * Generator version 3. It mixes situations in which different shortcuts fail. If a shortcut failed every time, its
 * opposite would be a good shortcut.
 */
import type { TermLog } from '../log-question.js';
import { explainImpossibleElections } from '../solver/past-tenures.js';
import {
  canWin,
  electableServers,
  entriesUpToTerm,
  hasEntry,
  highestTermOf,
  isPrefixOf,
  isPrefixOfAnotherLog,
  lastTermOf,
  logOf,
  majorityOf,
  serversByMostUpToDateLog,
  withAppended,
  type TermLogs,
} from '../term-logs.js';
import type { Assignment } from './exercise-assignment.js';
import { MAX_DRAWS, MAX_ENTRIES, type RandomIntegerGenerator } from './exercise-draws.js';
import { countBranches, drawSafety } from './exercise-generator-2.js';
import { entriesOnMajority, laterLogLacksMajorityEntry } from './exercise-rules-of-thumb.js';
import type { TaskKind } from './exercise-task.js';

const DRAWS = { occur: drawLookAlike, elect: drawElection, safe: drawSafety };

/** Generates logs that differ from those of the `earlier` tasks by more than the order of rows and the term numbers. */
export function generateTaskLogsV3(
  roll: RandomIntegerGenerator,
  { servers }: Assignment,
  kind: TaskKind,
  _position: number,
  earlier: readonly TermLogs[],
): TermLogs {
  const seen = new Set(earlier.map(shapeOf));
  return drawUntil(
    () => DRAWS[kind](roll, servers),
    (logs) => !seen.has(shapeOf(logs)),
  );
}

const shapeOf = (logs: TermLogs): string =>
  withConsecutiveTerms(logs).map(String).toSorted().join('|');

function withConsecutiveTerms(logs: TermLogs): TermLogs {
  const terms = [...new Set(logs.flat())].toSorted((a, b) => a - b);
  return logs.map((log) => log.map((term) => terms.indexOf(term) + 1));
}

function drawUntil(draw: () => TermLogs, accept: (logs: TermLogs) => boolean): TermLogs {
  for (let count = 0; count < MAX_DRAWS; count++) {
    const logs = draw();
    if (logs.every((log) => log.length <= MAX_ENTRIES) && accept(logs)) return logs;
  }
  throw new Error(`No suitable logs in ${MAX_DRAWS} draws`);
}

const pick = <T>(roll: RandomIntegerGenerator, items: readonly T[]): T =>
  items[roll(items.length)] as T;

const drawPrefix = (roll: RandomIntegerGenerator, log: TermLog): TermLog =>
  log.slice(0, 1 + roll(log.length));

/** Draws possible logs and an impossible twin that differs as little as it can, and returns one of them at random. */
function drawLookAlike(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const possible = drawUntil(
    () => drawTree(roll, servers),
    // Logs with few branches hardly ever have an impossible twin.
    (logs) =>
      countBranches(logs) > majorityOf(logs) &&
      canOccurWithoutPartialSends(logs) &&
      impossibleTwinsOf(logs).length > 0,
  );
  return pick(roll, [possible, pick(roll, impossibleTwinsOf(possible))]);
}

/** Draws logs with one entry per term. Each entry continues a log, or starts a new log from a prefix of another. */
function drawTree(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const logs: TermLog[] = [[1]];
  const insert = (log: TermLog) => logs.splice(roll(logs.length + 1), 0, log);
  // Some terms are skipped, so that a gap between two entries does not reveal how many rivals a leader had.
  let term = 1 + roll(5);
  for (let remaining = 7 + roll(3); remaining > 0; remaining--) {
    term += pick(roll, [1, 1, 1, 3]);
    const server = roll(logs.length);
    const log = logOf(logs, server);
    if (logs.length < servers && log.length > 1 && roll(2) === 0)
      insert([...drawPrefix(roll, log.slice(0, -1)), term]);
    else logs[server] = [...log, term];
  }
  while (logs.length < servers) insert(drawPrefix(roll, pick(roll, logs)));
  return logs;
}

/**
 * Undoes the terms from the highest down, and checks each election. A follower counts as having received its entries
 * from a leader only if it has the whole log that the leader was elected with.
 */
function canOccurWithoutPartialSends(finalLogs: TermLogs): boolean {
  let logs = finalLogs;
  while (highestTermOf(logs) > 1) {
    const [leader = 0] = serversByMostUpToDateLog(logs);
    const leaderLog = logOf(logs, leader);
    const elected = entriesUpToTerm(leaderLog, lastTermOf(leaderLog) - 1);
    logs = logs
      .map((log) => (isPrefixOf(elected, log) && isPrefixOf(log, leaderLog) ? [] : log))
      .with(leader, elected);
    if (!canWin(logs, leader)) return false;
  }
  return true;
}

/** Returns the variants of the logs in which swapping two consecutive terms leaves a leader without enough votes. */
function impossibleTwinsOf(logs: TermLogs): TermLogs[] {
  const swap = (a: number, b: number) =>
    logs.map((log) => log.map((term) => (term === a || term === b ? a + b - term : term)));
  const terms = new Set(logs.flat());
  const jump = largestTermJump(logs);
  return [...terms]
    .filter((term) => terms.has(term + 1))
    .filter((term) => !logs.some((log) => log.includes(term) && log.includes(term + 1)))
    .map((term) => swap(term, term + 1))
    .filter(
      (twin) =>
        largestTermJump(twin) === jump &&
        explainImpossibleElections(twin).kind === 'no-majority' &&
        laterLogLacksMajorityEntry(twin) === laterLogLacksMajorityEntry(logs),
    );
}

/** Impossible logs tend to skip more terms between two entries, so twins must be equal in this respect. */
const largestTermJump = (logs: TermLogs): number =>
  Math.max(...logs.map((log) => Math.max(...log.map((term, i) => term - (log[i - 1] ?? term)))));

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The ways in which a log can look large: its length, the sum of its terms, and their average. */
const SIZES: readonly ((log: TermLog) => number)[] = [
  (log) => log.length,
  sum,
  (log) => sum(log) / log.length,
];

interface ElectionCase {
  /** How often the case is drawn, relative to the others. */
  readonly weight: number;
  /** More than a bare majority can win only if some logs are equal. */
  readonly winners: number;
  /** Whether a loser has the same last term as a winner, so that the lengths decide. */
  readonly hasTermTie: boolean;
  /** Whether each of the `SIZES` ranks some loser above a winner. */
  readonly hasLargeLoser: boolean;
}

const CASES_FOR_THREE: readonly ElectionCase[] = [
  { weight: 5, winners: 2, hasTermTie: false, hasLargeLoser: true },
  { weight: 5, winners: 2, hasTermTie: true, hasLargeLoser: false },
  { weight: 1, winners: 3, hasTermTie: false, hasLargeLoser: false },
];

const CASES_FOR_FIVE: readonly ElectionCase[] = [
  { weight: 8, winners: 3, hasTermTie: true, hasLargeLoser: true },
  { weight: 2, winners: 3, hasTermTie: false, hasLargeLoser: true },
  { weight: 1, winners: 3, hasTermTie: true, hasLargeLoser: false },
  { weight: 3, winners: 4, hasTermTie: false, hasLargeLoser: true },
  { weight: 2, winners: 4, hasTermTie: true, hasLargeLoser: false },
  { weight: 1, winners: 5, hasTermTie: false, hasLargeLoser: false },
];

/** Chooses a case for "Who can be elected?", and then draws logs that fit it. */
function drawElection(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const cases = servers === 3 ? CASES_FOR_THREE : CASES_FOR_FIVE;
  const weighted = cases.flatMap((one) => Array<ElectionCase>(one.weight).fill(one));
  const chosen = pick(roll, weighted);
  const draw = () =>
    drawUntil(
      () => drawRivalLogs(roll, servers),
      (logs) =>
        fitsCase(logs, chosen) &&
        new Set(logs.map(String)).size >= majorityOf(logs) &&
        canOccurWithoutPartialSends(logs),
    );
  return Array.from({ length: DECOY_DRAWS }, draw).reduce((best, logs) =>
    countDecoys(logs) > countDecoys(best) ? logs : best,
  );
}

/** Some cases cannot have every kind of decoy, so the generator takes the best of a few draws. */
const DECOY_DRAWS = 10;

const countDecoys = (logs: TermLogs): number =>
  [hasWinningPrefix, hasLosingBranch, doMajorityEntriesMislead].filter((has) => has(logs)).length;

/** True if a server loses although no other log continues its log. */
const hasLosingBranch = (logs: TermLogs): boolean =>
  logs.some((log, server) => !isPrefixOfAnotherLog(logs, log) && !canWin(logs, server));

/** True if a server can win although one of the longest logs continues its log. */
function hasWinningPrefix(logs: TermLogs): boolean {
  const longest = logs.filter((log) => logs.every((other) => other.length <= log.length));
  return logs.some((log, server) => isPrefixOfAnotherLog(longest, log) && canWin(logs, server));
}

/** True if a winner lacks an entry that a majority has, or a loser has all such entries. */
function doMajorityEntriesMislead(logs: TermLogs): boolean {
  const entries = entriesOnMajority(logs);
  return logs.some(
    (log, server) => canWin(logs, server) !== entries.every((entry) => hasEntry(log, entry)),
  );
}

/** Gives each server most of one of three branches. The oldest branch tends to be the longest. */
function drawRivalLogs(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const trunk = withAppended(withAppended([], 1, 1 + roll(3)), 2, roll(2));
  const oldTerm = lastTermOf(trunk) + 1 + roll(3);
  const old = withAppended(drawPrefix(roll, trunk), oldTerm, 2 + roll(4));
  const newer = withAppended(trunk, oldTerm + 1, 1 + roll(3));
  const newest = withAppended(drawPrefix(roll, pick(roll, [old, newer])), oldTerm + 2, 1 + roll(2));
  return Array.from({ length: servers }, () => {
    const branch = pick(roll, [old, newer, newest]).slice(0, MAX_ENTRIES);
    return branch.slice(0, branch.length - roll(2));
  });
}

function fitsCase(logs: TermLogs, { winners, hasTermTie, hasLargeLoser }: ElectionCase): boolean {
  const electable = electableServers(logs);
  if (electable.length !== winners) return false;
  const losers = logs.filter((_, server) => !electable.includes(server));
  const hasPair = (test: (loser: TermLog, winner: TermLog) => boolean) =>
    losers.some((loser) => electable.some((server) => test(loser, logOf(logs, server))));
  return (
    hasTermTie === hasPair((loser, winner) => lastTermOf(loser) === lastTermOf(winner)) &&
    hasLargeLoser === SIZES.every((size) => hasPair((loser, winner) => size(loser) > size(winner)))
  );
}
