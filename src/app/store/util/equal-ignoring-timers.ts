import type { RaftServer } from '../../../core/server/raft-server.js';
import type { World } from '../../../core/simulation/world.js';

const TIMER_FIELDS = new Set(['electionTimer', 'heartbeatTimer', 'retryTimer', 'leaderHeardAt']);
/**
 * The fields whose values contain timers. These values are compared field by field, because setting a timer replaces
 * the whole object.
 */
const FIELDS_WITH_TIMERS = new Set(['server', 'leader', 'node', 'leadership', 'candidacy']);

/**
 * Compares props for `memo`, ignoring timers. Every heartbeat resets some timers, and the frame loop draws those
 * without React.
 */
export function arePropsEqualIgnoringTimers<Props extends object>(
  before: Props,
  after: Props,
): boolean {
  const names = Object.keys(after) as (keyof Props & string)[];
  return (
    names.length === Object.keys(before).length &&
    names.every((name) => {
      if (TIMER_FIELDS.has(name) || Object.is(before[name], after[name])) return true;
      const [a, b] = [before[name], after[name]];
      return (
        FIELDS_WITH_TIMERS.has(name) &&
        isObject(a) &&
        isObject(b) &&
        arePropsEqualIgnoringTimers(a, b)
      );
    })
  );
}

/** True if two worlds look the same apart from timers and messages, which the frame loop draws. */
export function areWorldsEqualIgnoringTimers(before: World, after: World): boolean {
  return (
    before.preset === after.preset &&
    before.settings === after.settings &&
    before.cuts === after.cuts &&
    before.oddities === after.oddities &&
    before.servers.length === after.servers.length &&
    after.servers.every((server, i) =>
      arePropsEqualIgnoringTimers(before.servers[i] as RaftServer, server),
    )
  );
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
