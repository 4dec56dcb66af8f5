import { RetryableCaseError } from './case-errors.js';
import { NoReplyError } from '../node-under-test.js';
import type { Case } from './case.js';
import { measureTimeouts, noiseIn, type MeasuredTimeouts } from './measured-timeouts.js';
import { quantile, rankCorrelation } from './timing.js';

/** The number of timeouts that are compared, and the number that must agree. */
const [COMPARED, AGREEING] = [10, 8];
/** Timeouts with so few values that this fraction of unrelated pairs agree can also agree by chance. */
const MAX_CHANCE = 0.3;
/** Without this limit, timeouts that grow with each election would agree despite their random part. */
const MAX_TOLERANCE_MS = 12;
/** The rank correlations from which two sequences rise and fall together, and from which one sequence grows. */
const [CORRELATED, GROWING] = [0.8, 0.5];
/** Timeouts are shown to differ only with this many that are far apart, and with a lower correlation. */
const [FAR_APART, SUSPICIOUSLY_CORRELATED] = [4, 0.6];
/** Occasional stalls leave some equal timeouts untouched. This many more than chance explains are suspicious. */
const SUSPICIOUSLY_EQUAL = 2;

/** The distances between the timeouts at the same position and at different positions, and the most that still agrees. */
function compare(first: readonly number[], second: readonly number[]) {
  const distances = (isPair: (i: number, j: number) => boolean): number[] =>
    first.flatMap((a, i) => second.flatMap((b, j) => (isPair(i, j) ? Math.abs(a - b) : [])));
  const unrelated = distances((i, j) => i !== j);
  const tolerance = Math.min(MAX_TOLERANCE_MS, quantile(unrelated, 0.5) / 4);
  return { paired: distances((i, j) => i === j), unrelated, tolerance };
}

const countWithin = (distances: readonly number[], limit: number): number =>
  distances.filter((distance) => distance <= limit).length;

const grows = (timeouts: readonly number[]): boolean =>
  rankCorrelation(timeouts, [...timeouts.keys()]) >= GROWING;

/**
 * True if two processes drew the same timeouts in the same order. Two timeouts agree if they are much closer than two
 * unrelated ones usually are, so that the test fits any range. A node that polls its deadline blurs its timeouts, so the
 * tolerance is doubled if they rise and fall together.
 */
export function areSameTimeouts(first: readonly number[], second: readonly number[]): boolean {
  const { paired, unrelated, tolerance } = compare(first, second);
  return (
    (countWithin(paired, tolerance) >= AGREEING || areCorrelated(first, second, 2 * tolerance)) &&
    countWithin(unrelated, tolerance) < MAX_CHANCE * unrelated.length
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
    ![first, second].some(grows)
  );
}

/**
 * True if two processes drew timeouts that differ by more than the machine's noise explains. A measurement can fail both
 * this test and `areSameTimeouts`.
 */
export function areDifferentTimeouts(first: MeasuredTimeouts, second: MeasuredTimeouts): boolean {
  const { paired, unrelated, tolerance } = compare(first.timeouts, second.timeouts);
  const noise = noiseIn([...first.replyTimes, ...second.replyTimes]);
  // Several delays add up in the distance between two timeouts.
  const explainable = Math.max(2 * tolerance, 1.5 * noise);
  const chance = countWithin(unrelated, tolerance / 4) / unrelated.length;
  return (
    noise < quantile(unrelated, 0.6) &&
    paired.length - countWithin(paired, explainable) >= FAR_APART &&
    countWithin(paired, tolerance / 4) < paired.length * chance + SUSPICIOUSLY_EQUAL &&
    (rankCorrelation(first.timeouts, second.timeouts) < SUSPICIOUSLY_CORRELATED ||
      [first.timeouts, second.timeouts].every(grows))
  );
}

const TOO_NOISY =
  'The checker could not tell whether two of your processes draw the same timeouts. They differ too little, compared with this machine’s noise.';

/**
 * Compares the timeouts of two processes. Another id is tried only if the same id does not show a difference, because a
 * program may have its id built in.
 */
export const SEED_CASE: Case = {
  name: 'own-seed',
  stage: 'votes',
  title: 'Draws different timeouts from the other servers',
  rule: '§5.2',
  servers: 3,
  needs: ['random-timeouts'],
  dependsOnTiming: true,
  async play(node) {
    const first = await measureTimeouts(node, COMPARED);
    let recur = areSameTimeouts(node.electionTimeouts, first.timeouts);
    if (!recur && (await node.restartAfresh())) {
      const second = await measureTimeouts(node, COMPARED);
      if (areDifferentTimeouts(first, second)) return;
      recur = areSameTimeouts(first.timeouts, second.timeouts);
    }
    const measureOtherId = async () =>
      (await node.restartWithOtherId()) ? measureTimeouts(node, COMPARED) : null;
    const other = await measureOtherId().catch((error: unknown) => {
      const ignoresId = error instanceof NoReplyError && error.reason === 'not-understood';
      throw ignoresId && !recur ? new RetryableCaseError(TOO_NOISY) : error;
    });
    if (other === null) return;
    const examples = other.timeouts.slice(0, 4).map(Math.round).join(', ');
    node.expect(
      !areSameTimeouts(first.timeouts, other.timeouts),
      `With the ids 0 and 1, your node draws the same election timeouts in the same order: about ${examples} ms and so on.`,
      'Each server needs its own random seed, for example from the clock or from its id. Servers with the same timeouts can split the vote again and again.',
    );
    if (!areDifferentTimeouts(first, other)) throw new RetryableCaseError(TOO_NOISY);
  },
};
