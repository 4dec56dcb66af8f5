import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import { Log, type Entry } from '../../../src/core/raft/log.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import {
  checkSafety,
  EMPTY_SAFETY_CHECKER_STATE,
  type SafetyCheckerState,
} from '../../../src/core/safety/check-safety.js';
import type { SafetyCheckedServer } from '../../../src/core/safety/safety-state.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';
import { nodeWith } from '../../support/nodes.js';

/** The new state of one node or server, or a fact that changes no server. */
export type HandMadeEvent =
  | RaftNode
  | (SafetyCheckedServer & { readonly facts?: readonly Fact[] })
  | Fact;

/** Checks events in a cluster of three empty servers. */
export function checkEvents(
  events: readonly HandMadeEvent[],
  capabilities: readonly CapabilityName[] = [],
): SafetyCheckerState {
  let servers = ['S1', 'S2', 'S3'].map((id): SafetyCheckedServer => ({ node: nodeWith({ id }) }));
  return events.reduce((safety, event) => {
    const before = { time: 0, events: 0, capabilities, servers };
    if ('kind' in event)
      return checkSafety(safety, before, { ...before, event: { facts: [event] } });
    const { facts, ...server } = 'node' in event ? event : { node: event, facts: undefined };
    servers = servers.map((old) => (old.node.id === server.node.id ? server : old));
    return checkSafety(safety, before, { ...before, servers, ...(facts && { event: { facts } }) });
  }, EMPTY_SAFETY_CHECKER_STATE);
}

/** A log whose snapshot ends at an index and a term. */
export const compacted = (index: number, term: number, entries: readonly Entry[] = []): Log =>
  Log.of(entries, { lastIncludedIndex: index, lastIncludedTerm: term, lastConfig: null, data: {} });

/** A server that has applied its whole log. If `x` is left out, the server's values are unknown. */
export const applied = (id: string, log: Log, x?: string): SafetyCheckedServer => ({
  node: nodeWith({ id, log, commitIndex: log.length, lastApplied: log.length }),
  ...(x !== undefined && { machine: PersistentMap.of({ x }) }),
});
