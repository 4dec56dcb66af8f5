import type { UserSpecifiedRoutes } from '../dialect/routes.js';
import { UsageError } from '../terminal/usage-error.js';

/* The options with which `check` and `cluster -- COMMAND` name the routes of the user's node. */

export const ROUTE_OPTIONS = {
  submit: { type: 'string' },
  'vote-route': { type: 'string' },
  'append-route': { type: 'string' },
  'heartbeat-route': { type: 'string' },
} as const;

type RouteOption = keyof typeof ROUTE_OPTIONS;

export function parseRouteOptions(
  values: Partial<Record<RouteOption, string>>,
): UserSpecifiedRoutes {
  const parse = (option: RouteOption, example = '/raft/rpc') => {
    const route = values[option];
    if (route === undefined || /^\/\S*$/.test(route)) return route;
    throw new UsageError(`--${option} needs a route that starts with a slash, such as ${example}.`);
  };
  return {
    submit: parse('submit', '/submit'),
    vote: parse('vote-route'),
    append: parse('append-route'),
    heartbeat: parse('heartbeat-route'),
  };
}
