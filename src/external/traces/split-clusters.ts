import type { NodeId } from '../../core/raft/node.js';
import type { SingleClusterTrace, Trace, TraceFileLocation, TraceStep } from './trace.js';

/**
 * Splits a file into clusters, because a test program creates a new cluster for each test. A cluster begins where
 * several servers in a row start with empty disks, unless an old server shows that it is still the same cluster. The
 * first of these servers must have run before. An old server that keeps running stays in its own cluster.
 *
 * `outlived` lists the servers that wrote lines after their incarnation had ended.
 */
export function splitIntoClusters(
  steps: readonly TraceStep[],
  outlived: ReadonlySet<NodeId>,
): readonly SingleClusterTrace[] {
  const starts = findPossibleClusterStarts(steps);
  let cluster: TraceStep[] = [];
  const clusters = [cluster];
  const clusterOf = new Map<NodeId, TraceStep[]>();
  const lastSteps = new Map<NodeId, TraceStep>();
  for (const [i, from] of starts.entries()) {
    const section = steps.slice(from, starts[i + 1]);
    const members = [...lastSteps.values()].filter(({ node }) => clusterOf.get(node) === cluster);
    const isSameCluster =
      i === 0 ||
      leavesServerRunning(section, members) ||
      hasContactWithOldServer(section, lastSteps, outlived);
    if (!isSameCluster) {
      cluster = [];
      clusters.push(cluster);
    }
    for (const step of section) {
      if (isNewServer(step, lastSteps.get(step.node))) clusterOf.set(step.node, cluster);
      clusterOf.get(step.node)?.push(step);
      lastSteps.set(step.node, step);
    }
  }
  return clusters.map(toSingleCluster);
}

export const toSingleCluster = (steps: readonly TraceStep[]): SingleClusterTrace => ({
  servers: serverIdsInSteps(steps),
  steps,
});

/** The locations at which the second and later clusters of a trace begin. */
export const splitLocationsOf = ({ recordings }: Trace): readonly TraceFileLocation[] =>
  recordings.slice(1).flatMap(({ steps }) => steps[0]?.place ?? []);

/** Position 0, and each position at which a server that has run before begins a series of blank starts. */
function findPossibleClusterStarts(steps: readonly TraceStep[]): readonly number[] {
  const starts = [0];
  const active = new Set<NodeId>();
  let startsEndAt = 0;
  for (const [i, step] of steps.entries()) {
    const mayBeginCluster = i >= startsEndAt && active.has(step.node) && isBlankStart(step);
    const end = mayBeginCluster ? endOfBlankStarts(steps, i) : null;
    if (end !== null) {
      startsEndAt = end;
      starts.push(i);
      active.clear();
    }
    // Do not count a server in term 0 as active. It may be waiting to be added, so its restart with an empty disk does
    // not indicate a new cluster.
    if (step.state.currentTerm !== 0) active.add(step.node);
  }
  return starts;
}

/** True if a step does not continue from the same server's last step, either directly or through its disk. */
function isNewServer(step: TraceStep, last: TraceStep | undefined): boolean {
  if (last === undefined || isBlankStart(step)) return true;
  return step.event === 'start' && step.state.currentTerm !== last.state.currentTerm;
}

/**
 * True if the servers that start in `section` were all stopped, while another member was left running. A test that
 * stops its servers stops all of them when it ends. `members` has each member's last step before the section.
 */
function leavesServerRunning(
  section: readonly TraceStep[],
  members: readonly TraceStep[],
): boolean {
  const starts = section.filter(({ event }) => event === 'start');
  const started = new Set(starts.map(({ node }) => node));
  const running = members.filter(({ event }) => event !== 'stop');
  if (running.length === 0 || starts.some(({ repeatsBoot }) => repeatsBoot)) return false;
  return running.every(({ node }) => !started.has(node));
}

/** True if a message passes between a server that starts again in `section` and a server from before it. */
function hasContactWithOldServer(
  section: readonly TraceStep[],
  lastOldSteps: ReadonlyMap<NodeId, TraceStep>,
  outlived: ReadonlySet<NodeId>,
): boolean {
  const lastNewSteps = new Map<NodeId, TraceStep>();
  for (const step of section) {
    const { node, event, peer, request } = step;
    const isNew = lastNewSteps.has(node) || isNewServer(step, lastOldSteps.get(node));
    if (isNew) lastNewSteps.set(node, step);
    if (peer === null || (event !== 'request' && event !== 'reply')) continue;
    const sender = lastNewSteps.get(peer)?.state;
    if (isNew && sender === undefined && lastOldSteps.has(peer)) return true;
    if (isNew || sender === undefined || event !== 'request' || request === null) continue;
    // An old server has received a request. It proves nothing if the sender's old incarnation could have sent it.
    const { term } = request.body;
    const isFromNewSender =
      term > (lastOldSteps.get(peer)?.state.currentTerm ?? 0) ||
      (term === sender.currentTerm && sender.role !== 'follower');
    if (isFromNewSender && !outlived.has(peer)) return true;
  }
  return false;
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

/** True if a server starts without any state from an earlier incarnation in the file. */
function isBlankStart({ event, state, repeatsBoot }: TraceStep): boolean {
  if (repeatsBoot) return true;
  const { currentTerm = 0, log } = state;
  return event === 'start' && currentTerm === 0 && (log?.length ?? 0) === 0;
}

/** All servers that act or are mentioned, sorted by name. */
export function serverIdsInSteps(steps: readonly TraceStep[]): readonly NodeId[] {
  const names = new Set<NodeId>();
  for (const { node, peer, event, state, logged } of steps) {
    names.add(node);
    if (logged && state.votedFor) names.add(state.votedFor);
    for (const voter of state.voters?.flat() ?? []) names.add(voter);
    for (const learner of state.learners ?? []) names.add(learner);
    // Leave out the sender of a command, because it may be a client.
    if (peer !== null && event !== 'command') names.add(peer);
  }
  return [...names].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}
