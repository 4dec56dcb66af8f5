import { isTask } from '../../teaching/scenarios/names.js';
import type { Playhead } from './playback.js';
import type { Left, State } from './state.js';

/** Saves the base tab, not the details that were only opened to issue the command. */
export const leftAt = ({ branch, beneath }: State, playhead: Playhead): Left => ({
  branch: branch.id,
  playhead,
  tab: beneath,
});

/** A detour is a branch on which the user tries something, with a way back to where it began. */
export const isAside = ({ left, branch }: Pick<State, 'left' | 'branch'>): boolean =>
  left !== null && left.branch !== branch.id;

/** True for scenarios, lessons and presenter mode, where every command starts a detour. */
export function isPrepared({ presenting, subject, watched }: State): boolean {
  return watched === null && (presenting || (subject !== null && !isTask(subject)));
}

/** `events` is the number of events at the target of the step. */
export function leadsOut(state: State, events: number): boolean {
  const { left } = state;
  return isPrepared(state) && isAside(state) && events <= (left?.playhead.moment.world.events ?? 0);
}
