import { RetryableCaseError } from './case-errors.js';
import type { Case } from './case.js';
import { isVoteRequest } from './node-link.js';
import type { TestedNode } from './tested-node.js';
import { msBetweenCalls, quantile, rankCorrelation } from './timing.js';

/** The number of timeouts that are compared, and the number that must agree. */
const [COMPARED, AGREEING] = [10, 8];
/** Timeouts with so few values that this fraction of unrelated pairs agree can also agree by chance. */
const MAX_CHANCE = 0.3;
/** Without this limit, timeouts that grow with each election would agree despite their random part. */
const MAX_TOLERANCE_MS = 12;
/** The rank correlations from which two sequences rise and fall together, and from which one sequence grows. */
const [CORRELATED, GROWING] = [0.8, 0.5];

/**
 * True if two processes drew the same timeouts in the same order. Two timeouts agree if they are much closer than two
 * unrelated ones usually are, so that the test fits any range. A node that polls its deadline blurs its timeouts, so the
 * tolerance is doubled if they rise and fall together.
 */
export function areSameTimeouts(first: readonly number[], second: readonly number[]): boolean {
  const distances = (isPair: (i: number, j: number) => boolean): number[] =>
    first.flatMap((a, i) => second.flatMap((b, j) => (isPair(i, j) ? Math.abs(a - b) : [])));
  const unrelated = distances((i, j) => i !== j);
  const tolerance = Math.min(MAX_TOLERANCE_MS, quantile(unrelated, 0.5) / 4);
  const countClose = (all: readonly number[]): number =>
    all.filter((distance) => distance <= tolerance).length;
  return (
    (countClose(distances((i, j) => i === j)) >= AGREEING ||
      areCorrelated(first, second, 2 * tolerance)) &&
    countClose(unrelated) < MAX_CHANCE * unrelated.length
  );
}

/** True if enough timeouts agree, and those rise and fall together without simply growing with each election. */
function areCorrelated(
  first: readonly number[],
  second: readonly number[],
  tolerance: number,
): boolean {
  const agrees = first.map(
    (timeout, i) => Math.abs(timeout - (second[i] ?? Infinity)) <= tolerance,
  );
  const agreeing = (timeouts: readonly number[]) => timeouts.filter((_, i) => agrees[i]);
  return (
    agreeing(first).length >= AGREEING &&
    rankCorrelation(agreeing(first), agreeing(second)) >= CORRELATED &&
    [first, second].every((timeouts) => rankCorrelation(timeouts, [...timeouts.keys()]) < GROWING)
  );
}

/** Measures the timeouts between a process's elections, whose requests start at an index of those that were sent. */
async function measureTimeouts(node: TestedNode, start: number): Promise<readonly number[]> {
  const elections = () =>
    node.sent.all
      .slice(start)
      .filter(isVoteRequest)
      .filter(
        ({ request }, i, all) => all.findIndex((one) => one.request.term === request.term) === i,
      );
  while (elections().length <= COMPARED) {
    const { length } = elections();
    if (!(await node.waitFor(() => elections().length > length)))
      throw new RetryableCaseError('Your node did not start another election.');
  }
  return msBetweenCalls(elections()).slice(0, COMPARED);
}

/** The first case has measured the timeouts of a process with the same id. Only if they recur is another id tried. */
export const SEED_CASE: Case = {
  name: 'own-seed',
  stage: 'votes',
  title: 'Draws different timeouts from the other servers',
  rule: '§5.2',
  servers: 3,
  needs: ['random-timeouts'],
  dependsOnTiming: true,
  async play(node) {
    const recur = areSameTimeouts(node.electionTimeouts, await measureTimeouts(node, 0));
    if (!recur || !(await node.restartWithOtherId())) return;
    const ofOtherId = await measureTimeouts(node, node.sent.all.length);
    const first = ofOtherId.slice(0, 4).map(Math.round).join(', ');
    node.expect(
      !areSameTimeouts(node.electionTimeouts, ofOtherId),
      `With the ids 0 and 1, your node draws the same election timeouts in the same order: about ${first} ms and so on.`,
      'Each server needs its own random seed, for example from the clock or from its id. Servers with the same timeouts can split the vote again and again.',
    );
  },
};
