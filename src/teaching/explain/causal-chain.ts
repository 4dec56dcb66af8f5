import type { NodeId, RaftNode } from '../../core/raft/node.js';
import type { Fact } from '../../core/simulation/facts.js';
import { serverOf } from '../../core/simulation/world.js';
import { causesOf } from './causes.js';
import type { Cause, Way } from './cause-search.js';
import type { Chronicle } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';
import { headlineOf, isRoutine } from '../../core/history/fact-priority.js';
import { does } from '../../core/history/fact-traits.js';
import { covers, entryAt } from './entries.js';
import { Past } from './past.js';

/** The explained event, or one that led to it. */
export interface Step {
  /** The number of the event, and its time in ms. */
  readonly event: number;
  readonly at: number;
  /** The relevant facts; empty for the start of the run. */
  readonly facts: readonly Fact[];
  /** The later events of the chain that it led to, and how. */
  readonly leads: readonly Lead[];
  /** Why the chain ends here; null if it continues. */
  readonly ends: Ending | null;
}

/** A connection to a later step: its event number, and the time between them in ms. */
export interface Lead {
  readonly to: number;
  readonly after: number;
  readonly way: Way;
}

/**
 * A chain ends at an action from outside, at the start of the run, at a timer reset, at a routine heartbeat, or
 * because earlier events are too far back or were not recorded.
 */
export type Ending = 'outside' | 'start' | 'timer' | 'routine' | 'far';

/** An event and its causes, the earliest first. It is computed from the run and never stored. */
export interface Trail {
  readonly branch: number;
  /** The explained event, and its relevant fact. */
  readonly effect: number;
  readonly fact: Fact;
  readonly steps: readonly Step[];
  /** The log entry that the user asked about, and the number of events at that moment. */
  readonly entry?: {
    readonly node: NodeId;
    readonly index: number;
    readonly events: number;
  };
}

const MOST_STEPS = 60;

/**
 * Follows the causes of an event back. `kind` selects one of its facts; by default, the most important one. Null if
 * nothing happened. Timer resets and routine heartbeats end the chain, because they would lead back to the start of
 * the run without explaining anything.
 */
export function trailOf(
  run: Chronicle,
  branch: number,
  event: number,
  kind?: Fact['kind'],
): Trail | null {
  const past = new Past(run, branch);
  const { facts } = past.at(event).event;
  const explained = facts.find((fact) => fact.kind === kind) ?? headlineOf(facts) ?? facts.at(-1);
  if (explained === undefined) return null;
  return { branch, effect: event, fact: explained, steps: follow(past, event, explained) };
}

/** Explains why an entry is in a node's log: how it was committed if the node knows that, or else how it was stored. */
export function trailOfEntry(
  run: Chronicle,
  branch: number,
  { world }: Moment,
  node: NodeId,
  index: number,
): Trail | null {
  const now = serverOf(world, node);
  if (now === undefined || index > now.node.log.length) return null;
  const term = entryAt(now.node.log, index)?.term ?? null;
  const isStored = ({ log }: RaftNode) => covers(log, index, term);
  const isCommitted = (other: RaftNode) => isStored(other) && other.commitIndex >= index;
  const holds = now.node.commitIndex >= index ? isCommitted : isStored;
  const event = new Past(run, branch).since(world.events, (earlier) => {
    const server = serverOf(earlier, node);
    return server !== undefined && holds(server.node);
  });
  const trail = event === null ? null : trailOf(run, branch, event);
  return trail && { ...trail, entry: { node, index, events: world.events } };
}

/** A step whose effects may not all be known yet. */
interface Found {
  readonly facts: Set<Fact>;
  readonly leads: Lead[];
  /** Null once a cause worth following was found. */
  ends: Ending | null;
}

function follow(past: Past, effect: number, explained: Fact): readonly Step[] {
  const found = new Map<number, Found>();
  found.set(effect, { facts: new Set([explained]), leads: [], ends: null });
  // From the newest event backwards, so all effects of an event are known when it is reached.
  for (let event = effect; event >= 0; event = newestBefore(event, found)) {
    const step = found.get(event) as Found;
    if (step.ends !== null) continue;
    step.ends = found.size >= MOST_STEPS ? 'far' : explain(past, event, step, found);
  }
  return [...found]
    .map(([event, { facts, leads, ends }]) => ({
      event,
      at: past.at(event).time,
      facts: past.at(event).event.facts.filter((fact) => facts.has(fact)),
      leads,
      ends,
    }))
    .toSorted((a, b) => a.event - b.event);
}

function newestBefore(event: number, found: ReadonlyMap<number, unknown>): number {
  return Math.max(-1, ...[...found.keys()].filter((other) => other < event));
}

/** Adds a step's causes to the chain. Returns the reason if the chain ends at this step. */
function explain(past: Past, event: number, step: Found, found: Map<number, Found>): Ending | null {
  let ends: Ending | null = 'outside';
  // Causes in the same event are found along the way.
  for (const fact of step.facts) {
    for (const cause of causesOf(past, event, fact)) {
      if (cause.event === event) {
        if (cause.fact !== null) step.facts.add(cause.fact);
      } else if (cause.event === null) {
        ends = 'far';
      } else {
        meet(found, cause.event, event, cause, past.at(event).time - past.at(cause.event).time);
        if (ends === 'outside') ends = null;
      }
    }
  }
  // A real node can act by itself for reasons that were not recorded.
  return ends === 'outside' && past.at(event).event.kind === 'timer' ? 'far' : ends;
}

function meet(
  found: Map<number, Found>,
  event: number,
  to: number,
  cause: Cause,
  after: number,
): void {
  const { fact, way } = cause;
  const ends = endingOf(event, cause);
  let step = found.get(event);
  if (step === undefined) {
    step = { facts: new Set(), leads: [], ends };
    found.set(event, step);
  } else if (ends === null) step.ends = null;
  if (fact !== null) step.facts.add(fact);
  const isKnown = step.leads.some((lead) => lead.to === to && isAlike(lead.way, way));
  if (!isKnown) step.leads.push({ to, after, way });
}

/** Why a cause is not followed further; null if it is. */
function endingOf(event: number, { fact, way }: Cause): Ending | null {
  if (event === 0) return 'start';
  if (way.by === 'timer') return 'timer';
  const carried = fact !== null && isRoutine(fact) && does(fact, 'sends /append_entries');
  return way.by === 'message' && carried ? 'routine' : null;
}

function isAlike(a: Way, b: Way): boolean {
  return a.by === b.by && (a.by !== 'state' || b.by !== 'state' || a.matter === b.matter);
}
