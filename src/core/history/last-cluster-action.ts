import type { Branch, UserCommandAtEvent } from './run-source.js';

/**
 * Returns the last `cluster` command within a branch's first `events` events. Branches that fork after that command
 * return the same object.
 */
export const lastClusterAction = (
  { actions }: Branch,
  events: number,
): UserCommandAtEvent | undefined =>
  actions.findLast(({ after, timed }) => after < events && timed.command.do === 'cluster');
