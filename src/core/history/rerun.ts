import type { MistakeName } from '../edits/bugs.js';
import type { NodeId } from '../raft/node.js';
import type { Command } from '../simulation/command.js';
import { isFlying } from '../simulation/exchange.js';
import { firstMembersOf } from '../simulation/first-members.js';
import { type World } from '../simulation/world.js';
import type { Branch } from './run-source.js';
import type { Moment, Told } from './moment.js';
import { headlineOf } from './fact-priority.js';
import type { Run } from './run.js';

/** An active bug in a node, or in all nodes (null), and the event that switched it on. */
export interface PutOn {
  readonly mistake: MistakeName;
  readonly node: NodeId | null;
  readonly event: number;
}

/** The active bugs at a moment, earliest first. */
export function mistakesAt({ feed }: Moment): readonly PutOn[] {
  let on: readonly PutOn[] = [];
  for (const { event, fact } of feed) {
    if (fact.kind === 'cluster-begun') on = [];
    if (fact.kind !== 'mistake-set') continue;
    const { mistake, node } = fact;
    // A cluster-wide bug replaces those of single nodes.
    on = on.filter((other) => node !== null && other.node !== node);
    if (mistake !== null) on = [...on, { mistake, node, event }];
  }
  return on;
}

/**
 * The correction for a run: the event that introduced the problem (0 for the start), and the command that replaces it.
 */
interface Cure {
  readonly event: number;
  readonly command: Command;
}

/**
 * Finds the correction for active bugs, for edited lines, or for nodes that save nothing to disk. Null if nothing is
 * wrong, or if such nodes began with data on their disks, which no command can restore.
 */
export function cureOf({ origin }: Run, broken: Moment): Cure | null {
  const [first] = mistakesAt(broken);
  if (first !== undefined) {
    return { event: first.event, command: { do: 'mistake', mistake: null, node: null } };
  }
  const { edits, preset, servers, capabilities } = broken.world;
  if (Object.keys(edits).length > 0) {
    const edited = [...broken.feed].findLast(({ fact }) => fact.kind === 'lines-edited');
    return { event: edited?.event ?? 0, command: { do: 'edit', edits: {} } };
  }
  const event = [...broken.feed].findLast(({ fact }) => fact.kind === 'cluster-begun')?.event ?? 0;
  if (preset === 'figure-2' || (event === 0 && (origin.disks ?? []).length > 0)) return null;
  const same = {
    ...(capabilities.length > 0 && { capabilities }),
    ...firstMembersOf(broken.world),
  };
  return { event, command: { do: 'cluster', nodes: servers.length, preset: 'figure-2', ...same } };
}

/**
 * Repeats a branch with correct Raft, as a new branch. It leaves just before the problem was introduced, and repeats
 * all commands at the same times, including the script's. It becomes as long as the original. Null if there is nothing
 * to correct.
 *
 * Works event by event, and yields the progress from 0 to 1. If it is stopped early, it leaves no branch.
 */
export function* rerun(run: Run, branch: number, broken: Moment): Generator<number, Branch | null> {
  const cure = cureOf(run, broken);
  if (cure === null) return null;
  const { event, command: right } = cure;
  const { tip } = run.branch(branch);
  let old = run.at(branch, event);
  const at = old.world.time;
  const { id } = run.actInstead(branch, run.at(branch, Math.max(0, event - 1)), {
    at,
    command: right,
  });
  const end = tip.world.time;
  let isWhole = false;
  try {
    while (old.world.events < tip.world.events) {
      const before = old;
      old = run.next(branch, old);
      const command = commandOf(before.world, old.world);
      if (command === null) continue;
      const { time } = old.world;
      // Commands come first at their time, unless they were given after another event.
      const came = before.world.time === time && before.world.event.kind !== 'command';
      yield* growing(run, id, came ? time : time - 1, end);
      const now = run.branch(id).tip;
      run.act(id, now, { at: time, command: ofSame(command, before.world, now.world) });
    }
    yield* growing(run, id, end, end);
    isWhole = true;
  } finally {
    if (!isWhole) run.remove(id);
  }
  return run.branch(id);
}

/**
 * The original of a rerun: it continues with a bug, or with memory-only nodes, where the rerun continues without. If
 * there are several, the newest one with a violation. Null if the branch is not a rerun.
 */
export function repeatedBy(run: Run, branch: number): number | null {
  const { parent, fork, actions } = run.branch(branch);
  const first = actions.find(({ after }) => after === fork)?.timed.command;
  if (parent === null || first === undefined || !isCure(first)) return null;
  const beside = run.branches.filter(
    ({ id, tip }) =>
      id !== branch &&
      tip.world.events > fork &&
      run.parting(id, branch).world.events === fork &&
      (run.isSeen || isCured(run.at(id, fork + 1).world, first)),
  );
  const broken = beside.findLast(({ tip }) => tip.safety.violations.length > 0);
  // Choosing Figure 2 at the start is not a rerun if nothing was broken.
  return (broken ?? (first.do === 'mistake' ? beside[0] : undefined))?.id ?? null;
}

const isCure = (command: Command) =>
  (command.do === 'edit' && Object.keys(command.edits).length === 0) ||
  (command.do === 'mistake' && command.mistake === null) ||
  (command.do === 'cluster' && command.preset === 'figure-2');

/** True if the correction replaces the event before this world, which introduced the problem. */
function isCured({ event, events, edits, preset, servers }: World, cure: Command): boolean {
  if (cure.do === 'edit') return Object.keys(edits).length > 0;
  const came = event.kind === 'command' ? event.command : null;
  if (cure.do !== 'cluster') return came?.do === 'mistake' && came !== cure;
  const began = events === 1 || came?.do === 'cluster';
  return began && preset === 'memory-only' && servers.length === cure.nodes;
}

/** A command from the user or the script; null for automatic events and for bugs. */
function commandOf({ agenda }: World, { event }: World): Command | null {
  if (event.kind !== 'command') return null;
  if (event.command.do === 'mistake' || event.command.do === 'edit') return null;
  const scripted = agenda[0]?.command === event.command;
  return event.by === 'you' || scripted ? event.command : null;
}

/** Advances a branch up to and including a time; yields its progress towards `end`. */
function* growing(run: Run, branch: number, time: number, end: number): Generator<number, void> {
  for (let { tip } = run.branch(branch); run.nextAt(branch, tip) <= time;) {
    tip = run.next(branch, tip);
    yield tip.world.time / end;
  }
}

const NONE = 0;

/**
 * Moves a command about a message to the matching message in another run: same sender, receiver and time. If there is
 * none, the command will be rejected.
 */
function ofSame(command: Command, was: World, is: World): Command {
  if (!('exchange' in command)) return command;
  const meant = was.exchanges.find(({ id }) => id === command.exchange);
  const alike = is.exchanges.filter(
    (one) =>
      isFlying(one) &&
      one.phase === meant?.phase &&
      one.path === meant.path &&
      one.from === meant.from &&
      one.to === meant.to &&
      one.sentAt === meant.sentAt,
  );
  const same = alike.find(({ id }) => id === meant?.id) ?? alike[0];
  return { ...command, exchange: same?.id ?? NONE };
}

/** The first difference of a rerun: a fact that only occurs in it (`isInRerun`), or only in the original. */
export interface Difference {
  readonly timedFact: Told;
  readonly isInRerun: boolean;
}

/** Null if no difference can be found. */
export function firstDifference(run: Run, broken: number, mended: number): Difference | null {
  const { length } = run.parting(broken, mended).feed;
  const was = happened(run.branch(broken).tip, length);
  const is = happened(run.branch(mended).tip, length);
  const news = firstLacking(was, is, ({ fact }) => 'rule' in fact);
  const missed = firstLacking(is, was, () => true);
  if (news !== null && (missed === null || missed.at >= news.at)) {
    return { timedFact: news, isInRerun: true };
  }
  return missed && { timedFact: missed, isInRerun: false };
}

/** The events after a position, without commands. */
function happened({ feed }: Moment, after: number): readonly Told[] {
  return feed.slice(after + 1).filter(({ fact }) => !('by' in fact));
}

/** The most important fact of the first event in `list` that is missing in `reference`. */
function firstLacking(
  known: readonly Told[],
  list: readonly Told[],
  isLike: (told: Told) => boolean,
): Told | null {
  let from = 0;
  for (let i = 0; i < list.length;) {
    const { at } = list[i] as Told;
    while ((known[from]?.at ?? Infinity) < at) from++;
    const then = new Set(factsAt(known, from, at).map(keyOf));
    const now = factsAt(list, i, at);
    const lacking = now.filter((told) => !then.has(keyOf(told)));
    const first = lacking.find(isLike);
    if (first !== undefined) return weightiest(first, lacking);
    i += now.length;
  }
  return null;
}

/** The events at a time in ms, in a list that reaches it at `from`. */
function factsAt(list: readonly Told[], from: number, at: number): readonly Told[] {
  let to = from;
  while (list[to]?.at === at) to++;
  return list.slice(from, to);
}

const keyOf = ({ fact }: Told) => JSON.stringify(fact);

function weightiest(first: Told, list: readonly Told[]): Told {
  const same = list.filter(({ event }) => event === first.event);
  const fact = headlineOf(same.map((told) => told.fact));
  return same.find((told) => told.fact === fact) ?? first;
}
