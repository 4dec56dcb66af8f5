/*
 * An election is known to fail before its last replies arrive. Stepping announces the failure only when the tallies are
 * final, and a page with the same headline must show the same moment.
 */
import type { Moment } from '../../core/history/moment.js';
import { isInFlight } from '../../core/simulation/exchange.js';
import {
  candidatesOf,
  findSettledFailure,
  type FailedElection,
} from '../explain/failed-election.js';
import { outcomesAt, type DraftedStop } from './repeated-stops.js';

type Peek = (moment: Moment) => Moment;

const hasRequestsOf = ({ term }: Pick<FailedElection, 'term'>, { world }: Moment): boolean =>
  world.exchanges.some(
    (one) => one.path === '/request_vote' && one.request.term === term && isInFlight(one),
  );

/** Returns the moment at which the tallies of a stop's failed election are final, if that is later and not past `end`. */
function findFinalTallies(stop: DraftedStop, end: Moment, peek: Peek): Moment | null {
  const failure = outcomesAt(stop).find(
    (outcome) => outcome.kind === 'split-election' || outcome.kind === 'lost-election',
  );
  if (failure === undefined || stop.reason !== 'outcome' || stop.explains !== 'result') return null;
  const candidate = failure.kind === 'split-election' ? failure.candidates[0]! : failure.candidate;
  let { moment } = stop;
  while (moment.world.events < end.world.events && hasRequestsOf(failure, moment)) {
    const before = moment.world;
    moment = peek(moment);
    const settled = findSettledFailure(before, moment);
    if (settled?.term === failure.term && candidatesOf(settled).includes(candidate)) return moment;
  }
  return null;
}

/** Moves each stop about a failed election to the step that announces it. It replaces any other stop at that moment. */
export function withFinalTallies(
  stops: readonly DraftedStop[],
  end: Moment,
  peek: Peek,
): readonly DraftedStop[] {
  const byEvent = new Map<number, DraftedStop>();
  for (const stop of stops) {
    const moment = findFinalTallies(stop, end, peek);
    const moved: DraftedStop = moment === null ? stop : { ...stop, moment, explains: 'event' };
    if (!byEvent.has(moved.moment.world.events)) byEvent.set(moved.moment.world.events, moved);
  }
  return [...byEvent].toSorted(([a], [b]) => a - b).map(([, stop]) => stop);
}
