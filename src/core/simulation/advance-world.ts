/*
 * The discrete-event loop of the simulation. Time jumps to the earliest scheduled event: a command, a due snapshot, a
 * message or a timer. The event is applied to a `WorldDraft`, which steps the affected server, schedules the messages
 * that it sends, and collects facts about what happened. The result is a new immutable `World`. All random values are
 * derived from the seed, so a world always has the same successor.
 */
import { applyCommand } from './apply-command.js';
import { deliverExchange } from './deliver-exchange.js';
import type { CommandSource, TimedCommand } from './command.js';
import { WorldDraft } from './world-draft.js';
import { exchangeDueAt } from './exchange.js';
import { drawRandomFault } from './random-faults.js';
import { findServerDueForSnapshot, serverDeadline, nextEventAt, type World } from './world.js';

/**
 * Returns the world after the next event, or the same world if nothing is scheduled. Simultaneous events are ordered:
 * commands, snapshots, message arrivals or losses, then timers.
 */
export function advanceWorldOneEvent(world: World): World {
  const now = nextEventAt(world);
  if (now === Infinity) return world;

  const due = takeDueCommand(world, now);
  if (due !== null) return applyCommand(due.world, due.timed, due.by);

  const draft = new WorldDraft(world, now);
  const compactingServer = findServerDueForSnapshot(world);
  if (compactingServer !== undefined) {
    draft.stepServer(draft.indexOf(compactingServer.id), { kind: 'compact' });
    return draft.toWorld({ kind: 'timer', node: compactingServer.id, facts: draft.facts });
  }

  const exchange = world.exchanges[0];
  if (exchange !== undefined && exchangeDueAt(exchange) <= now) {
    deliverExchange(draft, exchange);
    return draft.toWorld({ kind: 'message', exchange, facts: draft.facts });
  }

  return fireNextTimer(world, draft);
}

function fireNextTimer(world: World, draft: WorldDraft): World {
  const index = world.servers.findIndex((server) => serverDeadline(server) <= draft.now);
  draft.stepServer(index, { kind: 'deadline' });
  return draft.toWorld({ kind: 'timer', node: world.servers[index]!.id, facts: draft.facts });
}

/** Plays all events up to and including `time`. */
export function advanceWorldToTime(world: World, time: number): World {
  let current = world;
  while (nextEventAt(current) <= time) current = advanceWorldOneEvent(current);
  return current;
}

/** A command that is due, and the world without it. */
interface DueCommand {
  readonly world: World;
  readonly timed: TimedCommand;
  readonly by: CommandSource;
}

/**
 * Takes the next due command from the script, the automatic requests or the random faults. Returns null if none is due.
 */
function takeDueCommand(world: World, now: number): DueCommand | null {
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
    const { command, next } = drawRandomFault(world, weather, now);
    const later = { ...world, weather: { ...weather, next } };
    return { world: later, timed: { at: now, command }, by: 'weather' };
  }
  return null;
}
