import { crashedNodeOf } from '../../../../core/history/fault-facts.js';
import type { Moment } from '../../../../core/history/moment.js';
import type { NodeId } from '../../../../core/raft/node.js';
import { findLeader } from '../../../../core/simulation/world.js';
import { currentGreetingStep } from '../../../store/state/current-episode.js';
import { findClusterResult } from '../../../../teaching/episodes/cluster-result.js';
import type { AppState } from '../../../store/state/app-state.js';
import { currentPageMode } from '../../../store/modes/page-modes.js';
import type { Action, ActionName } from './action.js';

export function crashLeaderAction({ world }: Moment): Action {
  const leader = findLeader(world);
  return {
    name: 'crashLeader',
    command: { do: 'kill', node: leader?.id ?? '' },
    impossible: leader === null || leader.status === 'unreachable' ? 'noLeader' : undefined,
  };
}

export function restartAction(node: NodeId | null): Action {
  return {
    name: 'restart',
    command: { do: 'restart', node: node ?? '' },
    impossible: node === null ? 'nobodyDown' : undefined,
  };
}

/** The partition's groups are empty, because the user has yet to choose them. */
export function partitionAction({ world }: Moment): Action {
  return {
    name: 'partition',
    command: { do: 'partition', groups: [] },
    impossible: world.servers.length < 2 ? 'noLinks' : undefined,
  };
}

export function healAction({ world }: Moment): Action {
  return {
    name: 'heal',
    command: { do: 'heal-all' },
    impossible: world.cuts.length === 0 ? 'noCuts' : undefined,
  };
}

/** Of the servers that are down, the one that crashed last; null if none is down. */
export function lastCrashedServer({ world, feed }: Moment): NodeId | null {
  const down = world.servers.filter(({ status }) => status === 'down').map(({ id }) => id);
  for (let i = feed.length; down.length > 1 && i > 0; i--) {
    const node = crashedNodeOf(feed.at(i).fact);
    if (node !== null && down.includes(node)) return node;
  }
  return down[0] ?? null;
}

export type SuggestedAction = Extract<ActionName, 'crashLeader' | 'restart' | 'heal'> | 'send';

/**
 * Returns the action bar button to emphasize as the user's next step, or null. Nothing is suggested in a mode such as a
 * lesson, or after a safety violation, because the headline then has its own buttons.
 */
export function suggestedAction(state: AppState): SuggestedAction | null {
  const { world, safety } = state.moment;
  const mode = currentPageMode(state);
  const isFreePlay = mode === null || mode === 'presenting';
  if (!isFreePlay || safety.violations.length > 0) return null;
  const step = currentGreetingStep(state);
  if (step?.kind === 'question') return 'crashLeader';
  if (step !== null) return step.kind === 'answer' ? step.next : null;
  if (findClusterResult(state.moment)?.pending != null) return 'send';
  if (world.servers.some(({ status }) => status === 'down')) return 'restart';
  return world.cuts.length > 0 ? 'heal' : null;
}
