import type { Server } from '../../core/server/server.js';
import type { World } from '../../core/simulation/world.js';

const TIMERS = new Set(['electionTimer', 'heartbeatTimer', 'retryTimer', 'leaderHeardAt']);
/** The objects that contain timers. They are compared in depth, since they are replaced whenever a timer is set. */
const HOLDERS = new Set(['server', 'leader', 'node', 'leadership', 'candidacy']);

/** For `memo`: every heartbeat resets some timers, and the frame loop draws those without React. */
export function sameButTimers<Props extends object>(before: Props, now: Props): boolean {
  const names = Object.keys(now) as (keyof Props & string)[];
  return (
    names.length === Object.keys(before).length &&
    names.every((name) => {
      if (TIMERS.has(name) || Object.is(before[name], now[name])) return true;
      const [a, b] = [before[name], now[name]];
      return HOLDERS.has(name) && isObject(a) && isObject(b) && sameButTimers(a, b);
    })
  );
}

/** True if two worlds look the same apart from timers and messages, which the frame loop draws. */
export function looksTheSame(before: World, now: World): boolean {
  return (
    before.preset === now.preset &&
    before.settings === now.settings &&
    before.cuts === now.cuts &&
    before.oddities === now.oddities &&
    before.servers.length === now.servers.length &&
    now.servers.every((server, i) => sameButTimers(before.servers[i] as Server, server))
  );
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
