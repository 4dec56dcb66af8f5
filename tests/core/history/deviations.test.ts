import { expect, it } from 'vitest';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import { createFirstMoment } from '../../../src/core/history/moment.js';
import { applyUserCommand } from '../../support/moments.js';
import { playWithLeader, timeOut } from '../../support/short-runs.js';

it.each(['vote-forgotten', 'term-forgotten'] as const)(
  'A vote that a crash loses with %s is remembered',
  (bug) => {
    const start = createFirstMoment({ seed: 1, edits: BUG_EDITS[bug] });
    const candidate = applyUserCommand(start, { do: 'time-out', node: 'S1' });
    const { deviations } = applyUserCommand(candidate, { do: 'kill', node: 'S1' });
    expect(deviations.lostVotes).toMatchObject({ S1: { candidate: 'S1', term: 1 } });
  },
);

it('A leader that an edit keeps in office should have stepped down', () => {
  const moves = [timeOut('S2'), 10];
  const { deviations } = playWithLeader(moves, {
    edits: { 'newer-request': 'term > currentTerm and currentTerm = 0' },
  });
  expect(deviations.latest['S1']).toMatchObject({
    actual: { does: 'stay-leader' },
    correct: { does: 'step-down' },
  });
});
