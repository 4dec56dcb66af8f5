/* Finds the places at which a trace could hide two leaders or a lost commit. Any of them prevents the verdict "right". */
import type { NodeId } from '../../core/raft/node.js';
import {
  hasExactMessages,
  isLogFile,
  type SingleClusterTrace,
  type Trace,
  type TraceFileLocation,
  type TraceStep,
} from '../traces/trace.js';
import { isTraceJudgeable } from './coverage-gaps.js';

/** A step that may be wrong, but that the file cannot decide. */
export interface UncheckedStep {
  /**
   * - `cluster`: servers start again, either as a new cluster or without their state.
   * - `life`: a line may come from another life of its server, or from another cluster.
   * - `damage`: a line cannot be read.
   * - `gap`: steps are missing, in which the server may have led or lost committed entries.
   * - `server`: a message comes from a server that has recorded nothing.
   * - `state`: the recording never gives the server's whole state.
   * - `commit`: there are entries, but `log` or `commitIndex` is not recorded.
   * - `stopped`: a server leads or commits after its `stop`.
   * - `unused`: a line of a log file seems to announce a leader, but cannot be used.
   * - `leader`: the leader's term is unknown.
   * - `restart`, `vote`: a lower term or a second vote, where the earlier one may never have been saved.
   */
  readonly what:
    | 'cluster'
    | 'life'
    | 'damage'
    | 'gap'
    | 'server'
    | 'state'
    | 'commit'
    | 'stopped'
    | 'unused'
    | 'leader'
    | 'restart'
    | 'vote';
  readonly place: TraceFileLocation;
}

export const asUnchecked = (
  what: UncheckedStep['what'],
  places: readonly TraceFileLocation[],
): readonly UncheckedStep[] => places.map((place) => ({ what, place }));

export const placesOf = (steps: readonly TraceStep[]): readonly TraceFileLocation[] =>
  steps.map(({ place }) => place);

/** Finds the unchecked steps that are known without comparing the trace with correct Raft. */
export function findUncheckedSteps(trace: Trace): readonly UncheckedStep[] {
  const { recordings, unread, unused, skipped } = trace;
  const damaged = unread.filter(({ isTorn }) => !isTorn);
  // Report nothing else, because a damaged line also makes the state of every server unknown.
  if (damaged.length > 0) return asUnchecked('damage', damaged);
  return [
    ...recordings.flatMap(findInCluster),
    ...skipped.flatMap((place) => (place.doubt === null ? [] : { what: place.doubt, place })),
    ...asUnchecked(
      'unused',
      unused.filter(({ mayShowLeader }) => mayShowLeader),
    ),
  ];
}

function findInCluster(recording: SingleClusterTrace): readonly UncheckedStep[] {
  const { steps, recordedFields } = recording;
  // The gaps in coverage already say what such a recording lacks.
  if (!isLogFile(recording) && !isTraceJudgeable(recordedFields)) return [];
  const found = [
    ...asUnchecked('leader', placesOf(findLeadersWithoutTerm(steps))),
    ...asUnchecked('gap', placesOf(findStepsAfterRiskyGaps(steps))),
  ];
  // A log file has no entries, and says nothing about the servers whose files were left out.
  if (isLogFile(recording)) return found;
  found.push(...asUnchecked('server', placesOf(findMessagesOfSilentServers(steps))));
  // Other programs' formats are checked as far as they go, because their users cannot add fields.
  if (!hasExactMessages(recording)) return found;
  const firstEntry = steps.find(showsEntries);
  if (firstEntry !== undefined && !(recordedFields.has('log') && recordedFields.has('commitIndex')))
    return [...found, { what: 'commit', place: firstEntry.place }];
  const unknown = findServersWithUnknownState(steps, firstEntry !== undefined);
  return [...found, ...asUnchecked('state', placesOf(unknown))];
}

/** Finds the steps in which a server becomes leader, if no line gives the term of that leadership. */
function findLeadersWithoutTerm(steps: readonly TraceStep[]): readonly TraceStep[] {
  const elections = new Map<NodeId, TraceStep>();
  const unknown = new Set<TraceStep>();
  for (const step of steps) {
    const { node, logged, state } = step;
    if (state.role !== 'leader' || logged?.act === 'leader') elections.delete(node);
    if (state.role !== 'leader') continue;
    const election = elections.get(node) ?? step;
    elections.set(node, election);
    if (state.currentTerm !== undefined) unknown.delete(election);
    else if (election === step) unknown.add(step);
  }
  return [...unknown];
}

/** Finds the steps after gaps. A gap is harmless if the server ends it in the same term, with its committed entries. */
function findStepsAfterRiskyGaps(steps: readonly TraceStep[]): readonly TraceStep[] {
  const last = new Map<NodeId, TraceStep>();
  return steps.filter((step) => {
    const before = last.get(step.node)?.state;
    last.set(step.node, step);
    if (!step.isAfterGap || before === undefined) return step.isAfterGap;
    const { role, currentTerm, log } = step.state;
    return (
      currentTerm === undefined ||
      currentTerm !== before.currentTerm ||
      (before.role === 'candidate' && role === 'follower') ||
      (log?.length ?? 0) < (before.commitIndex ?? 0)
    );
  });
}

/** Finds the first message from each server that has no step of its own. */
function findMessagesOfSilentServers(steps: readonly TraceStep[]): readonly TraceStep[] {
  const writers = new Set(steps.map(({ node }) => node));
  const first = new Map<NodeId, TraceStep>();
  for (const step of steps) {
    const { event, peer, request, reply } = step;
    const isHeard = event === 'request' ? request !== null : event === 'reply' && reply !== null;
    if (isHeard && peer !== null && !writers.has(peer) && !first.has(peer)) first.set(peer, step);
  }
  return [...first.values()];
}

const showsEntries = ({ event, request, state }: TraceStep): boolean =>
  event === 'command' ||
  (state.commitIndex ?? 0) > 0 ||
  (state.log?.length ?? 0) > 0 ||
  (request?.path === '/append_entries' && request.body.entries.length > 0);

/**
 * Finds the first step of each incarnation that ends with an unknown role, term or entry. After a `start`, a value that
 * is never given has kept its initial value.
 */
function findServersWithUnknownState(
  steps: readonly TraceStep[],
  hasEntries: boolean,
): readonly TraceStep[] {
  const incarnations: [first: TraceStep, last: TraceStep][] = [];
  const current = new Map<NodeId, [first: TraceStep, last: TraceStep]>();
  for (const step of steps) {
    const span = current.get(step.node);
    if (span?.[0].incarnation === step.incarnation) span[1] = step;
    else {
      incarnations.push([step, step]);
      current.set(step.node, incarnations.at(-1)!);
    }
  }
  return incarnations.flatMap(([first, { state }]) => {
    const needed = [state.role, state.currentTerm, ...(hasEntries ? [state.log] : [])];
    const isUnknown = first.event !== 'start' && needed.includes(undefined);
    return isUnknown || state.unknownUpTo > 0 ? first : [];
  });
}
