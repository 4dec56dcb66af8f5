import { PersistentList } from '../util/persistent-list.js';
import {
  checkSafety,
  initialSafetyState,
  type SafetyCheckerState,
} from '../safety/check-safety.js';
import { advanceWorldOneEvent } from '../simulation/advance-world.js';
import { applyUserCommand } from '../simulation/apply-command.js';
import type { TimedCommand } from '../simulation/command.js';
import type { Fact } from '../simulation/facts.js';
import { startsNewCluster, createWorld, type Origin, type World } from '../simulation/world.js';
import { findMissedHeartbeat } from './missed-heartbeat.js';
import { createTimeline, updateTimeline, type RunTimeline } from './timeline.js';
import { initialCommitHistory, updateCommitHistory, type CommitHistory } from './commit-history.js';
import { NO_DEVIATIONS, withDeviation, type Deviations } from './deviations.js';
import { exchangeBeforeEvent, exchangeIdOfEvent } from './event-exchange-id.js';
import { mostImportantFact } from './fact-priority.js';
import { factTrait } from './fact-traits.js';
import {
  addFactToVoteHistory,
  initialVoteHistory,
  updateElectionReach,
  type VoteHistory,
} from './vote-history.js';
import { findDiskProblems } from '../safety/disk-problems.js';
import { initialActivity, updateActivity, type Activity } from './activity.js';
import {
  withClientFact,
  callsOfNewCluster,
  unsentCommandOf,
  findStoredCommand,
  withStoredCommand,
} from './record/update-calls.js';
import { changesAnyServer } from './news.js';
import type { RunRecord } from './record/run-record.js';
import {
  createRecord,
  recordOfNewCluster,
  updateFigures,
  updateRecord,
} from './record/update-record.js';
import type { TermAdoption, TimedFact } from './timed-fact.js';
import type { InitialDisks } from './placeholder-command.js';

/** A run at one moment: the world, and what is remembered of its past. Immutable. */
export interface Moment {
  readonly world: World;
  /** True in a run that began with real servers. Their settings and timers are partly estimated. */
  readonly isObserved: boolean;
  /**
   * True in a trial, which is counted and never shown. Its moments skip what only explanations need: candidates' reach,
   * commits, activity, and the outcomes of elections, writes and reads.
   */
  readonly isUnexplained: boolean;
  readonly initialDisks: InitialDisks;
  readonly safety: SafetyCheckerState;
  readonly votes: VoteHistory;
  readonly commits: CommitHistory;
  readonly timeline: RunTimeline;
  /** All noteworthy events so far, oldest first. */
  readonly feed: PersistentList<TimedFact>;
  /** The numbers of the events in which the user delivered a message by hand. */
  readonly deliveries: PersistentList<number>;
  /**
   * The ids of unfinished exchanges (a request and its reply) that were duplicated on purpose, and the ids of their
   * copies.
   */
  readonly duplicated: readonly number[];
  readonly deviations: Deviations;
  readonly activity: Activity;
  readonly record: RunRecord;
  /** The world before the latest action. Equal actions of one instant, such as cutting two links, count as one. */
  readonly beforeAction: World | null;
}

export function createFirstMoment(origin: Origin): Moment {
  const moment = firstMomentOfWorld(createWorld(origin), origin.disks);
  const hasImpossibleDisks = findDiskProblems(origin).length > 0;
  return { ...moment, safety: { ...moment.safety, hasImpossibleDisks } };
}

/** The first moment of a run. The nodes may have found data on their disks. */
export function firstMomentOfWorld(world: World, disks?: Origin['disks']): Moment {
  return {
    world,
    isObserved: false,
    isUnexplained: false,
    initialDisks: disks ?? [],
    safety: initialSafetyState(world, disks),
    votes: initialVoteHistory(world),
    commits: initialCommitHistory(world),
    timeline: createTimeline(world),
    feed: PersistentList.empty,
    deliveries: PersistentList.empty,
    duplicated: [],
    deviations: NO_DEVIATIONS,
    activity: initialActivity(world, initialVoteHistory(world)),
    record: createRecord(world),
    beforeAction: null,
  };
}

export function nextMoment(moment: Moment): Moment {
  return momentFromNextWorld(moment, advanceWorldOneEvent(moment.world));
}

/** The moment after a user's command. */
export function momentAfterCommand(moment: Moment, timed: TimedCommand): Moment {
  return momentFromNextWorld(moment, applyUserCommand(moment.world, timed));
}

/** Builds the next moment from the next world, and runs the safety check. */
export function momentFromNextWorld(moment: Moment, world: World): Moment {
  if (world === moment.world) return moment;
  const safety = startsNewCluster(world)
    ? initialSafetyState(world)
    : checkSafety(moment.safety, moment.world, world);
  return momentFromWorldAndSafety(moment, world, safety);
}

/** Builds the next moment from a world whose safety has already been checked. */
export function momentFromWorldAndSafety(
  moment: Moment,
  world: World,
  safety: SafetyCheckerState,
): Moment {
  const { isUnexplained } = moment;
  let { votes, timeline, feed, deliveries, record, commits, activity } = moment;
  if (startsNewCluster(world)) {
    votes = PersistentList.empty;
    record = recordOfNewCluster(record);
  }
  let { calls } = record;
  const { event } = world;
  const isDuplicated = moment.duplicated.some((id) => id === exchangeIdOfEvent(event));
  const storedCommand = findStoredCommand(moment.world, world);
  let isRoutine = true;
  for (const fact of event.facts) {
    const priority = factTrait(fact, 'priority');
    if (priority === null) continue;
    isRoutine = false;
    if (factTrait(fact, 'topic') === 'elections')
      votes = addFactToVoteHistory(votes, fact, world.time, world);
    calls = withClientFact(calls, fact, { world, deliveries }, isAutomaticEvent(world));
    if (fact.kind === 'entry-stored') calls = withStoredCommand(calls, storedCommand);
    if (fact.kind === 'message-delivered' && fact.by === 'you')
      deliveries = deliveries.append(world.events);
    if (priority === 0) continue;
    const timedFact = toTimedFact(world, fact, isDuplicated);
    const call = calls.ended.last();
    const endsCall = fact.kind === 'client-answered' && call?.request.call === fact.call;
    const missed = findMissedHeartbeat(world, fact, moment.isObserved);
    const adoption = findTermAdoption(moment.world, world);
    if (missed !== null) feed = feed.append({ ...timedFact, missed });
    else if (endsCall) feed = feed.append({ ...timedFact, call });
    else feed = feed.append(adoption === null ? timedFact : { ...timedFact, adoption });
  }
  if (startsNewCluster(world)) calls = callsOfNewCluster(calls);
  const lastFact = event.facts.at(-1);
  const isUnlistedDuplicate = isDuplicated && mostImportantFact(event.facts) === null;
  if (isUnlistedDuplicate && lastFact !== undefined && lastFact !== feed.last()?.fact)
    feed = feed.append(toTimedFact(world, lastFact, isDuplicated));
  const deviations = withDeviation(moment.deviations, moment.world, world);
  if (deviations.current?.isRepeat === false)
    feed = feed.append(toTimedFact(world, deviations.current, isDuplicated));
  // Skip the timeline update for routine heartbeats, because they change no role or term.
  if (!isRoutine) timeline = updateTimeline(timeline, world);
  const duplicated = duplicatedExchanges(moment, world);
  if (!isUnexplained) {
    if (event.facts.some(mayChangeElectionReach)) votes = updateElectionReach(votes, world);
    commits = startsNewCluster(world)
      ? initialCommitHistory(world)
      : updateCommitHistory(commits, moment.world, world);
    const isNotable =
      isDuplicated ||
      (moment.isObserved && changesAnyServer(moment.world, world)) ||
      deviations.current?.isRepeat === false ||
      safety.violations.length > moment.safety.violations.length;
    activity = updateActivity(activity, world, votes, isNotable);
  }
  // A routine event can end only an election, by being the last of its requests.
  if (!isRoutine || record.openElections.length > 0)
    record = (isUnexplained ? updateFigures : updateRecord)(record, {
      before: moment.world,
      world,
      facts: feed.slice(moment.feed.length + 1),
      safety,
      votes,
      calls,
      storedCommand,
      deliveries,
      activity,
    });
  return {
    world,
    isObserved: moment.isObserved,
    isUnexplained,
    initialDisks: moment.initialDisks,
    safety,
    votes,
    commits,
    timeline,
    feed,
    deliveries,
    duplicated,
    deviations,
    activity,
    record,
    beforeAction: beginsAction(moment.world, world) ? moment.world : moment.beforeAction,
  };
}

function beginsAction(before: World, world: World): boolean {
  const { event } = world;
  if (event.kind !== 'command' || isAutomaticEvent(world)) return false;
  const isRepeat =
    before.time === world.time &&
    before.event.kind === 'command' &&
    before.event.command.do === event.command.do;
  return !isRepeat && event.facts.some((fact) => factTrait(fact, 'episode') === 'action');
}

function mayChangeElectionReach(fact: Fact): boolean {
  const topic = factTrait(fact, 'topic');
  return topic === 'elections' || topic === 'faults';
}

/**
 * Returns the ids of unfinished exchanges that were duplicated on purpose. Duplicates from random faults are left out,
 * because they are too numerous to track.
 */
function duplicatedExchanges(before: Moment, { event, exchanges }: World): readonly number[] {
  const fact = event.facts.find((one) => one.kind === 'message-duplicated');
  if (fact !== undefined && fact.by !== 'weather')
    return [...before.duplicated, fact.exchange, before.world.nextExchangeId];
  return before.duplicated.length === 0
    ? before.duplicated
    : before.duplicated.filter((id) => exchanges.some((exchange) => exchange.id === id));
}

/** True if the moment's event violated a safety property. */
export const isAtViolation = ({ safety, world }: Moment): boolean =>
  safety.violations.at(-1)?.event === world.events;

/** True if the moment's event is about a message that was duplicated on purpose. */
export function isAtDuplicatedMessage({ feed, world }: Moment): boolean {
  const last = feed.last();
  return last?.event === world.events && last.isDuplicated === true;
}

/**
 * Adds the time and event number to a fact. It avoids object spread, which would increase the memory of these numerous
 * objects.
 */
function toTimedFact(world: World, fact: Fact, isDuplicated: boolean): TimedFact {
  const { time: at, events: event } = world;
  if (isDuplicated) return { at, event, isDuplicated, fact };
  if (isAutomaticEvent(world)) return { at, event, isAutomatic: true, fact };
  const refusedRequest = unsentCommandOf(fact, world);
  return refusedRequest === null ? { at, event, fact } : { at, event, refusedRequest, fact };
}

function findTermAdoption(before: World, { event }: World): TermAdoption | null {
  const fact = event.facts.find((one) => one.kind === 'term-adopted');
  if (fact === undefined) return null;
  const exchange = exchangeBeforeEvent(before, event);
  if (exchange === undefined) return null;
  const sender = exchange.from === fact.node ? exchange.to : exchange.from;
  return { node: fact.node, term: fact.to, sender };
}

function isAutomaticEvent({ event, stream }: World): boolean {
  if (event.kind !== 'command' || event.by === 'you') return false;
  return event.by === 'weather' || (stream !== null && event.command.do === 'request');
}
