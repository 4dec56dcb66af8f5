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
import {
  createTimeline,
  withUpdatedLanes,
  withTimelineMark,
  type RunTimeline,
} from './timeline.js';
import { factTrait } from './fact-traits.js';
import { addFactToVoteHistory, type VoteHistory } from './vote-history.js';
import { findDiskProblems } from '../safety/disk-problems.js';

/** A fact with its time in ms and the number of its event. */
export interface TimedFact {
  readonly at: number;
  readonly event: number;
  readonly fact: Fact;
}

/** A run at one moment: the world, and what is remembered of its past. Immutable. */
export interface Moment {
  readonly world: World;
  readonly safety: SafetyCheckerState;
  readonly votes: VoteHistory;
  readonly timeline: RunTimeline;
  /** All noteworthy events so far, oldest first. */
  readonly feed: PersistentList<TimedFact>;
  /** Successful replies to clients, which the feed leaves out. */
  readonly answers: PersistentList<TimedFact>;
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
    safety: initialSafetyState(world, disks),
    votes: PersistentList.empty,
    timeline: createTimeline(world),
    feed: PersistentList.empty,
    answers: PersistentList.empty,
  };
}

export function nextMoment(moment: Moment): Moment {
  return momentFromNextWorld(moment, advanceWorldOneEvent(moment.world));
}

/** The moment after a user's command. */
export function momentAfterCommand(moment: Moment, timed: TimedCommand): Moment {
  return momentFromNextWorld(moment, applyUserCommand(moment.world, timed));
}

/** The moment of the world that follows this one's, with its safety check. */
export function momentFromNextWorld(moment: Moment, world: World): Moment {
  if (world === moment.world) return moment;
  const safety = startsNewCluster(world)
    ? initialSafetyState(world)
    : checkSafety(moment.safety, moment.world, world);
  return momentFromWorldAndSafety(moment, world, safety);
}

/** The same for a world whose safety has been checked already. */
export function momentFromWorldAndSafety(
  moment: Moment,
  world: World,
  safety: SafetyCheckerState,
): Moment {
  let { votes, timeline, feed, answers } = moment;
  if (startsNewCluster(world)) votes = PersistentList.empty;
  let isRoutine = true;
  for (const fact of world.event.facts) {
    const priority = factTrait(fact, 'priority');
    if (priority === null) continue;
    isRoutine = false;
    if (factTrait(fact, 'topic') === 'elections')
      votes = addFactToVoteHistory(votes, fact, world.time, world);
    const timedFact = { at: world.time, event: world.events, fact };
    if (priority > 0) {
      feed = feed.append(timedFact);
      timeline = withTimelineMark(timeline, factTrait(fact, 'mark'), world);
    } else if (fact.kind === 'client-answered') answers = answers.append(timedFact);
  }
  // Routine heartbeats change no role or term.
  if (!isRoutine) timeline = withUpdatedLanes(timeline, world);
  return { world, safety, votes, timeline, feed, answers };
}
