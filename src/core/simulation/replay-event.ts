import { NO_EDITS } from '../edits/with-edits.js';
import { advanceWorldOneEvent } from './advance-world.js';
import { applyUserCommand } from './apply-command.js';
import type { World } from './world.js';

/** The same world without edited lines and known bugs. */
export const withoutEdits = (world: World): World => ({
  ...world,
  edits: NO_EDITS,
  oddities: { ...world.oddities, mistakes: {} },
});

/** Plays the event that led to a world again, from another world. */
export function replayEvent(before: World, { event, time }: World): World {
  return event.kind === 'command' && event.by === 'you'
    ? applyUserCommand(before, { at: time, command: event.command })
    : advanceWorldOneEvent(before);
}
