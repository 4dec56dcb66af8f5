import { isTask } from '../../teaching/scenarios/names.js';
import type { Playhead } from './playback.js';
import type { Left, State } from './state.js';

/** The place that an action leaves. Details of the element that was pressed for it do not count as a tab. */
export const leftAt = ({ branch, beneath }: State, playhead: Playhead): Left => ({
  branch: branch.id,
  playhead,
  tab: beneath,
});

/** Whether the user has left the run and can return to it. */
export const isAside = ({ left, branch }: Pick<State, 'left' | 'branch'>): boolean =>
  left !== null && left.branch !== branch.id;

/** Whether the run continues as prepared, or as shown to a class, after whatever the user tries in it. */
export function isPrepared({ presenting, subject, watched }: State): boolean {
  return watched === null && (presenting || (subject !== null && !isTask(subject)));
}

/** Whether a step back to the moment after a number of events leads out of a detour. */
export function leadsOut(state: State, events: number): boolean {
  const { left } = state;
  return isPrepared(state) && isAside(state) && events <= (left?.playhead.moment.world.events ?? 0);
}
