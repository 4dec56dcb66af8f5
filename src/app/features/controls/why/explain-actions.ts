import {
  buildEventCausalChain,
  buildEntryCausalChain,
} from '../../../../teaching/explain/causes/causal-chain.js';
import {
  explainClickedEntry,
  type ClickedEntry,
} from '../../../../teaching/explain/clicked-entry.js';
import { collectViolationEvidence } from '../../../../teaching/explain/violations/violation-evidence.js';
import { Run } from '../../../../core/history/run.js';
import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import type { NodeId } from '../../../../core/raft/node.js';
import type { Fact } from '../../../../core/simulation/facts.js';
import type { AppState } from '../../../store/state/app-state.js';
import type { Raftarium } from '../../../store/store.js';
import { worldAfterHeadlineEvent } from '../../../diagrams/headline/current-headline.js';
import { visibleCausalChain } from '../../../ui/use-causal-chain.js';
import { findConcludingEvent } from '../../../../teaching/episodes/concluding-event.js';

/** Highlights the causes of an event. `kind` selects one of its facts; by default, the most important one. */
export function explainEvent(raftarium: Raftarium, event: number, kind?: Fact['kind']): void {
  raftarium.highlightCauses(
    buildEventCausalChain(raftarium.runSource(), raftarium.branch().id, event, kind),
  );
}

/** Makes the headline say whether an entry is committed. Its button lists the events that put the entry there. */
export function explainEntry(raftarium: Raftarium, node: NodeId, index: number): void {
  raftarium.pauseForCauses();
  const { moment } = raftarium.playhead();
  raftarium.highlightCauses(
    buildEntryCausalChain(raftarium.runSource(), raftarium.branch().id, moment, node, index),
  );
}

/**
 * Explains the log entry that the user clicked. Returns null if there is none, or if the playhead has moved to another
 * event.
 */
export function clickedEntryExplanation(state: AppState): ClickedEntry | null {
  const { moment } = state;
  const { entry } = visibleCausalChain(state) ?? {};
  if (entry === undefined || entry.events !== moment.world.events) return null;
  return explainClickedEntry(moment, entry.node, entry.index);
}

/**
 * Highlights and explains the event that the headline describes. If the headline describes no single event, it explains
 * the event that brought about the outcome in the headline.
 */
export function explainCurrentEvent(raftarium: Raftarium): void {
  raftarium.pauseForCauses();
  const { moment } = raftarium.playhead();
  const event =
    worldAfterHeadlineEvent(raftarium.store.getState())?.events ?? findConcludingEvent(moment);
  const violation = moment.safety.violations.findLast((one) => one.event === event);
  // Look for the first wrong step only in a simulated run, because only simulated steps can be compared with correct
  // Raft.
  if (violation !== undefined && raftarium.runSource() instanceof Run)
    explainFirstWrongStep(raftarium, violation);
  else explainEvent(raftarium, event);
  raftarium.openTemporaryTab('inspect');
}

/**
 * Seeks to the first step that departs from correct Raft, and highlights its causes. The violating event itself often
 * follows every rule, like the last election in Figure 8.
 */
function explainFirstWrongStep(raftarium: Raftarium, violation: SafetyViolation): void {
  const [run, branch] = [raftarium.runSource(), raftarium.branch().id];
  const { event } =
    collectViolationEvidence(run, branch, violation).find(({ wrong }) => wrong) ?? violation;
  raftarium.seekEvent(event);
  const chain = buildEventCausalChain(run, branch, event);
  raftarium.highlightCauses(chain && { ...chain, violationEvent: violation.event });
}

/** Opens the explanation. If it is open already, moves to the previous or next cause. */
export function explainOrStepThroughCauses(raftarium: Raftarium, direction: 1 | -1): void {
  const chain = visibleCausalChain(raftarium.store.getState());
  if (chain === null) explainCurrentEvent(raftarium);
  else {
    const { events } = raftarium.playhead().moment.world;
    const ahead = chain.steps.filter(({ event }) => (event - events) * direction > 0);
    const target = ahead.at(direction === 1 ? 0 : -1);
    if (target !== undefined) raftarium.seekKeepingCauses(target.event);
  }
}
