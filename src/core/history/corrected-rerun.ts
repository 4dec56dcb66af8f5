import type { BugName } from '../edits/bugs.js';
import type { NodeId } from '../raft/node.js';
import type { SimulationCommand } from '../simulation/command.js';
import { initialMembersOf } from '../simulation/initial-members.js';
import type { World } from '../simulation/world.js';
import type { Branch } from './run-source.js';
import type { Moment } from './moment.js';
import type { TimedFact } from './timed-fact.js';
import { mostImportantFact } from './fact-priority.js';
import { repeatBranch } from './repeat-branch.js';
import type { Run } from './run.js';

/** An active bug in a node, or in all nodes (null), and the event that switched it on. */
export interface ActiveBug {
  readonly mistake: BugName;
  readonly node: NodeId | null;
  readonly event: number;
}

/** The active bugs at a moment, earliest first. */
export function activeBugsAt({ feed }: Moment): readonly ActiveBug[] {
  let active: readonly ActiveBug[] = [];
  for (const { event, fact } of feed) {
    if (fact.kind === 'cluster-begun') active = [];
    if (fact.kind !== 'mistake-set') continue;
    const { mistake, node } = fact;
    // A bug set for the whole cluster replaces all earlier bugs. A bug set for one node replaces only that node's bug.
    active = active.filter((other) => node !== null && other.node !== node);
    if (mistake !== null) active = [...active, { mistake, node, event }];
  }
  return active;
}

/**
 * The correction for a run: the event that introduced the problem (0 for the start), and the command that replaces it.
 */
interface RunCorrection {
  readonly event: number;
  readonly command: SimulationCommand;
}

/**
 * Finds the command that turns a faulty run into correct Raft, by removing bugs, edited lines or the memory-only
 * preset. Returns null if nothing is wrong. Also returns null if memory-only nodes began with data on their disks,
 * because no command can restore that data.
 */
export function findCorrectionForRerun({ origin }: Run, broken: Moment): RunCorrection | null {
  const [first] = activeBugsAt(broken);
  if (first !== undefined) {
    return { event: first.event, command: { do: 'mistake', mistake: null, node: null } };
  }
  const { edits, preset, servers, capabilities } = broken.world;
  if (Object.keys(edits).length > 0) {
    const edited = [...broken.feed].findLast(({ fact }) => fact.kind === 'lines-edited');
    return { event: edited?.event ?? 0, command: { do: 'edit', edits: {} } };
  }
  const event = [...broken.feed].findLast(({ fact }) => fact.kind === 'cluster-begun')?.event ?? 0;
  const beganWithDisks = event === 0 && (origin.disks ?? []).length > 0;
  if (preset === 'figure-2' || beganWithDisks) return null;
  const clusterOptions = {
    ...(capabilities.length > 0 && { capabilities }),
    ...initialMembersOf(broken.world),
  };
  return {
    event,
    command: { do: 'cluster', nodes: servers.length, preset: 'figure-2', ...clusterOptions },
  };
}

/**
 * Replays a branch with correct Raft, as a new branch of the same duration. It forks just before the problem was
 * introduced, and repeats all user and scripted commands at their original times. Returns null if there is nothing to
 * correct.
 *
 * Yields its progress from 0 to 1. If the generator is stopped early, no branch is left behind.
 */
export function* rerunWithCorrectRaft(
  run: Run,
  branch: number,
  broken: Moment,
): Generator<number, Branch | null> {
  const correction = findCorrectionForRerun(run, broken);
  if (correction === null) return null;
  const { event, command: fix } = correction;
  const from = run.at(branch, event);
  const { time: end } = run.branch(branch).tip.world;
  const { id } = run.addActionInsteadOfScript(branch, run.at(branch, Math.max(0, event - 1)), {
    at: from.world.time,
    command: fix,
  });
  let isComplete = false;
  try {
    const plan = { from, end, alignsAt: [], adapt: withoutBugsAndEdits };
    yield* repeatBranch({ run, branch }, { run, branch: id }, plan);
    isComplete = true;
  } finally {
    if (!isComplete) run.remove(id);
  }
  return run.branch(id);
}

const withoutBugsAndEdits = (command: SimulationCommand): SimulationCommand | null =>
  command.do === 'mistake' || command.do === 'edit' ? null : command;

/**
 * Returns the id of the faulty branch that a corrected rerun repeats, or null if `branch` is not a rerun. If several
 * branches qualify, the newest with a safety violation or a panic is chosen.
 */
export function findOriginalOfRerun(run: Run, branch: number): number | null {
  const { parent, fork, actions } = run.branch(branch);
  const first = actions.find(({ after }) => after === fork)?.timed.command;
  if (parent === null || first === undefined || !isCorrection(first)) return null;
  const siblings = run.branches.filter(
    ({ id, tip }) =>
      id !== branch &&
      tip.world.events > fork &&
      run.lastSharedMoment(id, branch).world.events === fork &&
      (run.isRecorded || isCorrectedBy(run.at(id, fork + 1).world, first)),
  );
  const broken = siblings.findLast(
    ({ tip }) => tip.safety.violations.length > 0 || hasPanicked(tip),
  );
  // Choosing Figure 2 at the start is not a rerun if nothing was broken.
  return (broken ?? (first.do === 'mistake' ? siblings[0] : undefined))?.id ?? null;
}

const hasPanicked = ({ feed }: Moment): boolean =>
  [...feed].some(({ fact }) => fact.kind === 'panicked');

const isCorrection = (command: SimulationCommand) =>
  (command.do === 'edit' && Object.keys(command.edits).length === 0) ||
  (command.do === 'mistake' && command.mistake === null) ||
  (command.do === 'cluster' && command.preset === 'figure-2');

/**
 * True if this world has the problem that the correction removes: edited lines, a bug just switched on, or a new
 * memory-only cluster.
 */
function isCorrectedBy(
  { event, events, edits, preset, servers }: World,
  correction: SimulationCommand,
): boolean {
  if (correction.do === 'edit') return Object.keys(edits).length > 0;
  const command = event.kind === 'command' ? event.command : null;
  if (correction.do !== 'cluster') return command?.do === 'mistake' && command !== correction;
  const isClusterStart = events === 1 || command?.do === 'cluster';
  return isClusterStart && preset === 'memory-only' && servers.length === correction.nodes;
}

/** The first difference of a rerun: a fact that only occurs in it (`isInRerun`), or only in the original. */
export interface RerunDifference {
  readonly timedFact: TimedFact;
  readonly isInRerun: boolean;
}

/** Returns the first fact in which a corrected rerun differs from its original, or null if none is found. */
export function firstRerunDifference(
  run: Run,
  broken: number,
  corrected: number,
): RerunDifference | null {
  const { length } = run.lastSharedMoment(broken, corrected).feed;
  const before = factsAfter(run.branch(broken).tip, length);
  const after = factsAfter(run.branch(corrected).tip, length);
  const added = firstMissingFact(before, after, ({ fact }) => 'rule' in fact);
  const removed = firstMissingFact(after, before, () => true);
  const isAddedFirst = added !== null && added.at <= (removed?.at ?? Infinity);
  if (isAddedFirst) return { timedFact: added, isInRerun: true };
  return removed && { timedFact: removed, isInRerun: false };
}

/** Returns the facts after a position in the feed, excluding commands and deviations. */
function factsAfter({ feed }: Moment, after: number): readonly TimedFact[] {
  return feed.slice(after + 1).filter(({ fact }) => !('by' in fact) && fact.kind !== 'deviated');
}

/**
 * Finds the first event in `list` with a relevant fact that `reference` lacks. Returns that event's most important
 * missing fact, or null if there is no such event.
 */
function firstMissingFact(
  reference: readonly TimedFact[],
  list: readonly TimedFact[],
  isRelevant: (timedFact: TimedFact) => boolean,
): TimedFact | null {
  let from = 0;
  for (let i = 0; i < list.length;) {
    const { at } = list[i] as TimedFact;
    while ((reference[from]?.at ?? Infinity) < at) from++;
    const referenceKeys = new Set(factsAt(reference, from, at).map(keyOf));
    const now = factsAt(list, i, at);
    const missing = now.filter((timedFact) => !referenceKeys.has(keyOf(timedFact)));
    const first = missing.find(isRelevant);
    if (first !== undefined) return mostImportantInEvent(first, missing);
    i += now.length;
  }
  return null;
}

/** Returns the consecutive facts with time `at` (in ms), starting at index `from`. */
function factsAt(list: readonly TimedFact[], from: number, at: number): readonly TimedFact[] {
  let to = from;
  while (list[to]?.at === at) to++;
  return list.slice(from, to);
}

const keyOf = ({ fact }: TimedFact) => JSON.stringify(fact);

function mostImportantInEvent(first: TimedFact, list: readonly TimedFact[]): TimedFact {
  const sameEvent = list.filter(({ event }) => event === first.event);
  const fact = mostImportantFact(sameEvent.map((timedFact) => timedFact.fact));
  return sameEvent.find((timedFact) => timedFact.fact === fact) ?? first;
}
