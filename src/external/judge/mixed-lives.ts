/*
 * Finds the place from which the steps of a cluster may not all come from that cluster, or from the lives to which they
 * were assigned. This happens if a recording lacks `boot` or `cluster`, and it makes correct servers look wrong.
 */
import type { NodeId } from '../../core/raft/node.js';
import { binarySearch } from '../../core/util/binary-search.js';
import { groupBy } from '../../core/util/group-by.js';
import type { SingleClusterTrace, TraceNodeState, TraceStep } from '../traces/trace.js';
import { buildStepComparison } from './build-step-comparison.js';
import { createFinding } from './finding.js';
import { initialKnownState } from './known-trace-node-state.js';

/** The number of a server's earlier lives, and of its latest steps, that a step is compared with. */
const [EARLIER_LIVES, RECENT_STEPS] = [16, 8];

export interface LifeDoubt {
  /** The position of the first step in the cluster that cannot be trusted. */
  readonly from: number;
  /** The step that shows the problem. */
  readonly step: TraceStep;
}

export class MixedLivesFinder {
  /** The last steps of the lives of servers that have lines without `boot`, by file and server, in the order of their lines. */
  readonly #lastSteps: ReadonlyMap<string, readonly TraceStep[]>;

  constructor(recordings: readonly SingleClusterTrace[]) {
    const unstamped = new Set(
      recordings.flatMap(({ steps }) => steps.filter((step) => !step.hasBoot).map(fileAndServerOf)),
    );
    const lastSteps = recordings.flatMap((recording) => {
      const steps = recording.steps.filter(
        (step) => step.event !== 'send' && unstamped.has(fileAndServerOf(step)),
      );
      // What looks like one life may be several, each of which ends where the next step does not continue it.
      return [...groupBy(steps, ({ incarnation }) => incarnation).values()].flatMap((life) =>
        life
          .slice(-RECENT_STEPS)
          .filter((step, i, tail) => !tail[i + 1] || !canFollow(step, tail[i + 1]!, recording)),
      );
    });
    const inOrder = lastSteps.toSorted((a, b) => a.place.line - b.place.line);
    this.#lastSteps = groupBy(inOrder, fileAndServerOf);
  }

  /** Returns the earliest doubt about a cluster, or null. Only in our own format can several lives share a process. */
  findDoubt(recording: SingleClusterTrace): LifeDoubt | null {
    if (!recording.sources.includes('own')) return null;
    const doubts = [
      findSecondCluster(recording.steps),
      findHiddenRestart(recording),
      ...this.#findLateLines(recording),
    ];
    return doubts.filter((doubt) => doubt !== null).toSorted((a, b) => a.from - b.from)[0] ?? null;
  }

  /** Finds, in each life with lines that lack `boot`, the first step that another life explains better. */
  *#findLateLines(recording: SingleClusterTrace): Generator<LifeDoubt> {
    const { steps } = recording;
    const lives = groupBy(steps.keys(), (i) => steps[i]!.incarnation);
    for (const positions of lives.values()) {
      const life = positions.map((i) => steps[i]!);
      const step = life.every(({ hasBoot }) => hasBoot)
        ? undefined
        : this.#findLateLine(life, recording);
      // A `start` is never late, so what the server has lost there stays certain.
      if (step) yield { from: positions[0]! + (life[0]!.event === 'start' ? 1 : 0), step };
    }
  }

  #findLateLine(life: readonly TraceStep[], recording: SingleClusterTrace): TraceStep | undefined {
    const follows = (before: TraceStep, step: TraceStep) => canFollow(before, step, recording);
    const fitsEarlierLife = (step: TraceStep) =>
      step.event !== 'start' && this.#endsBefore(step).some((end) => follows(end, step));
    const hidesStarts = !recording.recordedFields.has('start');
    if (!hidesStarts && this.#endsBefore(life.at(-1)!).length === 0) return undefined;
    // A recorder that has named a life, and then leaves the name out, has lost track of its server.
    if (life[0]!.hasBoot) return life.find(({ hasBoot }) => !hasBoot);
    let recent: readonly TraceStep[] = [];
    for (const step of life) {
      const previous = recent.at(-1);
      if (!isBareVote(previous, step) && (previous === undefined || !follows(previous, step))) {
        if (fitsEarlierLife(step)) return step;
        // A late line can look right. The server then seems to return to the state that it had before that line.
        const returns = recent.some((before) => follows(before, step));
        const late = returns ? recent.findLast(fitsEarlierLife) : undefined;
        if (late !== undefined) return late;
        // Without `start`, two lives can be mixed from the first line on. Each gets the replies to its own requests.
        if (hidesStarts && returns && step.event === 'reply') return step;
      }
      if (step.event !== 'send') recent = [...recent, step].slice(-RECENT_STEPS);
    }
    return undefined;
  }

  /** The last steps of the server's other lives that ended most recently before a step. */
  #endsBefore(step: TraceStep): readonly TraceStep[] {
    const ends = this.#lastSteps.get(fileAndServerOf(step)) ?? [];
    const count = binarySearch(0, ends.length, (i) => ends[i]!.place.line >= step.place.line);
    return ends
      .slice(Math.max(0, count - EARLIER_LIVES), count)
      .filter(({ incarnation }) => incarnation !== step.incarnation);
  }
}

const fileAndServerOf = ({ place, node }: TraceStep): string => `${place.file} ${node}`;

/**
 * Finds a life that may belong to another cluster. Either the server's previous life keeps running beside it, or it has
 * neither `cluster` nor `start`, and is back at the beginning when all earlier lives have ended.
 */
function findSecondCluster(steps: readonly TraceStep[]): LifeDoubt | null {
  const ends = new Map(steps.map(({ incarnation }, i) => [incarnation, i]));
  const last = new Map<NodeId, TraceStep>();
  /** The position at which the last of the cluster's first lives ends. */
  let endOfFirstLives = 0;
  for (const [i, step] of steps.entries()) {
    const { node, incarnation, event, cluster, state } = step;
    const before = last.get(node);
    last.set(node, step);
    if (before?.incarnation === incarnation) continue;
    if (before === undefined) {
      if (i <= endOfFirstLives) endOfFirstLives = Math.max(endOfFirstLives, ends.get(incarnation)!);
      continue;
    }
    const isBlank =
      lengthOf(state) === 0 && (state.currentTerm ?? 0) <= (before.state.currentTerm ?? 0);
    const isUnmarked = event !== 'start' && cluster === undefined && i > endOfFirstLives;
    if (before.keepsRunning || ends.get(before.incarnation)! > i || (isBlank && isUnmarked))
      return { from: i, step };
  }
  return null;
}

/** Finds the first restart in a recording that has neither `start` nor `boot`. The server loses its volatile state there. */
function findHiddenRestart(recording: SingleClusterTrace): LifeDoubt | null {
  if (recording.recordedFields.has('start')) return null;
  const last = new Map<string, TraceStep>();
  for (const [from, step] of recording.steps.entries()) {
    const before = last.get(step.incarnation);
    last.set(step.incarnation, step);
    if (before === undefined || step.hasBoot) continue;
    const { role, commitIndex = 0 } = before.state;
    const asFollower = { ...before, state: { ...before.state, role: 'follower' as const } };
    const losesRole =
      role !== 'follower' &&
      !canFollow(before, step, recording) &&
      canFollow(asFollower, step, recording);
    if (losesRole || (commitIndex > 0 && step.state.commitIndex === 0)) return { from, step };
  }
  return null;
}

const lengthOf = ({ log }: TraceNodeState): number => log?.length ?? 0;

/** True if a correct server could take `step` directly after `before`. Timers do not tell lives apart. */
function canFollow(
  before: TraceStep,
  step: TraceStep,
  { servers, recordedFields }: SingleClusterTrace,
): boolean {
  const [was, is] = [before.state, step.state];
  if ((is.currentTerm ?? Infinity) < (was.currentTerm ?? 0)) return false;
  if (step.event === 'send')
    return (
      is.role === was.role && is.currentTerm === was.currentTerm && lengthOf(is) === lengthOf(was)
    );
  const known = initialKnownState(
    before,
    servers.filter((id) => id !== step.node),
  );
  return buildStepComparison({ before: known, step }, recordedFields).divergences.every(
    (divergence) =>
      divergence.kind.startsWith('timer-') || createFinding(step, divergence).weight === 'remark',
  );
}

/** True for a vote that shows nothing else about the server's past. Nearly any life with the same log could cast it. */
const isBareVote = (previous: TraceStep | undefined, { event, request, state }: TraceStep) =>
  event === 'request' &&
  request?.path === '/request_vote' &&
  previous?.state.role !== 'leader' &&
  lengthOf(state) === (previous === undefined ? 0 : lengthOf(previous.state));
