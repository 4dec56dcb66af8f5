import { expect, it } from 'vitest';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import { createFirstMoment } from '../../../src/core/history/moment.js';
import { applyUserCommand } from '../../support/moments.js';

it.each(['vote-forgotten', 'term-forgotten'] as const)(
  'A vote that a crash loses with %s is remembered',
  (bug) => {
    const start = createFirstMoment({ seed: 1, edits: BUG_EDITS[bug] });
    const candidate = applyUserCommand(start, { do: 'time-out', node: 'S1' });
    const { deviations } = applyUserCommand(candidate, { do: 'kill', node: 'S1' });
    expect(deviations.lostVotes).toMatchObject({ S1: { candidate: 'S1', term: 1 } });
  },
);
