/* Decides which single events are worth showing when the user steps through a run. */
import { exchangeIdOfEvent } from '../../../core/history/event-exchange-id.js';
import { factPriority } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import { isAtDuplicatedMessage, isAtViolation, type Moment } from '../../../core/history/moment.js';
import type { NodeId } from '../../../core/raft/node.js';
import { isInFlight } from '../../../core/simulation/exchange.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { updatesVoteCount } from '../../../teaching/annotations/annotate-event.js';
import { findSettledFailure } from '../../../teaching/explain/failed-election.js';
import { findSentExchanges } from '../../../teaching/explain/find-exchange-of-event.js';
import { findLastFact } from '../../../teaching/explain/recent-facts.js';
import { hasChangedCell, variableRowsOf } from '../../../teaching/explain/variable-table.js';
import { holdsBack } from '../../../teaching/spans/holds-back.js';
import type { BranchHistory } from '../state/playhead.js';
import { areWorldsEqualIgnoringTimers } from '../util/equal-ignoring-timers.js';

/** A test of the event that led from a world to a moment. */
export type EventTest = (before: World, moment: Moment) => boolean;

const isLateVote = (fact: Fact): boolean =>
  fact.kind === 'reply-ignored' && fact.reason === 'election-over';

const isDecision = (fact: Fact): boolean =>
  updatesVoteCount(fact) ||
  isLateVote(fact) ||
  (factPriority(fact) > 0 && !hasFactPurpose(fact, 'passes'));

/** True for a decision that leaves everything as it is: a repeated request for votes, or a reply that comes too late. */
const isIdleDecision = (fact: Fact): boolean =>
  fact.kind === 'votes-requested-again' ||
  fact.kind === 'reply-ignored' ||
  (fact.kind === 'vote-counted' && fact.again);

/** Compares the variables that Inspect shows. The first check is a shortcut for events that only reset a timer. */
const changesVariable: EventTest = (before, { world }) =>
  !areWorldsEqualIgnoringTimers(before, world) &&
  variableRowsOf(before, world).some(hasChangedCell);

/** True if a moment's event is the arrival of a message that was delayed on purpose, and not by random faults. */
export function isAtDelayedMessage(moment: Moment): boolean {
  const { event } = moment.world;
  if (event.kind !== 'message') return false;
  const { id, phase, sentAt } = event.exchange;
  const found = findLastFact(
    moment,
    (fact, { at }) =>
      at < sentAt ||
      (fact.kind === 'message-delayed' &&
        fact.by !== 'weather' &&
        fact.exchange === id &&
        fact.leg === phase),
  );
  return found !== null && found.at >= sentAt;
}

/** True if a reply raises a follower's matchIndex. Such replies share a step, even if the leader must not commit yet. */
export const raisesMatchIndex = ({ event: { facts } }: World): boolean =>
  facts.some((fact) => fact.kind === 'append-acknowledged' && fact.matchIndex > fact.before);

/** True if an event needs its own explanation, which a summary of several events would leave out. */
export const isExceptionalEvent: EventTest = (before, moment) =>
  moment.deviations.current !== null ||
  isAtDuplicatedMessage(moment) ||
  isAtDelayedMessage(moment) ||
  isAtViolation(moment) ||
  (holdsBack(before, moment) && !raisesMatchIndex(moment.world));

export const settlesElection: EventTest = (before, moment) =>
  exchangeIdOfEvent(moment.world.event) !== null && findSettledFailure(before, moment) !== null;

/** Like `isSignificantEvent`, but false for an event that leaves everything as it is. */
export const isProductiveEvent: EventTest = (before, moment) =>
  moment.world.event.facts.some((fact) => isDecision(fact) && !isIdleDecision(fact)) ||
  isExceptionalEvent(before, moment) ||
  changesVariable(before, moment) ||
  settlesElection(before, moment);

/** True if an event makes a decision or changes a variable. A duplicated message counts, to show that it has no effect. */
export const isSignificantEvent: EventTest = (before, moment) =>
  moment.world.event.facts.some(isDecision) || isProductiveEvent(before, moment);

/** True if a follower applies entries, because it learns that they are committed. */
export const appliesOnFollower = ({ event }: World): boolean =>
  event.facts.some((fact) => fact.kind === 'commit-learned' && fact.to > fact.from);

export const sendsHeartbeats = ({ event }: World): boolean =>
  event.facts.some(({ kind }) => kind === 'heartbeat-sent');

/** True if an entry is about to reach a running follower, on a link that is not unusually slow. */
const hasCopyUnderWay = (world: World, leader: NodeId, index: number): boolean =>
  world.exchanges.some(
    (one) =>
      one.path === '/append_entries' &&
      one.from === leader &&
      one.phase === 'request' &&
      one.lost === null &&
      findServer(world, one.to)?.status === 'up' &&
      one.request.prevLogIndex === index - 1 &&
      one.request.entries.length > 0 &&
      one.arrivesAt - one.sentAt <= world.settings.latency[1],
  );

/**
 * True if a leader only sends heartbeats, or only records a copy that changes nothing. That is so if the entry is
 * committed already, or if the same entry has yet to reach another follower.
 */
export const isBookkeepingEvent: EventTest = (before, moment) => {
  const { world } = moment;
  const isRoutine = (fact: Fact): boolean =>
    fact.kind === 'heartbeat-sent' ||
    (fact.kind === 'append-acknowledged' &&
      (fact.matchIndex <= (findServer(before, fact.node)?.node.commitIndex ?? 0) ||
        hasCopyUnderWay(before, fact.node, fact.matchIndex)));
  return (
    world.event.facts.some(isRoutine) &&
    !world.event.facts.some(isDecision) &&
    !isExceptionalEvent(before, moment)
  );
};

/** True if a leader commits an entry that is about to reach another follower. That copy needs no step of its own. */
export const commitsBeforeLastCopy = (world: World): boolean =>
  world.event.facts.some(
    (fact) => fact.kind === 'committed' && hasCopyUnderWay(world, fact.node, fact.to),
  );

/** True if the last message in flight has arrived in an event. */
export const emptiesNetwork = (before: World, after: World): boolean =>
  before.exchanges.some(isInFlight) && !after.exchanges.some(isInFlight);

/** The IDs of the exchanges in which an event sends a message. A connection error is not a message. */
const sentExchangeIds = (before: World, after: World): readonly number[] =>
  findSentExchanges(before, after)
    .filter(({ reply }) => reply?.failure == null)
    .map(({ id }) => id);

/**
 * Returns whether stepping could stop at this event, judging by the event alone. Whether it really stops there can
 * depend on later events.
 */
export const canSteppingStopAt: EventTest = (before, moment) =>
  sendsHeartbeats(moment.world) ||
  sentExchangeIds(before, moment.world).length > 0 ||
  isSignificantEvent(before, moment);

/** True if stepping can rest at this event only because it leaves nothing in flight. The event itself is no news. */
export const isRoutineLastArrival: EventTest = (before, moment) =>
  emptiesNetwork(before, moment.world) && !isSignificantEvent(before, moment);

/** True if an event passes a test, or sends a message whose arrival or reply does. */
export function isOrCauses(
  matters: EventTest,
  before: World,
  sender: Moment,
  peek: BranchHistory['peek'],
): boolean {
  if (matters(before, sender)) return true;
  const ids = sentExchangeIds(before, sender.world);
  const isOnItsWay = ({ exchanges }: World) =>
    exchanges.some((exchange) => ids.includes(exchange.id) && isInFlight(exchange));
  for (
    let moment = sender;
    isOnItsWay(moment.world) && peek(moment) !== moment;
    moment = peek(moment)
  ) {
    const next = peek(moment);
    const cause = exchangeIdOfEvent(next.world.event);
    if (cause !== null && ids.includes(cause) && matters(moment.world, next)) return true;
  }
  return false;
}
