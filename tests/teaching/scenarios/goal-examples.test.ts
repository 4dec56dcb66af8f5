import { describe, expect, it } from 'vitest';
import { PlayedGoal, parseMoves } from '../../support/goal-attempts.js';

function outcomesOf(moves: string) {
  const attempt = new PlayedGoal('delete-two');
  return parseMoves(moves).map((move) => attempt.play(move).outcome);
}

describe('The goal "Exactly two entries"', () => {
  it('is solved in the turn that deletes two entries', () => {
    expect(outcomesOf('elect S2, write')).toMatchObject([null, { why: 'solved' }]);
  });

  it('is missed when three entries are deleted', () => {
    expect(outcomesOf('elect S3')).toEqual([{ why: 'deletedTooMany', count: 3 }]);
  });
});
