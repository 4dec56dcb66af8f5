import type { NodeId } from '../../../core/raft/node.js';
import {
  crashedSendersOfEntries,
  justCrashedSender,
} from '../../../teaching/explain/crashed-sender.js';
import { isByUser } from '../../../teaching/annotations/annotate-event.js';
import type { AppState } from '../state/app-state.js';
import { pausesForAnimations } from './visible-highlight.js';
import { isFollowingScenarioStops } from './scenario-stops.js';

/**
 * Returns the crashed server whose in-flight messages the headline offers to drop, or null. During playback, the offer
 * appears only while the clock pauses for a crash that the user caused. There is no offer in lessons, scripted
 * scenarios or manual mode, because those show their own buttons.
 */
export function senderOfDroppableMessages(state: AppState, isRecorded: boolean): NodeId | null {
  const {
    moment: { world },
    playing,
    liveSource,
    runDescription,
    tool,
  } = state;
  const isScripted = runDescription?.lesson !== undefined || isFollowingScenarioStops(state);
  if (isRecorded || liveSource !== null || isScripted || tool?.name === 'by-hand') return null;
  if (playing)
    return pausesForAnimations(state) && isByUser(world.event) ? justCrashedSender(world) : null;
  return justCrashedSender(world) ?? crashedSendersOfEntries(world)[0] ?? null;
}
