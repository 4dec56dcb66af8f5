/*
 * Explains why an event happened by searching the run backwards. The direct causes of a fact are the message or timer
 * that triggered its event, and the events that set the values that its rule compared (`direct-causes.ts`). Each cause
 * becomes a step whose own causes are followed in turn, newest first, until a `ChainEndReason` applies. Earlier worlds
 * are replayed on demand by `BranchWorldCache`.
 */
import type { NodeId, RaftNode } from '../../../core/raft/node.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { findServer } from '../../../core/simulation/world.js';
import { findDirectCauses } from './direct-causes.js';
import type { EventCause, CauseMechanism } from './cause-searcher.js';
import type { RunSource } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';
import { mostImportantFact, isRoutineFact } from '../../../core/history/fact-priority.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import { hasEntryOrSnapshotAt, entryOrNullAt } from '../log-lookup.js';
import { BranchWorldCache } from '../branch-world-cache.js';
import { findWinReasons, type WinReason } from './win-reasons.js';

/** The explained event, or one that led to it. */
export interface CausalStep {
  /** The number of the event, and its time in ms. */
  readonly event: number;
  readonly at: number;
  /** The relevant facts; empty for the start of the run. */
  readonly facts: readonly Fact[];
  /** The links to the later events in the chain that this event caused. */
  readonly leads: readonly CausalLink[];
  /** Why the chain ends here; null if it continues. */
  readonly ends: ChainEndReason | null;
}

/** A connection to a later step: its event number, and the time between them in ms. */
export interface CausalLink {
  readonly to: number;
  readonly after: number;
  readonly way: CauseMechanism;
}

/**
 * A chain ends at an action from outside, at the start of the run, at a timer reset, at a routine heartbeat, or
 * because earlier events are too far back or were not recorded.
 */
export type ChainEndReason = 'outside' | 'start' | 'timer' | 'routine' | 'far';

/** An event and its causes, the earliest first. It is computed from the run and never stored. */
export interface CausalChain {
  /**
   * The event of the safety violation that the user asked about. It is set if this chain explains the first wrong step
   * that led to the violation.
   */
  readonly violationEvent?: number;
  readonly branch: number;
  /** The explained event. */
  readonly effect: number;
  /**
   * The explained fact. It is null, and `steps` is empty, for an entry that existed at the start or cannot be traced.
   */
  readonly fact: Fact | null;
  readonly steps: readonly CausalStep[];
  /** The explained event's other replies to clients, which follow from that fact. */
  readonly replies: readonly Fact[];
  /** If the explained fact is a won election: why that server won and not another. */
  readonly winReasons?: readonly WinReason[];
  /** The log entry that the user asked about, and the number of events at that moment. */
  readonly entry?: {
    readonly node: NodeId;
    readonly index: number;
    readonly events: number;
  };
}

const MAX_CHAIN_STEPS = 60;

/**
 * Traces an event back to its causes. `kind` selects the fact to explain, by default the most important one. Returns
 * null if the event has no facts. Timer resets and routine heartbeats end the chain, because they would lead back to
 * the start of the run without explaining anything.
 */
export function buildEventCausalChain(
  run: RunSource,
  branch: number,
  event: number,
  kind?: Fact['kind'],
): CausalChain | null {
  const history = new BranchWorldCache(run, branch);
  const { facts } = history.worldAt(event).event;
  const explained =
    facts.find((fact) => fact.kind === kind) ?? mostImportantFact(facts) ?? facts.at(-1);
  if (explained === undefined) return null;
  const replies = facts.filter((fact) => fact.kind === 'client-answered' && fact !== explained);
  return {
    branch,
    effect: event,
    fact: explained,
    replies,
    steps: collectSteps(history, event, explained),
    ...(explained.kind === 'became-leader' && {
      winReasons: findWinReasons(history, run.at(branch, event), explained),
    }),
  };
}

/**
 * Explains why an entry is in a node's log. If the node knows that the entry is committed, the chain explains the
 * commit. Otherwise it explains how the node stored the entry.
 */
export function buildEntryCausalChain(
  run: RunSource,
  branch: number,
  { world }: Moment,
  node: NodeId,
  index: number,
): CausalChain | null {
  const current = findServer(world, node);
  if (current === undefined || index > current.node.log.length) return null;
  const term = entryOrNullAt(current.node.log, index)?.term ?? null;
  const isStored = ({ log }: RaftNode) => hasEntryOrSnapshotAt(log, index, term);
  const isCommitted = (other: RaftNode) => isStored(other) && other.commitIndex >= index;
  const holds = current.node.commitIndex >= index ? isCommitted : isStored;
  const event = new BranchWorldCache(run, branch).findStartOfCondition(world.events, (earlier) => {
    const server = findServer(earlier, node);
    return server !== undefined && holds(server.node);
  });
  const chain = event === null ? null : buildEventCausalChain(run, branch, event);
  return {
    ...(chain ?? { branch, effect: event ?? world.events, fact: null, replies: [], steps: [] }),
    entry: { node, index, events: world.events },
  };
}

/** A step whose effects may not all be known yet. */
interface PendingStep {
  readonly facts: Set<Fact>;
  readonly leads: CausalLink[];
  /** The reason why the chain ends at this step, or null if the step's causes are followed. */
  ends: ChainEndReason | null;
}

function collectSteps(
  history: BranchWorldCache,
  effect: number,
  explained: Fact,
): readonly CausalStep[] {
  const stepsByEvent = new Map<number, PendingStep>();
  stepsByEvent.set(effect, { facts: new Set([explained]), leads: [], ends: null });
  // Go from the newest event backwards, so that all effects of an event are known when it is reached.
  for (let event = effect; event >= 0; event = latestEventBefore(event, stepsByEvent)) {
    const step = stepsByEvent.get(event) as PendingStep;
    if (step.ends !== null) continue;
    step.ends =
      stepsByEvent.size >= MAX_CHAIN_STEPS
        ? 'far'
        : addCausesOf(history, event, step, stepsByEvent);
  }
  return [...stepsByEvent]
    .map(([event, { facts, leads, ends }]) => ({
      event,
      at: history.worldAt(event).time,
      facts: history.worldAt(event).event.facts.filter((fact) => facts.has(fact)),
      leads,
      ends,
    }))
    .toSorted((a, b) => a.event - b.event);
}

function latestEventBefore(event: number, stepsByEvent: ReadonlyMap<number, unknown>): number {
  return Math.max(-1, ...[...stepsByEvent.keys()].filter((other) => other < event));
}

/** Adds a step's causes to the chain. Returns the reason if the chain ends at this step. */
function addCausesOf(
  history: BranchWorldCache,
  event: number,
  step: PendingStep,
  stepsByEvent: Map<number, PendingStep>,
): ChainEndReason | null {
  let ends: ChainEndReason | null = 'outside';
  // Causes in the same event are added to `step.facts`, so this loop visits them too.
  for (const fact of step.facts) {
    for (const cause of findDirectCauses(history, event, fact)) {
      if (cause.event === event) {
        if (cause.fact !== null) step.facts.add(cause.fact);
      } else if (cause.event === null) {
        ends = 'far';
      } else {
        const after = history.worldAt(event).time - history.worldAt(cause.event).time;
        addCause(stepsByEvent, cause.event, event, cause, after);
        if (ends === 'outside') ends = null;
      }
    }
  }
  // Treat a timer event without a known cause as untraceable, because a real node can act for reasons that were not
  // recorded.
  return ends === 'outside' && history.worldAt(event).event.kind === 'timer' ? 'far' : ends;
}

function addCause(
  stepsByEvent: Map<number, PendingStep>,
  event: number,
  to: number,
  cause: EventCause,
  after: number,
): void {
  const { fact, way } = cause;
  const ends = endReasonOf(event, cause);
  let step = stepsByEvent.get(event);
  if (step === undefined) {
    step = { facts: new Set(), leads: [], ends };
    stepsByEvent.set(event, step);
  } else if (ends === null) step.ends = null;
  if (fact !== null) step.facts.add(fact);
  const isKnown = step.leads.some((link) => link.to === to && isSameMechanism(link.way, way));
  if (!isKnown) step.leads.push({ to, after, way });
}

/** Returns the reason why the chain ends at a cause, or null if it continues. */
function endReasonOf(event: number, { fact, way }: EventCause): ChainEndReason | null {
  if (event === 0) return 'start';
  if (way.by === 'timer') return 'timer';
  const isHeartbeat =
    fact !== null && isRoutineFact(fact) && hasFactPurpose(fact, 'sends /append_entries');
  return way.by === 'message' && isHeartbeat ? 'routine' : null;
}

function isSameMechanism(a: CauseMechanism, b: CauseMechanism): boolean {
  return a.by === 'state' && b.by === 'state' ? a.stateKind === b.stateKind : a.by === b.by;
}
