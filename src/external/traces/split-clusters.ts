import type { NodeId } from '../../core/raft/node.js';
import type { SingleClusterTrace, TraceStep } from './trace.js';

/**
 * Splits a file into clusters, because a test program creates a new cluster for each test. A cluster begins where
 * several servers in a row start with empty disks. The first of these servers must have run before.
 */
export function splitIntoClusters(steps: readonly TraceStep[]): readonly SingleClusterTrace[] {
  const clusters: TraceStep[][] = [];
  let cluster: TraceStep[] = [];
  /** Servers started in this cluster; null for the first, whose start may be missing. */
  let started: Set<NodeId> | null = null;
  let active = new Set<NodeId>();
  let startsEndAt = 0;
  for (const [i, step] of steps.entries()) {
    const mayBeginCluster = i >= startsEndAt && active.has(step.node) && isBlankStart(step);
    const end = mayBeginCluster ? endOfBlankStarts(steps, i) : null;
    if (end !== null) {
      startsEndAt = end;
      clusters.push(cluster);
      cluster = [];
      started = new Set();
      active = new Set();
    }
    // Do not count a server in term 0 as active. It may be waiting to be added, so its restart with an empty disk does
    // not indicate a new cluster.
    if (step.state.currentTerm !== 0) active.add(step.node);
    if (step.event === 'start') started?.add(step.node);
    // Drop steps of servers that have not started in this cluster, because the previous cluster may keep running for a
    // while.
    if (started === null || started.has(step.node)) cluster.push(step);
  }
  return [...clusters, cluster].map((clusterSteps) => ({
    servers: serverIdsInSteps(clusterSteps),
    steps: clusterSteps,
  }));
}

/** Number of steps within which the servers of a new cluster start. */
const MAX_STARTUP_STEPS = 1000;

/** The position after a series of servers that start with empty disks; null if there is none. */
function endOfBlankStarts(steps: readonly TraceStep[], from: number): number | null {
  const started = new Set<NodeId>();
  let end = from;
  for (let i = from; i < Math.min(steps.length, from + MAX_STARTUP_STEPS); i++) {
    const step = steps[i] as TraceStep;
    if (isBlankStart(step) && !started.has(step.node)) {
      started.add(step.node);
      end = i + 1;
    } else if (step.event === 'start' || started.has(step.node)) break;
  }
  return started.size > 1 ? end : null;
}

function isBlankStart({ event, state }: TraceStep): boolean {
  const { currentTerm = 0, log } = state;
  return event === 'start' && currentTerm === 0 && (log?.length ?? 0) === 0;
}

/** All servers that act or are mentioned, sorted by name. */
export function serverIdsInSteps(steps: readonly TraceStep[]): readonly NodeId[] {
  const names = new Set<NodeId>();
  for (const { node, peer, event, state } of steps) {
    names.add(node);
    for (const voter of state.voters?.flat() ?? []) names.add(voter);
    for (const learner of state.learners ?? []) names.add(learner);
    // Leave out the sender of a command, because it may be a client.
    if (peer !== null && event !== 'command') names.add(peer);
  }
  return [...names].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}
