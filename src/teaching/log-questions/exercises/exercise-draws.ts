import { RandomPurpose, seededRandom } from '../../../core/simulation/random.js';
import {
  canWin,
  logOf,
  logsAfterTenure,
  planTenure,
  serversOf,
  type TermLogs,
} from '../term-logs.js';

/*
 * Generates random logs for exercises. Changing the sequence of random draws changes students' logs, and so requires a
 * new generator version.
 */

/** The maximum log length. Longer logs are tedious to solve by hand, and do not fit on a phone. */
export const MAX_ENTRIES = 6;

/** The rarest kind of logs takes a few thousand draws on average, so in practice this limit is never reached. */
export const MAX_DRAWS = 500_000;

/** Returns a whole number from 0 to `below` − 1. */
export type RandomIntegerGenerator = (below: number) => number;

/**
 * A rule to break in one election, to generate impossible logs. `no-majority` elects a leader with too few votes, and
 * `two-starts` elects a second leader in one term.
 */
export type ElectionFlaw = 'no-majority' | 'two-starts';

export function generateLogsUntilAccepted(
  roll: RandomIntegerGenerator,
  servers: number,
  flaw: ElectionFlaw | null,
  accept: (logs: TermLogs) => boolean,
): TermLogs {
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const logs = playRandomTenures(roll, servers, flaw);
    const isVaried = new Set(logs.map(String)).size >= Math.min(4, servers);
    if (isVaried && logs.every((log) => log.length <= MAX_ENTRIES) && accept(logs)) return logs;
  }
  throw new Error(`No suitable logs in ${MAX_DRAWS} draws`);
}

/**
 * Generates logs by playing three to five random elections after term 1.
 *
 * A follower that receives entries gets at least the log that the leader was elected with, so the result never depends
 * on a partly sent log. The last leader always appends an entry, so the highest term appears in the logs.
 */
function playRandomTenures(
  roll: RandomIntegerGenerator,
  servers: number,
  flaw: ElectionFlaw | null,
): TermLogs {
  const start = roll(2) === 0 ? [1] : [1, 1];
  let logs: TermLogs = Array.from({ length: servers }, () => start);
  const tenures = 3 + roll(3);
  const flawedTenure = tenures - roll(2);
  for (let tenure = 1, term = 1; tenure <= tenures; tenure++) {
    const before = logs;
    const flawNow = tenure === flawedTenure ? flaw : null;
    const needsMajority = flawNow !== 'no-majority';
    const candidates = serversOf(before).filter((one) => canWin(before, one) === needsMajority);
    const leader = candidates[roll(candidates.length)] ?? 0;
    if (flawNow !== 'two-starts') term++;
    const appended = tenure === tenures || roll(4) > 0 ? 1 + Number(roll(3) === 0) : 0;
    const sendUpTo = () => (roll(4) === 0 ? logOf(before, leader).length + roll(appended + 1) : 0);
    logs = logsAfterTenure(before, planTenure(before, { term, leader, appended, sendUpTo }));
  }
  return logs;
}

const random = (seed: number, value: number): number =>
  seededRandom(seed, RandomPurpose.exercise, value, 0, 0);

export function createSeededIntegerGenerator(text: string): RandomIntegerGenerator {
  let seed = 0;
  for (const character of text) seed = random(seed, character.codePointAt(0) ?? 0) * 2 ** 32;
  let rolls = 0;
  return (below) => Math.floor(random(seed, rolls++) * below);
}
