import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { nextEventAt } from '../../../src/core/simulation/world.js';
import { leaderQuorumContact } from '../../../src/teaching/explain/members/leader-quorum-contact.js';
import { answerLogQuestion } from '../../../src/teaching/log-questions/solver/answer-log-question.js';
import {
  claimHolds,
  countFactsForClaim,
  type RunClaim,
} from '../../../src/teaching/scenarios/claim.js';
import {
  COURSE_EXAM_LOADERS,
  LESSON_LOADERS,
  QUESTION_SET_LOADERS,
} from '../../../src/teaching/scenarios/lesson-loaders.js';
import { computeStepRanges } from '../../../src/teaching/scenarios/lesson-step-ranges.js';
import { textInFirstLanguage } from '../../../src/teaching/scenarios/lesson-steps.js';
import { parseScenario } from '../../../src/teaching/scenarios/scenario-document.js';
import { sampleOf } from '../../support/sample.js';

/* A lesson shows one run, but its answer keys must not depend on that run's luck. */

const SEEDS = Array.from({ length: 30 }, (_, i) => i + 1);

/** All moments of a run so far. */
type Played = readonly Moment[];

function playOn(before: Played, isOver: (played: Played) => boolean): Played {
  const played = [...before];
  while (!isOver(played)) played.push(nextMoment(played.at(-1)!));
  return played;
}

const reaches = (time: number) => (played: Played) => nextEventAt(played.at(-1)!.world) > time;
const factsOf = (played: Played): Fact[] => played.flatMap(({ world }) => world.event.facts);
const holds = (claim: RunClaim) => (played: Played) =>
  claimHolds(claim, played.at(-1)!, countFactsForClaim(claim, factsOf(played)));
const winnersOf = (played: Played) =>
  factsOf(played).flatMap((fact) => (fact.kind === 'became-leader' ? [fact.node] : []));

const LOADERS = { ...LESSON_LOADERS, ...COURSE_EXAM_LOADERS, ...QUESTION_SET_LOADERS };

/** Each step is named as on the page, counted from 1: `leader 9`. */
const steps = (
  await Promise.all(
    Object.entries(LOADERS).map(async ([name, load]) => {
      const read = parseScenario((await load()).default);
      if (!read.ok) throw new Error(name);
      return read.value
        .runDescription!.lesson!.parts.flatMap((part) =>
          computeStepRanges(part).map(({ begins }, i) => ({ ...part.steps[i]!, part, begins })),
        )
        .map((step, i) => ({ ...step, place: `${name} ${i + 1}` }));
    }),
  )
).flat();

type Step = (typeof steps)[number];

function stepWithKey(place: string, key: string): Step {
  const step = steps.find((one) => one.place === place)!;
  expect(textInFirstLanguage(step.answers!.find(({ right }) => right)!.say)).toBe(key);
  return step;
}

/** The lesson's run up to the question, to be continued with each seed. */
function fromQuestion({ part, begins }: Step): Played[] {
  const played = playOn([createFirstMoment(part.run.origin)], ({ length }) => length > begins);
  const last = played[begins]!;
  return SEEDS.map((seed) => played.with(begins, { ...last, world: { ...last.world, seed } }));
}

/** The lesson's script from its beginning, with each seed. */
const fromStart = ({ part }: Step): Played[] =>
  SEEDS.map((seed) => [createFirstMoment({ ...part.run.origin, seed })]);

/** True if S1 has a lease at the moment at which another server is elected. */
function leaseOutlastsElection(played: Played): boolean {
  const { world } = played.findLast((moment) => winnersOf([moment]).length > 0)!;
  return (leaderQuorumContact(world, world.servers[0]!.node, world.time)?.lease?.left ?? 0) > 0;
}

function termsPerElectionOfS3(played: Played): number {
  const elections = countFactsForClaim({ elections: 0, on: ['S3'] }, factsOf(played));
  return (played.at(-1)!.world.servers[2]!.node.currentTerm - 1) / elections;
}

const givesUpHandover = (played: Played) =>
  holds({ leader: 'S1', term: 1 })(played) &&
  factsOf(played).some(({ kind }) => kind === 'transfer-given-up');

const hasWon = (played: Played) => winnersOf(played).length > 0;
const secondWinner = (played: Played) => winnersOf(played)[1];
const acknowledgedByS1 = (count: number) => holds({ acknowledged: count, on: ['S1'] });

/** A step, its key, where the runs part, the time to which they play, what is observed, and all values that occur. */
// oxfmt-ignore
const KEYS: readonly (readonly [string, string, typeof fromStart, number, (played: Played) => unknown, readonly unknown[]])[] = [
  ['majority 5', 'No, it is only one of three', fromQuestion, 979, acknowledgedByS1(2), [true]],
  ['majority 9', 'One, just as with three', fromStart, 2000, acknowledgedByS1(1), [true]],
  ['leader 3', 'They keep hearing from S2', fromQuestion, 309, holds({ elections: 1 }), [true]],
  ['leader 5', 'Nobody', fromQuestion, 230, hasWon, [false]],
  ['leader 8', 'No leader is elected', fromStart, 1000, hasWon, [false]],
  ['leader 9', 'No, every wait is too short', fromStart, 10_000, hasWon, [false]],
  ['leader 10', 'Longer timers', fromStart, 10_000, holds({ leader: 'any' }), [true]],
  ['two-leaders 2', 'No, S1 is on its own', fromQuestion, 2000, holds({ committed: 'SET x = 2' }), [false]],
  ['own-term 3', 'S3 and S4', fromQuestion, 235, holds({ votesRefused: 2, on: ['S1', 'S2'] }), [true]],
  ['own-term 11', 'No, S2 and S3 vote no', fromQuestion, 3000, holds({ leader: 'S5' }), [false]],
  ['came-back 2', 'It rises with every timeout', fromStart, 619, termsPerElectionOfS3, [1]],
  ['came-back 4', 'Either S1 or S2', fromStart, 3000, secondWinner, ['S1', 'S2']],
  ['came-back 5', 'Term 1', fromStart, 559, holds({ elections: 1 }), [true]],
  ['came-back 6', 'No, S2 still hears from S1', fromStart, 674, holds({ elections: 1 }), [true]],
  ['came-back 7', 'It follows S1 again', fromStart, 674, holds({ role: 'follower', on: ['S3'], term: 1 }), [true]],
  ['came-back 8', 'It gets a yes and holds an election', fromStart, 3000, secondWinner, ['S2', 'S3']],
  ['still-true 3', 'S1 can’t commit the entry alone', fromQuestion, 2000, holds({ committed: 'GET x' }), [false]],
  ['still-true 6', 'No value at all', fromStart, 2000, acknowledgedByS1(2), [true]],
  ['leases 2', 'S1’s lease runs out', fromStart, 2000, leaseOutlastsElection, [false]],
  ['leases 4', 'S1’s clock runs too slowly', fromStart, 2000, leaseOutlastsElection, [false, true]],
  ['handing-over 9', 'S1 rejects writes for a while', fromStart, 1000, givesUpHandover, [true]],
  ['only-once 2', 'It keeps it unapplied for now', fromQuestion, 199, holds({ committed: 'ADD x 1' }), [false]],
  ['fourth-server 2', 'S1 and S2, from this moment on', fromStart, 2000, holds({ committed: 'SET x = 1' }), [false]],
  ['fourth-server 4', 'Once S1 and S2 have it', fromStart, 209, holds({ committed: 'SET x = 1' }), [true]],
  ['joint-consensus 2', 'Both sides', fromStart, 3000, holds({ role: 'leader', on: 2 }), [true]],
  ['joint-consensus 8', 'S2 and S3', fromStart, 3000, secondWinner, ['S2', 'S3']],
  ['edit-figure-2 6', 'It is safe, but one crash stops the cluster', fromStart, 3000, holds({ committed: 'SET x = 2' }), [false]],
];

describe('With other seeds', () => {
  it.each(sampleOf(KEYS))(
    '%s still has the correct answer “%s”',
    (place, key, from, time, observe, values) => {
      const runs = from(stepWithKey(place, key)).map((run) => playOn(run, reaches(time)));
      expect(new Set(runs.map(observe))).toEqual(new Set(values));
    },
  );

  const others = steps.flatMap(({ until, ...step }) => {
    const endsWithClaim = until !== undefined && !('at' in until);
    const isListed = KEYS.some(([place]) => place === step.place);
    return step.answers !== undefined && endsWithClaim && !isListed ? [{ ...step, until }] : [];
  });

  it.each(sampleOf(others))('the question in $place is followed by the same outcome', (step) => {
    const hasEnded = holds(step.until);
    const isOver = (played: Played) => hasEnded(played) || reaches(5000)(played);
    const runs = fromQuestion(step).map((run) => playOn(run, isOver));
    expect(runs.map(hasEnded)).not.toContain(false);
  });
});

function hasWonWithSlowMessages(electionTimeout: readonly [number, number]): Set<boolean> {
  const settings = { latency: [200, 200], electionTimeout } as const;
  const runs = sampleOf(SEEDS).map((seed) => [createFirstMoment({ seed, nodes: 5, settings })]);
  return new Set(runs.map((run) => hasWon(playOn(run, reaches(10_000)))));
}

describe.each(['test-a', 'test-b'])('In %s', (name) => {
  it('five servers with messages of 200 ms elect a leader only with longer timeouts', () => {
    stepWithKey(`${name} 10`, 'Longer election timeouts');
    expect(hasWonWithSlowMessages([150, 300])).toEqual(new Set([false]));
    expect(hasWonWithSlowMessages([2000, 4000])).toEqual(new Set([true]));
  });

  it('no run loses the first two entries of the five logs', () => {
    const { figure } = stepWithKey(`${name} 4`, 'The first two');
    const answer = answerLogQuestion({ logs: figure!.map(({ log }) => log as number[]) });
    const safe = answer.possible ? answer.entries.filter(({ safety }) => safety === 'safe') : [];
    expect(safe.map(({ index }) => index)).toEqual([1, 2]);
  });
});
