import type { NodeId } from '../../src/core/raft/node.js';
import type { NodeStepEvent } from '../../src/core/server/node-step-event.js';
import { findServer, type World } from '../../src/core/simulation/world.js';
import type { EventArrival } from './simulated-processes.js';

/** A period in ms during which the page cannot reach a process. */
export interface Absence {
  readonly node: NodeId;
  readonly from: number;
  readonly until: number;
}

/** The whole state after a step, without the events before it. */
export function toSnapshotEvent(step: NodeStepEvent, world: World): NodeStepEvent {
  const log = findServer(world, step.node)?.node.log.slice(1) ?? [];
  const state = { ...step.state, log: { length: log.length, from: 1, entries: log } };
  return { ...step, input: { kind: 'snapshot' }, sends: [], answers: [], facts: [], state };
}

/**
 * Events for a page that attaches `since` ms after the start and cannot reach some processes for a while. When it
 * reaches them, a snapshot replaces the missed events.
 */
export function arrivalsWhenAttachedLate(
  arrivals: readonly EventArrival[],
  since: number,
  absences: readonly Absence[] = [],
): readonly EventArrival[] {
  const isUnreachable = (node: NodeId, at: number) =>
    at < since ||
    absences.some((absence) => absence.node === node && absence.from <= at && at < absence.until);
  /** The last missed step of each process. */
  const missed = new Map<NodeId, EventArrival>();
  const connected = new Set<NodeId>();
  const heard: EventArrival[] = [];
  const catchUp = (now: number) => {
    for (const [node, { heard: last, world }] of missed) {
      if (isUnreachable(node, now) || last.kind === 'gone') continue;
      missed.delete(node);
      connected.add(node);
      const step = { ...toSnapshotEvent(last.step, world), at: last.step.at + now - world.time };
      heard.push({ heard: { kind: 'step', step }, now, world });
    }
  };
  for (const arrival of arrivals) {
    const { now } = arrival;
    catchUp(now);
    const node = arrival.heard.kind === 'step' ? arrival.heard.step.node : arrival.heard.node;
    if (!isUnreachable(node, now)) {
      missed.delete(node);
      connected.add(node);
      heard.push(arrival);
      continue;
    }
    if (connected.delete(node)) heard.push({ ...arrival, heard: { kind: 'gone', node, at: now } });
    missed.set(node, arrival);
  }
  return heard;
}
