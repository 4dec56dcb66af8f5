import type { NodeId } from '../../src/core/raft/node.js';
import type { Observation } from '../../src/core/server/event-stream.js';
import { serverOf, type World } from '../../src/core/simulation/world.js';
import type { Arrival } from './processes.js';

/** A period in ms during which the page cannot reach a process. */
export interface Absence {
  readonly node: NodeId;
  readonly from: number;
  readonly until: number;
}

/** The whole state after a step, without the events before it. */
export function snapshot(step: Observation, world: World): Observation {
  const log = serverOf(world, step.node)?.node.log.slice(1) ?? [];
  const state = { ...step.state, log: { length: log.length, from: 1, entries: log } };
  return { ...step, input: { kind: 'snapshot' }, sends: [], answers: [], facts: [], state };
}

/**
 * Events for a page that attaches `since` ms after the start and cannot reach some processes for a while. When it
 * reaches them, a snapshot replaces the missed events.
 */
export function heardBy(
  arrivals: readonly Arrival[],
  since: number,
  absences: readonly Absence[] = [],
): readonly Arrival[] {
  const hidden = (node: NodeId, at: number) =>
    at < since || absences.some((one) => one.node === node && one.from <= at && at < one.until);
  /** The last missed step of each process. */
  const missed = new Map<NodeId, Arrival>();
  const seen = new Set<NodeId>();
  const heard: Arrival[] = [];
  const catchUp = (now: number) => {
    for (const [node, { heard: last, world }] of missed) {
      if (hidden(node, now) || last.kind === 'gone') continue;
      missed.delete(node);
      seen.add(node);
      const step = { ...snapshot(last.step, world), at: last.step.at + now - world.time };
      heard.push({ heard: { kind: 'step', step }, now, world });
    }
  };
  for (const arrival of arrivals) {
    const { now } = arrival;
    catchUp(now);
    const node = arrival.heard.kind === 'step' ? arrival.heard.step.node : arrival.heard.node;
    if (!hidden(node, now)) {
      missed.delete(node);
      seen.add(node);
      heard.push(arrival);
      continue;
    }
    if (seen.delete(node)) heard.push({ ...arrival, heard: { kind: 'gone', node, at: now } });
    missed.set(node, arrival);
  }
  return heard;
}
