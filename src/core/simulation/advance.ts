import { obey } from './apply.js';
import { deliver } from './delivery.js';
import type { Actor, Timed } from './command.js';
import { Draft } from './world-draft.js';
import { dueAt } from './exchange.js';
import { nextFault } from './random-faults.js';
import { compacting, deadlineOf, nextEventAt, type World } from './world.js';

/**
 * The world after the next event. At the same time, commands come first, then snapshots, then messages that arrive or
 * fail to, then timers. Returns the same world if nothing will ever happen.
 */
export function advance(world: World): World {
  const now = nextEventAt(world);
  if (now === Infinity) return world;

  const due = dueCommand(world, now);
  if (due !== null) return obey(due.world, due.timed, due.by);

  const draft = new Draft(world, now);
  const full = compacting(world);
  if (full !== undefined) {
    draft.serve(draft.indexOf(full.id), { kind: 'compact' });
    return draft.world({ kind: 'timer', node: full.id, facts: draft.facts });
  }

  const exchange = world.exchanges[0];
  if (exchange !== undefined && dueAt(exchange) <= now) {
    deliver(draft, exchange);
    return draft.world({ kind: 'message', exchange, facts: draft.facts });
  }

  return expire(world, draft);
}

function expire(world: World, draft: Draft): World {
  const index = world.servers.findIndex((server) => deadlineOf(server) <= draft.now);
  draft.serve(index, { kind: 'deadline' });
  return draft.world({
    kind: 'timer',
    node: world.servers[index]?.id as string,
    facts: draft.facts,
  });
}

/** Includes the events at exactly `time`. */
export function advanceTo(world: World, time: number): World {
  let at = world;
  while (nextEventAt(at) <= time) at = advance(at);
  return at;
}

/** A command that is due, and the world without it. */
interface Due {
  readonly world: World;
  readonly timed: Timed;
  readonly by: Actor;
}

/** The next command from the agenda, the automatic requests or the random faults. */
function dueCommand(world: World, now: number): Due | null {
  const { agenda, stream, weather } = world;
  const timed = agenda[0];
  if (timed !== undefined && timed.at <= now) {
    return { world: { ...world, agenda: agenda.slice(1) }, timed, by: 'script' };
  }
  if (stream !== null && stream.next <= now) {
    const sent = stream.sent + 1;
    const next = { ...stream, next: now + stream.every, sent };
    const { to } = stream;
    const command = { do: 'request', to, command: `SET x = ${sent}` } as const;
    return { world: { ...world, stream: next }, timed: { at: now, command }, by: 'script' };
  }
  if (weather !== null && weather.next <= now) {
    const { command, next } = nextFault(world, weather, now);
    const later = { ...world, weather: { ...weather, next } };
    return { world: later, timed: { at: now, command }, by: 'weather' };
  }
  return null;
}
