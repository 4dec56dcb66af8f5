import { expect, it } from 'vitest';
import { nextMoment } from '../../../src/core/history/moment.js';
import { withFinalTallies } from '../../../src/teaching/story/failure-stops.js';
import { outcomesAt, type DraftedStop } from '../../../src/teaching/story/repeated-stops.js';
import { crash, playMoves, timeOut } from '../../support/short-runs.js';

/** Returns a stop for each event of a split vote, from the one at which it is certain to the last reply at 20 ms. */
function stopsOfSplit(): readonly DraftedStop[] {
  let moment = playMoves([crash('S5'), ...['S1', 'S2', 'S3', 'S4'].map(timeOut)], { nodes: 5 });
  const stops: DraftedStop[] = [];
  for (; moment.world.time <= 20; moment = nextMoment(moment))
    stops.push({ moment, kinds: [], reason: 'outcome', explains: 'result' });
  return stops.slice(
    stops.findIndex((stop) => outcomesAt(stop).some(({ kind }) => kind === 'split-election')),
  );
}

const placesOf = (stops: readonly DraftedStop[]) =>
  stops.map(({ moment, explains }) => [moment.world.events, explains]);

it('The stop of a split vote moves to the last reply, past other stops, and replaces a stop there', () => {
  const stops = stopsOfSplit();
  const [split, between, last] = [stops[0]!, stops[1]!, stops.at(-1)!];
  expect(placesOf(withFinalTallies([split, between, last], last.moment, nextMoment))).toEqual(
    placesOf([between, { ...last, explains: 'event' }]),
  );
});

it('The stop of a split vote stays if the run ends one event before the last reply', () => {
  const stops = stopsOfSplit();
  const split = stops.slice(0, 1);
  expect(placesOf(withFinalTallies(split, stops.at(-2)!.moment, nextMoment))).toEqual(
    placesOf(split),
  );
});

it('A stop that explains its own event stays, although that event splits the vote', () => {
  const stops = stopsOfSplit();
  const own: DraftedStop[] = [{ ...stops[0]!, explains: 'event' }];
  expect(placesOf(withFinalTallies(own, stops.at(-1)!.moment, nextMoment))).toEqual(placesOf(own));
});
