/*
 * Groups the events that are worth showing into rounds. A round has the events that were already on their way when it
 * began, so it ends before a message that it has sent arrives. It also ends at a fact with the trait `endsRound`. A
 * command and an exceptional event each form a round of their own.
 *
 * Rounds are counted from the latest point that no round can cross, so they depend only on the run.
 */
import { endsRound } from '../../../core/history/fact-traits.js';
import type { Moment } from '../../../core/history/moment.js';
import { isInFlight, type Exchange } from '../../../core/simulation/exchange.js';
import type { World } from '../../../core/simulation/world.js';
import type { BranchHistory } from '../state/playhead.js';
import { isExceptionalEvent, settlesElection, type EventTest } from './step-events.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { recentFacts } from '../../../teaching/explain/recent-facts.js';

export interface StepRound {
  /** The moments after its first and its last event. */
  readonly first: Moment;
  readonly last: Moment;
  /** The messages that were in flight when it began. */
  readonly messages: readonly Exchange[];
}

export interface RoundSource extends BranchHistory {
  readonly isWorthShowing: EventTest;
  /** True if a scenario stops between a moment and the next event. */
  readonly hasStopAfter: (moment: Moment) => boolean;
  /** True if a round goes on after a moment's event, although that has a fact with the trait `endsRound`. */
  readonly continuesAfter: (world: World) => boolean;
}

/** The numbers of past events in which to look for a boundary. Only a network that never empties needs the last. */
const LOOKBACKS = [16, 64, 512];

/** True if every round ends at a moment or earlier, wherever it began. */
function isBoundary(moment: Moment, { hasStopAfter, continuesAfter }: RoundSource): boolean {
  const { event, exchanges } = moment.world;
  return (
    event.kind === 'command' ||
    (event.facts.some(endsRound) && !continuesAfter(moment.world)) ||
    !exchanges.some(isInFlight) ||
    hasStopAfter(moment)
  );
}

/** Returns the latest boundary before an event. */
function findBoundaryBefore(events: number, source: RoundSource): Moment {
  const first = source.first();
  let start = first;
  for (const lookback of LOOKBACKS) {
    start = events - lookback <= first.world.events ? first : source.at(events - lookback);
    let boundary = start === first ? first : undefined;
    for (let moment = start; moment.world.events < events; moment = source.peek(moment))
      if (isBoundary(moment, source)) boundary = moment;
    if (boundary !== undefined) return boundary;
  }
  return start;
}

const hasMessage = ({ messages }: StepRound, { id, phase }: Exchange): boolean =>
  messages.some((message) => message.id === id && message.phase === phase);

const awaitsMessages = (round: StepRound, { exchanges }: World): boolean =>
  exchanges.some((exchange) => isInFlight(exchange) && hasMessage(round, exchange));

const isStartWithPreVote = (fact: Fact): boolean =>
  fact.kind === 'pre-vote-started' ||
  (fact.kind === 'election-started' && fact.rule === 'pre-vote');

/** A start would take the title from the votes before it. With pre-vote that is common, because elections take longer. */
const hasVotes = ({ first }: StepRound, moment: Moment): boolean =>
  [...recentFacts(moment, first.world.events - 1)].some(({ fact }) => fact.kind === 'vote-granted');

/** True if an event does not depend on the round so far. */
function canJoin(round: StepRound, before: World, moment: Moment): boolean {
  const { event } = moment.world;
  if (event.kind === 'command' || isExceptionalEvent(before, moment)) return false;
  if (event.facts.some(isStartWithPreVote) && hasVotes(round, moment)) return false;
  return event.kind !== 'message' || hasMessage(round, event.exchange);
}

const endingAt = (round: StepRound, last: Moment): StepRound => ({ ...round, last });

/** Returns the round that shows an event, or null if that event is not worth showing and lies between two rounds. */
export function findRoundOf(events: number, source: RoundSource): StepRound | null {
  let round: StepRound | null = null;
  let moment = findBoundaryBefore(events, source);
  const isWanted = (one: StepRound | null): boolean =>
    one !== null && one.first.world.events <= events && events <= one.last.world.events;
  while (round !== null || moment.world.events < events) {
    const before = moment.world;
    moment = source.peek(moment);
    if (moment.world === before) break;
    let isOver = isBoundary(moment, source);
    if (source.isWorthShowing(before, moment)) {
      if (round !== null && canJoin(round, before, moment)) round = endingAt(round, moment);
      else if (isWanted(round) || moment.world.events > events) break;
      else round = { first: moment, last: moment, messages: before.exchanges.filter(isInFlight) };
      isOver ||= isExceptionalEvent(before, moment) || settlesElection(before, moment);
    }
    if (round === null || (!isOver && awaitsMessages(round, moment.world))) continue;
    if (isWanted(round)) break;
    round = null;
  }
  return isWanted(round) ? round : null;
}

/**
 * Divides a round wherever the result of `isSetApart` changes between two events that are worth showing. Returns the part
 * with an event, or null if that event lies between two parts. The last part ends where the round does.
 */
export function findPartOfRound(
  round: StepRound,
  events: number,
  source: RoundSource,
  isSetApart: (world: World) => boolean,
): StepRound | null {
  let part = endingAt(round, round.first);
  for (let before = round.first; before.world.events < round.last.world.events;) {
    const moment = source.peek(before);
    if (source.isWorthShowing(before.world, moment)) {
      if (isSetApart(moment.world) === isSetApart(part.last.world)) part = endingAt(part, moment);
      else if (moment.world.events > events) break;
      else part = { ...round, first: moment, last: moment };
    }
    before = moment;
  }
  return events <= part.last.world.events ? part : null;
}
