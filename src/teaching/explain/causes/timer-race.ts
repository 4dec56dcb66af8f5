import type { NodeId, Timer } from '../../../core/raft/node.js';
import { findServer, hasManualTimer, type World } from '../../../core/simulation/world.js';
import type { BranchWorldCache } from '../branch-world-cache.js';
import { nodesConnectedTo } from '../../../core/simulation/reachable-nodes.js';

/** Says that a server timed out before `others`, and why, if random timeouts explain it. Timeouts are in ms. */
export interface TimerRace {
  readonly kind: 'timed-out-first';
  readonly others: readonly NodeId[];
  /** `rival` has the shortest timeout of the others. If it is not longer than `ms`, its timer started later. */
  readonly timeouts: {
    readonly ms: number;
    readonly rival: NodeId;
    readonly rivalMs: number;
  } | null;
}

interface ServerTimer {
  readonly id: NodeId;
  readonly timer: Timer;
}

/**
 * Compares the election timer that ran out in an event with the timers of the connected servers that are not `excluded`.
 * Returns null unless it ran out first. `term` is the term that the server wants to lead.
 */
export function findTimerRace(
  history: BranchWorldCache,
  event: number,
  { node, term }: { readonly node: NodeId; readonly term: number },
  excluded: readonly NodeId[],
): TimerRace | null {
  if (event <= history.firstEvent) return null;
  const [before, { time }] = [history.worldAt(event - 1), history.worldAt(event)];
  const timers = nodesConnectedTo(before, node).flatMap((id): readonly ServerTimer[] => {
    const timer = electionTimerOf(before, id);
    return timer === null || excluded.includes(id) ? [] : [{ id, timer }];
  });
  const own = timers.find(({ id }) => id === node);
  const others = timers.filter((one) => one !== own);
  const [rival] = others.toSorted((a, b) => a.timer.duration - b.timer.duration);
  if (own === undefined || rival === undefined) return null;
  const hasTimedOut = ({ id, timer }: ServerTimer): boolean =>
    timer.deadline <= time || (findServer(before, id)?.node.candidacy?.term ?? 0) >= term;
  if (others.some(hasTimedOut)) return null;
  const isComparable =
    !timers.some(({ id }) => hasManualTimer(before, findServer(before, id)!.node)) &&
    own.timer.deadline === time &&
    timers.every((one) => hasRandomTimeout(history, event - 1, one));
  return {
    kind: 'timed-out-first',
    others: others.map(({ id }) => id),
    timeouts: isComparable
      ? { ms: own.timer.duration, rival: rival.id, rivalMs: rival.timer.duration }
      : null,
  };
}

const electionTimerOf = (world: World, id: NodeId): Timer | null =>
  findServer(world, id)?.node.electionTimer ?? null;

/** Returns the event that set the election timer which a server has at `event`, or null if that is unknown. */
export function findTimerStart(
  history: BranchWorldCache,
  event: number,
  id: NodeId,
): number | null {
  const timer = electionTimerOf(history.worldAt(event), id);
  return history.findStartOfCondition(event, (world) => {
    const earlier = electionTimerOf(world, id);
    return earlier?.deadline === timer?.deadline && earlier?.duration === timer?.duration;
  });
}

/** True if a server drew its timer's duration at random, and no command has moved that timer up to an event. */
function hasRandomTimeout(
  history: BranchWorldCache,
  event: number,
  { id, timer }: ServerTimer,
): boolean {
  const setIn = findTimerStart(history, event, id);
  if (setIn === null) return false;
  const { time, settings, oddities, event: cause } = history.worldAt(setIn);
  const [min, max] = settings.electionTimeout;
  const isArranged =
    cause.kind === 'command' && ['meet', 'spread', 'clock'].includes(cause.command.do);
  return (
    min < max &&
    !isArranged &&
    oddities.clocks[id] === undefined &&
    time + timer.duration === timer.deadline
  );
}
