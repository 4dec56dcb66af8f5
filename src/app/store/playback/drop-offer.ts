import type { NodeId } from '../../../core/raft/node.js';
import type { Fact } from '../../../core/simulation/facts.js';
import type { World } from '../../../core/simulation/world.js';
import { findComingReset, type TimerReset } from '../../../teaching/episodes/timer-result.js';
import {
  crashedSendersOfEntries,
  justCrashedSender,
} from '../../../teaching/explain/crashed-sender.js';
import { isByUser } from '../../../teaching/annotations/annotate-event.js';
import type { AppState } from '../state/app-state.js';
import { pausesForAnimations } from './visible-highlight.js';
import { isFollowingScenarioStops } from './scenario-stops.js';

/**
 * Returns the server whose messages the headline offers to drop, or null. During playback, the offer
 * appears only while the clock pauses for a crash that the user caused. There is no offer in lessons, scripted
 * scenarios or manual mode, because those show their own buttons.
 */
export function senderOfDroppableMessages(state: AppState, isRecorded: boolean): NodeId | null {
  const { world } = state.moment;
  if (!allowsOffers(state, isRecorded)) return null;
  if (state.playing)
    return pausesForAnimations(state) && isByUser(world.event) ? justCrashedSender(world) : null;
  return (
    timerResetToWarnOf(state, isRecorded)?.leader ??
    justCrashedSender(world) ??
    crashedSendersOfEntries(world)[0] ??
    null
  );
}

function allowsOffers(state: AppState, isRecorded: boolean): boolean {
  const { liveSource, runDescription, tool } = state;
  const isScripted = runDescription?.lesson !== undefined || isFollowingScenarioStops(state);
  return !isRecorded && liveSource === null && !isScripted && tool?.name !== 'by-hand';
}

/** The actions with which a user prepares a race between timers, in any order. */
const RACE_PREPARATIONS: ReadonlySet<Fact['kind']> = new Set([
  'timer-set',
  'latency-set',
  'link-set',
  'killed',
  'frozen',
  'message-dropped',
]);

const comingResets = new WeakMap<World, TimerReset | null>();

/** Returns the reset that would spoil the race that the user is preparing in a paused run, or null. */
export function timerResetToWarnOf(state: AppState, isRecorded: boolean): TimerReset | null {
  const { world } = state.moment;
  const isPreparing =
    isByUser(world.event) && world.event.facts.some(({ kind }) => RACE_PREPARATIONS.has(kind));
  if (!isPreparing || state.playing || state.isScratch === true || !allowsOffers(state, isRecorded))
    return null;
  if (!comingResets.has(world)) comingResets.set(world, findComingReset(world));
  return comingResets.get(world) ?? null;
}
