// @module-tag slow
import { describe, expect, it } from 'vitest';
import { LESSON_GOALS } from '../../../src/teaching/scenarios/lesson-goals.js';
import {
  FEWEST_STEPS_BY_CHALLENGE,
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

  it('is not reached by pressing one button, however often', () => {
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
  ['lost-write', 'cutOff S3, write S3, heal', undefined],
  ['lost-write', 'cutOff S3, write S2, heal', undefined],
  ['delete-two', 'elect S2', undefined],
  ['delete-two', 'elect S3', 'deletedTooMany'],
  ['delete-two', 'elect S1', 'copiedToOthers'],
  ['forgotten-vote', 'crash S1, restart S2, elect S2', undefined],
  ['forgotten-vote', 'crash S3, restart S3, restart S2', 'heardHeartbeat'],
  ['forgotten-vote', 'crash S1, restart S2, elect S2, elect S2', 'missedTermOne'],
  ['forgotten-vote', 'elect S3', 'votersMovedOn'],
  ['forgotten-vote', 'crash S1, crash S3, restart S3, restart S2, elect S2', 'solved'],
  ['make-figure-8', 'cutOff S5, elect S1, elect S5, heal', 'rivalDeleted'],
  ['make-figure-8', 'cutOff S5, elect S1, write', 'oldEntryCommitted'],
  ['make-figure-8', 'elect S5', 'rivalWonEarly'],
])('In %s, the moves “%s” end as %s', (name, moves, why) => {
  expect(outcomeOf(name, parseMoves(moves))?.why).toBe(why);
});
