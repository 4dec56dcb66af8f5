import { describe, expect, it } from 'vitest';
import { whyMoveIsImpossible } from '../../../src/teaching/scenarios/goal-turn.js';
import { LESSON_GOALS } from '../../../src/teaching/scenarios/lesson-goals.js';
import { FEWEST_STEPS_BY_CHALLENGE } from '../../../src/teaching/scenarios/challenge-names.js';
import {
  isGoalReached,
  type LessonGoalName,
} from '../../../src/teaching/scenarios/scenario-names.js';
import { GOAL_NAMES, PlayedGoal, parseMoves } from '../../support/goal-attempts.js';
import type { GoalMove } from '../../../src/teaching/scenarios/lesson-goals.js';

/** Returns the outcome of the last move. Every move must be offered, and no earlier one may end the attempt. */
function outcomeOf(name: LessonGoalName, moves: readonly GoalMove[]) {
  const attempt = new PlayedGoal(name);
  for (const move of moves) {
    expect(attempt.turns.at(-1)?.outcome ?? null).toBeNull();
    expect(attempt.possibleMoves).toContainEqual(move);
    attempt.play(move);
  }
  return attempt.turns.at(-1)?.outcome;
}

describe.each(GOAL_NAMES)('The goal %s', (name) => {
  it('is reached by its solution, in at most five moves', () => {
    const { solution } = LESSON_GOALS[name];
    const outcome = outcomeOf(name, solution);
    expect(outcome?.why).toBe('solved');
    expect(solution.length).toBeLessThanOrEqual(5);
    expect(outcome?.why === 'solved' && outcome.steps).toBeGreaterThanOrEqual(
      FEWEST_STEPS_BY_CHALLENGE[name],
    );
  });

  it('is not reached by pressing one button, however often', { tags: 'slow' }, () => {
    for (const move of new PlayedGoal(name).possibleMoves) {
      const attempt = new PlayedGoal(name);
      while (attempt.turns.length < 3 && attempt.possibleMoves.includes(move))
        expect(attempt.play(move).outcome?.why).not.toBe('solved');
    }
  });
});

it.each<[LessonGoalName, string, string | undefined]>([
  ['crash-the-most', 'crash S2, write', 'confirmedEarly'],
  ['crash-the-most', 'crash S2, crash S3, crash S4, write', undefined],
  ['crash-the-most', 'crash S2, crash S3, crash S4, write, restart S4', 'solved'],
  ['split-in-two', 'elect S1, elect S2, playOn', 'votedForOther'],
  ['split-in-two', 'elect S1, elect S2, elect S3', 'threeCandidates'],
  ['split-in-two', 'elect S1, crash S2, crash S3', 'twoCrashed'],
  ['split-in-two', 'crash S3, elect S1, playOn', 'votedForOther'],
  ['stored-not-applied', 'write, crash S2', 'crashedTooEarly'],
  ['stored-not-applied', 'write, playOn, playOn, playOn', 'appliedByAll'],
  ['stored-not-applied', 'write, playOn, playOn, crash S3, playOn', 'solved'],
  ['leader-without-write', 'elect S3', undefined],
  ['leader-without-write', 'restart S5, elect S4', undefined],
  ['leader-without-write', 'restart S5, elect S2', 'keptByMajority'],
  ['replace-a-write', 'write S1', 'committed'],
  ['replace-a-write', 'cutOff S2, write S1', 'committed'],
  ['replace-a-write', 'cutOff S1, write S2', 'committed'],
  ['replace-a-write', 'cutOff S1, write S1, heal, write S2', 'solved'],
  ['replace-a-write', 'cutOff S1, write S1, heal, cutOff S2, write S1', 'oldEntryCommitted'],
  ['replace-a-write', 'cutOff S1, write S1, heal, cutOff S2, heal', 'storedByAll'],
  ['delete-two', 'elect S2', undefined],
  ['delete-two', 'elect S3', 'deletedTooMany'],
  ['delete-two', 'elect S1', 'copiedToOthers'],
  ['vote-twice', 'elect S2', 'voteRemembered'],
  ['vote-twice', 'crash S1', 'lostRole'],
  ['vote-twice', 'crash S3, restart S3, elect S3', 'leftTermOne'],
  ['vote-twice', 'crash S3, elect S2, restart S3', 'solved'],
  ['majority-not-enough', 'elect S1, restart S5', 'rivalDeleted'],
  ['majority-not-enough', 'elect S1, write', 'oldEntryCommitted'],
  ['majority-not-enough', 'restart S5, elect S5', 'rivalWonEarly'],
  ['majority-not-enough', 'elect S2, crash S2, restart S2, restart S5, elect S5', 'solved'],
])('In %s, the moves “%s” end as %s', (name, moves, why) => {
  expect(outcomeOf(name, parseMoves(moves))?.why).toBe(why);
});

it('A write to a follower is impossible because it is not a leader', () => {
  const { name, now } = new PlayedGoal('replace-a-write');
  expect(whyMoveIsImpossible(name, { kind: 'write', server: 'S2' }, now)).toEqual({
    why: 'notLeader',
    server: 'S2',
  });
});

it('A goal stays reached for a student who reached the goal that it replaced', () => {
  const scores = { 'lost-write': 4, 'delete-two': 2, 'forgotten-vote': 4, 'make-figure-8': 5 };
  expect(GOAL_NAMES.filter((name) => isGoalReached(name, scores))).toEqual([
    'replace-a-write',
    'delete-two',
    'vote-twice',
    'majority-not-enough',
  ]);
});
