import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { SimulationCommand } from '../../../core/simulation/command.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { findComingReset, type TimerReset } from '../../../teaching/episodes/timer-result.js';
import {
  crashedSendersOfEntries,
  justCrashedSender,
  messagesInFlightFrom,
} from '../../../teaching/explain/crashed-sender.js';
import { findSnapshotBypass } from '../../../teaching/explain/snapshot-bypass.js';
import { isByUser } from '../../../teaching/annotations/annotate-event.js';
import type { AppState } from '../state/app-state.js';
import { isFollowingScenarioStops } from './scenario-stops.js';

/**
 * Returns the server whose messages the headline of a paused run offers to drop, or null. There is no offer in lessons,
 * scripted scenarios or manual mode, because those show their own buttons.
 */
export function senderOfDroppableMessages(state: AppState, isRecorded: boolean): NodeId | null {
  const { world } = state.moment;
  if (state.playing || !allowsOffers(state, isRecorded)) return null;
  return (
    timerResetToWarnOf(state, isRecorded)?.leader ??
    senderOfLeftoverEntries(world) ??
    crashedSendersOfEntries(world)[0] ??
    null
  );
}

/** Returns a server that has just crashed or discarded entries, and whose entries are still in flight, or null. */
const senderOfLeftoverEntries = (world: World): NodeId | null =>
  justCrashedSender(world) ?? findSnapshotBypass(world)?.leader ?? null;

export interface DropOffer {
  /** The key of the button's text. */
  readonly label: 'dropOldEntries' | 'dropFrom' | 'cutOff';
  readonly commands: readonly SimulationCommand[];
}

const commandToDrop = ({ id }: Exchange): SimulationCommand => ({ do: 'drop', exchange: id });

/**
 * Returns what the offer does. After a snapshot, it drops the requests that would bypass the snapshot. Otherwise, it
 * drops everything that the sender has in flight. A running sender would send more, so it is cut off instead.
 */
export function dropOfferOf(world: World, sender: NodeId): DropOffer {
  const bypass = findSnapshotBypass(world);
  if (bypass !== null)
    return { label: 'dropOldEntries', commands: bypass.requests.map(commandToDrop) };
  return findServer(world, sender)?.status === 'up'
    ? { label: 'cutOff', commands: [{ do: 'isolate', node: sender }] }
    : { label: 'dropFrom', commands: messagesInFlightFrom(world, sender).map(commandToDrop) };
}

function allowsOffers(state: AppState, isRecorded: boolean): boolean {
  const { liveSource, runDescription, tool } = state;
  const isScripted = runDescription?.lesson !== undefined || isFollowingScenarioStops(state);
  return !isRecorded && liveSource === null && !isScripted && tool?.name !== 'by-hand';
}

const comingResets = new WeakMap<World, TimerReset | null>();

/** Returns the reset that would spoil the race that the user is preparing in a paused run, or null. */
export function timerResetToWarnOf(state: AppState, isRecorded: boolean): TimerReset | null {
  const { world } = state.moment;
  const isPreparing =
    isByUser(world.event) &&
    world.event.facts.some((fact) => hasFactPurpose(fact, 'prepares race'));
  if (!isPreparing || state.playing || state.isScratch === true || !allowsOffers(state, isRecorded))
    return null;
  if (!comingResets.has(world)) comingResets.set(world, findComingReset(world));
  return comingResets.get(world) ?? null;
}
