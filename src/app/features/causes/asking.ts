import { trailOf, trailOfEntry, type Trail } from '../../../teaching/explain/causal-chain.js';
import { uncommittedIn, type Uncommitted } from '../../../teaching/explain/uncommitted.js';
import type { Moment } from '../../../core/history/moment.js';
import { headlineOf } from '../../../core/history/fact-priority.js';
import type { NodeId } from '../../../core/raft/node.js';
import { hasCommitted } from '../../../core/safety/safety.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { State } from '../../store/state.js';
import type { Raftarium } from '../../store/store.js';
import { isApart } from '../../ui/has-side-panel.js';
import { keptIn } from '../../diagrams/headline/captions.js';
import { newsOf } from '../../diagrams/headline/paused-headline.js';
import { explainedIn } from '../../ui/use-explained.js';

/** The headline's fact is looked for among this many of the newest facts. */
const RECENT = 100;

/** Highlights the causes of an event. `kind` selects one of its facts; by default, the most important one. */
export function explainEvent(raftarium: Raftarium, event: number, kind?: Fact['kind']): void {
  raftarium.explain(trailOf(raftarium.chronicle(), raftarium.branch().id, event, kind));
}

/**
 * Highlights the events that put an entry into a node's log, and opens the explanation. If the entry is not committed,
 * the headline says why, and the explanation does not cover the logs.
 */
export function explainEntry(raftarium: Raftarium, node: NodeId, index: number): void {
  raftarium.pause();
  const { moment } = raftarium.playhead();
  raftarium.explain(
    trailOfEntry(raftarium.chronicle(), raftarium.branch().id, moment, node, index),
  );
  const state = raftarium.store.getState();
  if (isApart() || uncommittedAt(state) === null) raftarium.cover('causes');
}

/** Why the entry that the user asked about is not committed; null if it is, if this is unknown, or after a step. */
export function uncommittedAt(state: State): Uncommitted | null {
  const { world, safety } = state.moment;
  const { entry } = explainedIn(state) ?? {};
  if (entry === undefined || entry.events !== world.events) return null;
  return uncommittedIn(world, entry.node, entry.index, (index, one) =>
    hasCommitted(safety, index, one),
  );
}

/** The number of the event with this fact, if it was recent. */
function eventOf({ feed }: Moment, fact: Fact): number | null {
  for (let i = feed.length; i > 0 && feed.length - i < RECENT; i--)
    if (feed.at(i).fact === fact) return feed.at(i).event;
  return null;
}

/** Highlights and explains the event in the headline, or the last one before it that has a sentence. */
export function explainHere(raftarium: Raftarium): void {
  raftarium.pause();
  const { moment } = raftarium.playhead();
  const { everyEvent } = raftarium.store.getState().preferences;
  const isNews = everyEvent || newsOf(moment).length > 0;
  const kept = headlineOf(keptIn(raftarium) ?? []);
  const last = moment.feed.last()?.event ?? 0;
  const event = kept === null ? last : (eventOf(moment, kept) ?? last);
  explainEvent(raftarium, isNews ? moment.world.events : event, kept?.kind);
  raftarium.cover('causes');
}

/** Opens the explanation. If it is open already, moves to the previous or next cause. */
export function askWhy(raftarium: Raftarium, direction: 1 | -1): void {
  const trail = explainedIn(raftarium.store.getState());
  if (trail === null) explainHere(raftarium);
  else walk(raftarium, trail, direction);
}

export function walk(raftarium: Raftarium, trail: Trail, direction: 1 | -1): void {
  const target = stepFrom(trail, raftarium.playhead().moment.world.events, direction);
  if (target !== null) raftarium.seek(target);
}

/** The event number of the previous or next cause, or null if there is none. */
export function stepFrom({ steps }: Trail, events: number, direction: 1 | -1): number | null {
  const beyond = steps.filter(({ event }) => (event - events) * direction > 0);
  return beyond.at(direction === 1 ? 0 : -1)?.event ?? null;
}
