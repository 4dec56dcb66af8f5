import type { NodeId } from '../../core/raft/node.js';
import type { Step } from '../traces/trace.js';
import type { Call } from '../observed/messages.js';
import type { Episode } from './episodes.js';
import type { Post } from './message-delivery.js';

/** An event of a recorded run: a server's step, or a lost message. `at` is in ms of the run. */
export type Happening = Done | Missed;

interface Done {
  readonly at: number;
  readonly episode: Episode;
  /** The same server's previous step. */
  readonly last: Step | undefined;
}

interface Missed {
  readonly at: number;
  readonly call: Call;
}

/** All events of a recording, and the positions of each step. */
export interface Happenings {
  readonly all: readonly Happening[];
  readonly places: ReadonlyMap<Step, number>;
}

/** Puts the events of a recording in order; yields the progress from 0 to 1. */
export function* happeningsIn(
  episodes: readonly Episode[],
  post: Post,
  place: (at: number) => number,
): Generator<number, Happenings> {
  const all: Happening[] = [];
  const places = new Map<Step, number>();
  const last = new Map<NodeId, Step>();
  const missed: Missed[] = [];
  let next = 0;
  let at = 0;
  for (const [i, episode] of episodes.entries()) {
    yield i / episodes.length;
    const [{ node, at: told }] = episode;
    at = Math.max(at, place(told));
    for (let lost = missed[next]; lost !== undefined && lost.at <= at; lost = missed[++next]) {
      all.push(lost);
    }
    for (const step of episode) {
      places.set(step, all.length);
      const lost = post.lostBy(step, at);
      if (lost !== null) missed.push(lost);
    }
    all.push({ at, episode, last: last.get(node) });
    last.set(node, episode.at(-1) as Step);
  }
  return { all, places };
}
