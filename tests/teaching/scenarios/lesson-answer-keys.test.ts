import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { roleOf } from '../../../src/core/raft/node.js';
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
import { textInFirstLanguage } from '../../../src/teaching/scenarios/localized-text.js';
import { parseScenario } from '../../../src/formats/run-file.js';
import { createFollowers, ManualCluster } from '../../support/manual-cluster.js';
import {
  appendEntries,
  entriesFrom,
  logOf,
  nodeWith,
  stepNode,
  termsOf,
} from '../../support/nodes.js';
import { sampleSize } from '../../support/sample-size.js';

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

const refusalsOfS3InTerm5 = (played: Played) =>
  countFactsForClaim(
    { refusals: 0, on: ['S3'] },
    factsOf(played.filter(({ world }) => world.time > 900)),
  );

const hasWon = (played: Played) => winnersOf(played).length > 0;
const secondWinner = (played: Played) => winnersOf(played)[1];
const acknowledgedByS1 = (count: number) => holds({ acknowledged: count, on: ['S1'] });

/** A step, its key, where the runs part, the time to which they play, what is observed, and all values that occur. */
// oxfmt-ignore
const KEYS: readonly (readonly [string, string, typeof fromStart, number, (played: Played) => unknown, readonly unknown[]])[] = [
  ['majority 4', 'No, it is only one of three', fromQuestion, 979, acknowledgedByS1(2), [true]],
  ['majority 9', 'One, just as with three', fromStart, 2000, acknowledgedByS1(1), [true]],
  ['leader 3', 'They keep hearing from S2', fromQuestion, 309, holds({ elections: 1 }), [true]],
  ['leader 5', 'Nobody', fromQuestion, 230, hasWon, [false]],
  ['leader 8', 'No leader is elected', fromStart, 1000, hasWon, [false]],
  ['leader 9', 'No, every wait is too short', fromStart, 10_000, hasWon, [false]],
  ['leader 10', 'Longer timers', fromStart, 10_000, holds({ leader: 'any' }), [true]],
  ['two-leaders 2', 'No, S1 is on its own', fromQuestion, 2000, holds({ committed: 'SET x = 2' }), [false]],
  ['five-logs 2', 'Twice', fromQuestion, 1029, refusalsOfS3InTerm5, [2]],
  ['own-term 2', 'S3 and S4', fromQuestion, 300, holds({ votesRefused: 2, on: ['S1', 'S2'] }), [true]],
  ['own-term 6', 'S1 copies a new entry to S2 and S3', fromQuestion, 3000, holds({ leader: 'S5' }), [false]],
  ['own-term 7', 'Two', fromQuestion, 3000, holds({ leader: 'S5' }), [false]],
  ['figure-2 5', '3 and 2', fromQuestion, 930, holds({ log: [1, 1], on: 3 }), [true]],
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

describe('With other seeds', { tags: 'slow' }, () => {
  it.each(KEYS)(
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

  it.each(others)('the question in $place is followed by the same outcome', (step) => {
    const hasEnded = holds(step.until);
    const isOver = (played: Played) => hasEnded(played) || reaches(5000)(played);
    const runs = fromQuestion(step).map((run) => playOn(run, isOver));
    expect(runs.map(hasEnded)).not.toContain(false);
  });
});

function hasWonWithSlowMessages(electionTimeout: readonly [number, number]): Set<boolean> {
  const settings = { latency: [200, 200], electionTimeout } as const;
  const runs = SEEDS.slice(0, sampleSize(5, SEEDS.length)).map((seed) => [
    createFirstMoment({ seed, nodes: 5, settings }),
  ]);
  return new Set(runs.map((run) => hasWon(playOn(run, reaches(10_000)))));
}

describe('In test A', () => {
  it(
    'five servers with messages of 200 ms elect a leader only with longer timeouts',
    { tags: 'slow' },
    () => {
      stepWithKey('test-a 10', 'Longer election timeouts');
      expect(hasWonWithSlowMessages([150, 300])).toEqual(new Set([false]));
      expect(hasWonWithSlowMessages([2000, 4000])).toEqual(new Set([true]));
    },
  );

  it('no run loses the first two entries of the five logs', () => {
    const { figure } = stepWithKey('test-a 4', 'The first two');
    const answer = answerLogQuestion({ logs: figure!.map(({ log }) => log as number[]) });
    const safe = answer.possible ? answer.entries.filter(({ safety }) => safety === 'safe') : [];
    expect(safe.map(({ index }) => index)).toEqual([1, 2]);
  });
});

type Logs = readonly (readonly number[])[];

const ones = (length: number): number[] => Array<number>(length).fill(1);

const logsOfB = (question: number, key: string): Logs =>
  stepWithKey(`test-b ${question}`, key).figure!.map(({ log }) => log as number[]);

/** Asks the solver about five servers. Those without a given log are empty, so they can vote for anyone. */
const solve = (logs: Logs) =>
  answerLogQuestion({ logs: Array.from({ length: 5 }, (_, i) => logs[i] ?? []) });

/** Followers in term 5 with these logs. */
const clusterWith = (logs: Logs): ManualCluster =>
  new ManualCluster(
    createFollowers(logs.length, (id) => ({
      currentTerm: 5,
      log: logOf(...logs[Number(id.slice(1)) - 1]!),
    })),
  );

function elect(cluster: ManualCluster, candidate: string, ...voters: string[]): ManualCluster {
  cluster.timeOut(candidate);
  cluster.deliverAllAmong(candidate, ...voters);
  return cluster;
}

function write(cluster: ManualCluster, leader: string, ...followers: string[]): void {
  cluster.command(leader);
  cluster.heartbeat(leader);
  cluster.deliverAllAmong(leader, ...followers);
}

/** Returns a follower's log length after it receives the entries from `first` to `last`, all from term 1. */
function lengthAfterMessage(length: number, first: number, last: number): number {
  const follower = nodeWith({ currentTerm: 1, log: logOf(...ones(length)) });
  const entries = entriesFrom(first, ...ones(last - first + 1));
  const message = appendEntries({ prevLogIndex: first - 1, prevLogTerm: 1, entries });
  return stepNode(follower, message).node.log.length;
}

function withReplacedLeader(): ManualCluster {
  const cluster = elect(new ManualCluster(createFollowers(5)), 'S1', 'S2', 'S3', 'S4', 'S5');
  write(cluster, 'S1', 'S2');
  return elect(cluster, 'S3', 'S4', 'S5');
}

describe('In test B', () => {
  it('the first log is impossible only because of its last entry', () => {
    const [log] = logsOfB(1, 'No, term 3 can’t follow term 4');
    expect([solve([log!]).possible, solve([log!.slice(0, -1)]).possible]).toEqual([false, true]);
  });

  it('another log can have entries from the skipped terms', () => {
    const logs = logsOfB(2, 'Other logs may have entries from them');
    expect(solve([...logs, [2, 2, 3, 4]]).possible).toBe(true);
  });

  it('a follower does not store an entry after a missing one', () => {
    stepWithKey('test-b 3', 'Only entries 1 and 2');
    expect([lengthAfterMessage(2, 4, 4), lengthAfterMessage(3, 4, 4)]).toEqual([2, 4]);
  });

  it('only the first entry of the five logs is safe', () => {
    const answer = solve(logsOfB(4, 'Only the first'));
    const safe = answer.possible ? answer.entries.filter(({ safety }) => safety === 'safe') : [];
    expect(safe.map(({ index }) => index)).toEqual([1]);
  });

  it('the conflicting logs are impossible only because they share the third entry', () => {
    const [leader, follower] = logsOfB(5, 'No, the third entry is the same but the second is not');
    expect(solve([leader!, follower!]).possible).toBe(false);
    expect(solve([leader!, follower!.slice(0, 2)]).possible).toBe(true);
  });

  it('the entries that the new leader lacks cannot have been committed, even if a majority has them', () => {
    const [leader, follower] = logsOfB(6, 'No, or S1 would have those entries');
    const answer = solve([leader!, follower!, follower!, follower!]);
    const entries = answer.possible ? answer.entries.filter(({ term }) => term === 3) : [];
    expect(entries.map(({ mayBeCommitted }) => mayBeCommitted)).toEqual([false, false, false]);
  });

  it('the server with the longer log grants its vote', () => {
    const logs = logsOfB(7, 'Yes, S1’s last entry has a higher term');
    expect(solve(logs).possible).toBe(true);
    expect(elect(clusterWith(logs), 'S1', 'S2').node('S2').votedFor).toBe('S1');
  });

  it('a late message deletes no entries, even if they are uncommitted', () => {
    stepWithKey('test-b 8', 'Yes, nothing conflicts');
    expect(lengthAfterMessage(5, 2, 3)).toBe(5);
  });

  it('a leader sends the missing entries after a rejection', () => {
    stepWithKey('test-b 9', 'It goes back and sends earlier entries');
    const cluster = elect(clusterWith([ones(6), ones(4), []]), 'S1', 'S3');
    write(cluster, 'S1', 'S2');
    expect(termsOf(cluster.node('S2').log)).toHaveLength(7);
  });

  it('five servers with messages of 200 ms elect a leader', { tags: 'slow' }, () => {
    stepWithKey('test-b 10', 'Yes, they can keep all their settings');
    expect(hasWonWithSlowMessages([2000, 4000])).toEqual(new Set([true]));
  });

  it('a term gets a second leader only if the voter forgets its vote', () => {
    stepWithKey('test-b 11', 'Its term, and whom it voted for');
    const before = elect(new ManualCluster(createFollowers(3)), 'S1', 'S2');
    const roles = [{ votedFor: null }, {}].map((lost) => {
      const nodes = [before.node('S1'), { ...before.node('S2'), ...lost }, before.node('S3')];
      const cluster = new ManualCluster(nodes);
      cluster.crash('S2');
      cluster.restart('S2');
      return roleOf(elect(cluster, 'S3', 'S2').node('S3'));
    });
    expect(roles).toEqual(['leader', 'candidate']);
  });

  it('S3 is elected and overwrites the entry that S2 has lost', () => {
    stepWithKey('test-b 12', 'Yes, nothing stops S2 from voting for it');
    const cluster = elect(clusterWith([[5], [], []]), 'S3', 'S2');
    write(cluster, 'S3', 'S1', 'S2');
    expect(termsOf(cluster.node('S1').log)).toEqual([6]);
  });

  it.each(['S3', 'S4', 'S5'])('the replaced leader gets no third copy from %s', (id) => {
    stepWithKey('test-b 13', 'No, a majority has moved on to term 2');
    const cluster = withReplacedLeader();
    cluster.heartbeat('S1');
    cluster.deliverAllAmong('S1', 'S2', id);
    expect([termsOf(cluster.node(id).log), cluster.node('S1').commitIndex]).toEqual([[], 0]);
  });

  it('the new leader overwrites the entry of the replaced leader', () => {
    stepWithKey('test-b 14', 'The new leader’s entry overwrites it');
    const cluster = withReplacedLeader();
    write(cluster, 'S3', 'S1', 'S2', 'S4', 'S5');
    expect([termsOf(cluster.node('S1').log), termsOf(cluster.node('S2').log)]).toEqual([[2], [2]]);
  });
});
