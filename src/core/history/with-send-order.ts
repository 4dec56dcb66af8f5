import { applyUserCommand } from '../simulation/apply-command.js';
import type { TimedCommand } from '../simulation/command.js';
import { isRejectionLateByOrder } from '../simulation/send-order.js';
import type { World } from '../simulation/world.js';

/**
 * Adds `usesSendOrder` to a person's delivery if a rejection that is late only by order is in flight before or after it.
 * Other commands stay as they are, so that earlier releases can open every run that does not need the field.
 */
export function withSendOrderIfNeeded(world: World, timed: TimedCommand): TimedCommand {
  const { at, command } = timed;
  if (command.do !== 'deliver' || world.usesSendOrder) return timed;
  const isNeeded = [world, applyUserCommand(world, timed)].some(({ exchanges }) =>
    exchanges.some(isRejectionLateByOrder),
  );
  return isNeeded ? { at, command: { ...command, usesSendOrder: true } } : timed;
}
