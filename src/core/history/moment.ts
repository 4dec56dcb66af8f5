import { Sequence } from '../util/persistent-list.js';
import { observe, seenIn, type Safety } from '../safety/safety.js';
import { advance } from '../simulation/advance.js';
import { apply } from '../simulation/apply.js';
import type { Timed } from '../simulation/command.js';
import type { Fact } from '../simulation/facts.js';
import { beginsCluster, createWorld, type Origin, type World } from '../simulation/world.js';
import { beginTimeline, withLanes, withMark, type Timeline } from './timeline.js';
import { traitOf } from './fact-traits.js';
import { countVotes, type Votes } from './votes.js';

/** A fact with its time in ms and the number of its event. */
export interface Told {
  readonly at: number;
  readonly event: number;
  readonly fact: Fact;
}

/** A run at one moment: the world, and what is remembered of its past. Immutable. */
export interface Moment {
  readonly world: World;
  readonly safety: Safety;
  readonly votes: Votes;
  readonly timeline: Timeline;
  /** All noteworthy events so far, oldest first. */
  readonly feed: Sequence<Told>;
  /** Successful replies to clients, which the feed leaves out. */
  readonly answers: Sequence<Told>;
}

export function begin(origin: Origin): Moment {
  return beginAt(createWorld(origin), origin.disks);
}

/** The first moment of a run. The nodes may have found data on their disks. */
export function beginAt(world: World, disks?: Origin['disks']): Moment {
  return {
    world,
    safety: seenIn(world, disks),
    votes: Sequence.empty,
    timeline: beginTimeline(world),
    feed: Sequence.empty,
    answers: Sequence.empty,
  };
}

export function next(moment: Moment): Moment {
  return remember(moment, advance(moment.world));
}

/** The moment after a user's command. */
export function act(moment: Moment, timed: Timed): Moment {
  return remember(moment, apply(moment.world, timed));
}

/** The moment of the world that follows this one's, with its safety check. */
export function remember(moment: Moment, world: World): Moment {
  if (world === moment.world) return moment;
  const safety = beginsCluster(world) ? seenIn(world) : observe(moment.safety, moment.world, world);
  return noted(moment, world, safety);
}

/** The same for a world whose safety has been checked already. */
export function noted(moment: Moment, world: World, safety: Safety): Moment {
  let { votes, timeline, feed, answers } = moment;
  if (beginsCluster(world)) votes = Sequence.empty;
  let isRoutine = true;
  for (const fact of world.event.facts) {
    const priority = traitOf(fact, 'priority');
    if (priority === null) continue;
    isRoutine = false;
    if (traitOf(fact, 'topic') === 'elections') votes = countVotes(votes, fact, world.time, world);
    const told = { at: world.time, event: world.events, fact };
    if (priority > 0) {
      feed = feed.append(told);
      timeline = withMark(timeline, traitOf(fact, 'mark'), world);
    } else if (fact.kind === 'client-answered') answers = answers.append(told);
  }
  // Routine heartbeats change no role or term.
  if (!isRoutine) timeline = withLanes(timeline, world);
  return { world, safety, votes, timeline, feed, answers };
}
