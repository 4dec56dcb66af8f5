import { expect, it } from 'vitest';
import { Run } from '../../../src/core/history/run.js';
import {
  createExchangeStatusCache,
  replayExchangeStatus,
} from '../../../src/teaching/explain/exchange-status.js';

/** A run of 12 events, and the two vote requests of its first election. */
function firstElection() {
  const run = new Run({ seed: 1 });
  const moments = [run.at(0, 0)];
  while (moments.length <= 12) moments.push(run.next(0, moments.at(-1)!));
  const [first, second] = moments[1]!.world.exchanges;
  return { run, moments, first: first!, second: second! };
}

it(
  'A message’s cached status is right when the user goes forwards and back',
  { tags: 'slow' },
  () => {
    const { run, moments, first, second } = firstElection();
    const cached = createExchangeStatusCache();
    const visits = [...moments, ...moments.toReversed()];
    for (const exchange of [first, second])
      for (const moment of visits)
        expect(cached(run, 0, exchange, moment)).toEqual(
          replayExchangeStatus(run, 0, exchange, moment),
        );
  },
);

it('A message’s status is not replayed for the same moment, or once its exchange is over', () => {
  const { run, moments, first } = firstElection();
  const cached = createExchangeStatusCache();
  const statusAt = (events: number) => cached(run, 0, first, moments[events]!);
  expect(statusAt(0)).toBe(statusAt(0));
  expect(statusAt(11)).toBe(statusAt(12));
});
