import type { NodeId } from '../../core/raft/node.js';
import type { Trace, TraceFileLocation, TraceStep } from './trace.js';

type Clusters = readonly (readonly TraceStep[])[];

/** A position in the steps at which a new cluster may begin. */
interface Boundary {
  readonly position: number;
  /**
   * A `boot` that was used before is evidence. Servers that start with `blank` disks may instead have lost their state,
   * and another `file` about the same servers may continue the first.
   */
  readonly sign: 'boot' | 'blank' | 'file';
}

/**
 * Splits consecutive runs into clusters where no `cluster` value does, because a test program creates a new cluster for
 * each test. `certain` is split only on evidence, or as the user's `split` says. `possible` is split wherever a cluster
 * may begin, and is null if there is no such place left.
 *
 * `outlived` lists the servers that wrote lines after their incarnation had ended.
 */
export function splitIntoClusters(
  runs: Clusters,
  outlived: ReadonlySet<NodeId>,
  split: boolean | undefined,
): { readonly certain: Clusters; readonly possible: Clusters | null } {
  const steps = runs.length === 1 ? runs[0]! : runs.flat();
  const boundaries = findBoundaries(runs);
  const accepted = boundaries.filter(({ sign }) => split ?? sign === 'boot');
  const isOpen = split === undefined && accepted.length < boundaries.length;
  return {
    certain: splitAt(accepted, steps, outlived),
    possible: isOpen ? splitAt(boundaries, steps, outlived) : null,
  };
}

/**
 * Begins a cluster at each boundary, unless an old server shows that it is still the same cluster. An old server that
 * keeps running stays in its own cluster.
 */
function splitAt(
  boundaries: readonly Boundary[],
  steps: readonly TraceStep[],
  outlived: ReadonlySet<NodeId>,
): Clusters {
  if (boundaries.length === 0) return [steps];
  let cluster: TraceStep[] = [];
  const clusters = [cluster];
  const clusterOf = new Map<NodeId, TraceStep[]>();
  const lastSteps = new Map<NodeId, TraceStep>();
  for (const [i, { position, sign }] of [{ position: 0, sign: null }, ...boundaries].entries()) {
    const section = steps.slice(position, boundaries[i]?.position);
    const members = [...lastSteps.values()].filter(({ node }) => clusterOf.get(node) === cluster);
    const isSameCluster =
      sign === null ||
      (sign === 'blank' && leavesServerRunning(section, members)) ||
      (sign !== 'file' && hasContactWithOldServer(section, lastSteps, outlived));
    if (!isSameCluster) {
      cluster = [];
      clusters.push(cluster);
    }
    for (const step of section) {
      if (sign === 'file' || isNewServer(step, lastSteps.get(step.node)))
        clusterOf.set(step.node, cluster);
      clusterOf.get(step.node)?.push(step);
      lastSteps.set(step.node, step);
    }
  }
  return clusters;
}

/** The locations at which the second and later clusters of a trace begin. */
export const splitLocationsOf = ({ recordings }: Trace): readonly TraceFileLocation[] =>
  recordings.slice(1).flatMap(({ steps }) => steps[0]?.place ?? []);

/** Applies the user's answer to a trace's `ClusterQuestion`. */
export function withClusterAnswer(trace: Trace, split: boolean): Trace {
  const { question } = trace;
  if (question === null) return trace;
  const recordings = split ? question.ifSplit : question.ifLost;
  return { ...trace, recordings, question: { ...question, split } };
}

/** Finds the beginning of each further run, and each series of blank starts that begins with a server that has run before. */
function findBoundaries(runs: Clusters): readonly Boundary[] {
  const boundaries: Boundary[] = [];
  let offset = 0;
  for (const steps of runs) {
    if (offset > 0) boundaries.push({ position: offset, sign: 'file' });
    const known = new Map<NodeId, TermRange>();
    const active = new Set<NodeId>();
    let startsEndAt = 0;
    for (const [i, step] of steps.entries()) {
      const mayBeginCluster = i >= startsEndAt && active.has(step.node) && isBlankStart(step);
      const end = mayBeginCluster ? endOfBlankStarts(steps, i, known.size) : null;
      if (end !== null) {
        const sign = repeatsEarlierRun(steps.slice(i, end), known) ? 'boot' : 'blank';
        boundaries.push({ position: offset + i, sign });
        startsEndAt = end;
        active.clear();
      }
      const { currentTerm: latest = 0 } = step.state;
      known.set(step.node, { first: known.get(step.node)?.first ?? latest, latest });
      // Do not count a server in term 0 as active. It may be waiting to be added, so its restart with an empty disk does
      // not indicate a new cluster.
      if (step.state.currentTerm !== 0) active.add(step.node);
    }
    offset += steps.length;
  }
  return boundaries;
}

/** The terms in a server's first and latest steps. */
interface TermRange {
  readonly first: number;
  readonly latest: number;
}

/** True if every server that has run before starts with a `boot` that it has used, and none remembers a term that it reached. */
const repeatsEarlierRun = (
  series: readonly TraceStep[],
  known: ReadonlyMap<NodeId, TermRange>,
): boolean =>
  series.every(({ node, repeatsBoot, state: { currentTerm } }) => {
    const terms = known.get(node);
    if (terms === undefined) return true;
    return repeatsBoot === true && (currentTerm !== terms.latest || currentTerm === terms.first);
  });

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
  return running.length > 0 && running.every(({ node }) => !started.has(node));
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
    if (peer === null || !getsMessage(step)) continue;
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

/**
 * The position after a series of servers that start with empty disks, before any of them gets a message. Returns null
 * if only one of several servers starts.
 */
function endOfBlankStarts(
  steps: readonly TraceStep[],
  from: number,
  serverCount: number,
): number | null {
  const started = new Set<NodeId>();
  let end = from;
  for (let i = from; i < Math.min(steps.length, from + MAX_STARTUP_STEPS); i++) {
    const step = steps[i] as TraceStep;
    if (isBlankStart(step) && !started.has(step.node)) {
      started.add(step.node);
      end = i + 1;
    } else if (step.event === 'start' || (started.has(step.node) && getsMessage(step))) break;
  }
  return started.size > 1 || serverCount === 1 ? end : null;
}

const getsMessage = ({ event }: TraceStep): boolean => event === 'request' || event === 'reply';

/** True if a server starts without any state from an earlier incarnation in the file. */
export function isBlankStart({ event, state, repeatsBoot }: TraceStep): boolean {
  if (repeatsBoot) return true;
  const { currentTerm = 0, log } = state;
  return event === 'start' && currentTerm === 0 && (log?.length ?? 0) === 0;
}
