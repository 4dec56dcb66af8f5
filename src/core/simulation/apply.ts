import { formatCommand, parseCommand } from '../kv/command.js';
import type { Edits } from '../edits/lines.js';
import { NO_EDITS } from '../edits/with-edits.js';
import { isMistake } from '../edits/bugs.js';
import { hasWay } from '../server/reads.js';
import type { ClientRequest } from '../server/server.js';
import { serveClient } from './client.js';
import { LEADER, type Actor, type Command, type Timed } from './command.js';
import { Draft, failed, type Changes } from './world-draft.js';
import { CLIENT, type ClientExchange } from './exchange.js';
import type { Fact } from './facts.js';
import { compact, reconfigure, transfer } from './admin-commands.js';
import { heal, healAll, meddle, partition, setLink, setQuality } from './network.js';
import {
  beat,
  freeze,
  kill,
  known,
  meet,
  restart,
  setClock,
  spread,
  thaw,
  timeOut,
  wipe,
} from './processes.js';
import { refuse } from './refusal.js';
import { fits, limits, presets, wrongSetting, type Settings } from './settings.js';
import { nextGust } from './random-faults.js';
import {
  areCapabilities,
  areMembers,
  freshCluster,
  isClusterSize,
  leaderOf,
  nextEventAt,
  rulesOf,
  type Oddities,
  type World,
} from './world.js';

/**
 * Applies a user's command between the last event and the next one; other times are clamped to this interval. The rest
 * of the agenda is cancelled. If the command is not possible, nothing else changes, and a fact gives the reason.
 */
export function apply(world: World, timed: Timed): World {
  return obey(world.agenda.length === 0 ? world : { ...world, agenda: [] }, timed, 'you');
}

/** Applies a command from the user, the script or the random faults. */
export function obey(world: World, { at, command }: Timed, by: Actor): World {
  const now = Math.max(world.time, Math.min(Math.floor(at), nextEventAt(world)));
  if (command.do === 'cluster') return replaceCluster(world, now, command, by);
  const draft = new Draft(world, now, by);
  const changes = carryOut(world, draft, command);
  return draft.world({ kind: 'command', command, by, facts: draft.facts }, changes);
}

const UNCHANGED: Changes = {};

type Cluster = Extract<Command, { do: 'cluster' }>;

/** The old cluster stays in the run's past; the new nodes know nothing about it. */
function replaceCluster(world: World, now: number, command: Cluster, by: Actor): World {
  const { nodes, preset, capabilities = [], members } = command;
  const { seed, settings, edits, exchanges } = world;
  const possible =
    isClusterSize(nodes) &&
    Object.hasOwn(presets, preset) &&
    areCapabilities(capabilities) &&
    areMembers(members, nodes);
  const facts: Fact[] = possible
    ? [
        {
          kind: 'cluster-begun',
          by,
          nodes,
          preset,
          ...(capabilities.length > 0 && { capabilities }),
        },
      ]
    : [{ kind: 'command-refused', reason: 'wrong-setting', node: null }];
  for (const { id, from, to, path, request, abandoned } of possible ? exchanges : []) {
    if (from !== CLIENT || path !== '/request' || abandoned) continue;
    const answer = { failure: 'connection-reset' } as const;
    facts.push({ kind: 'client-answered', call: id, node: to, command: request.command, answer });
  }
  return {
    ...world,
    ...(possible &&
      freshCluster(
        seed,
        settings,
        { nodes, preset, capabilities, edits, disks: [] },
        now,
        members,
      )),
    time: now,
    events: world.events + 1,
    event: { kind: 'command', command, by, facts },
  };
}

function carryOut(world: World, draft: Draft, command: Exclude<Command, Cluster>): Changes {
  switch (command.do) {
    case 'request':
      request(world, draft, command);
      return UNCHANGED;
    case 'stream':
      return setStream(draft, command);
    case 'kill':
      kill(draft, command);
      return UNCHANGED;
    case 'restart':
      restart(world, draft, command.node);
      return UNCHANGED;
    case 'wipe':
      wipe(draft, command.node);
      return UNCHANGED;
    case 'freeze':
      freeze(draft, command.node);
      return UNCHANGED;
    case 'thaw':
      thaw(draft, command.node);
      return UNCHANGED;
    case 'transfer':
      transfer(world, draft, command.to);
      return UNCHANGED;
    case 'compact':
      compact(world, draft, command);
      return UNCHANGED;
    case 'reconfigure':
      reconfigure(world, draft, command);
      return UNCHANGED;
    case 'time-out':
      timeOut(draft, command.node);
      return UNCHANGED;
    case 'beat':
      beat(draft, command.node);
      return UNCHANGED;
    case 'clock':
      return setClock(world, draft, command);
    case 'meet':
      meet(draft);
      return UNCHANGED;
    case 'spread':
      spread(draft, world.settings.electionTimeout);
      return UNCHANGED;
    case 'cut':
      return setLink(world, draft, command);
    case 'heal':
      return heal(world, draft, command);
    case 'partition':
      return partition(draft, command.groups);
    case 'heal-all':
      return healAll(draft);
    case 'link':
      return setQuality(world, draft, command);
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'deliver':
      meddle(world, draft, command);
      return UNCHANGED;
    case 'configure':
      return configure(world, draft, command.settings);
    case 'weather':
      return setWeather(world, draft, command.strength);
    case 'edit':
      return setEdits(world, draft, command.edits);
    case 'mistake':
      return setMistake(world, draft, command);
  }
}

function request(world: World, draft: Draft, asked: Extract<Command, { do: 'request' }>): void {
  const { to, read, client, sequence } = asked;
  const command = asStored(asked);
  if (command === null) {
    refuse(draft, 'not-a-command');
    return;
  }
  const id = to === LEADER ? leaderOf(world)?.id : to;
  if (id === undefined) {
    refuse(draft, 'no-leader');
    return;
  }
  if (read !== undefined && !hasWay(read, rulesOf(world))) {
    refuse(draft, 'capability-off');
    return;
  }
  let body: ClientRequest = read === undefined ? { command } : { command, read };
  if (client !== undefined && sequence !== undefined) body = { ...body, client, sequence };
  known(draft, id, (index, { status }) => {
    const exchange: ClientExchange = {
      id: draft.newExchangeId(),
      from: CLIENT,
      to: id,
      path: '/request',
      request: body,
      sentAt: draft.now,
      arrivesAt: draft.now,
      reply: null,
      phase: status === 'up' ? 'served' : 'request',
      lost: null,
      held: status === 'paused',
      abandoned: false,
      onBehalfOf: null,
    };
    draft.tell({ kind: 'client-asked', call: exchange.id, node: id, ...body });
    if (exchange.held) draft.put(exchange);
    else if (status === 'down') draft.replyWith(exchange, failed('connection-refused'));
    else serveClient(draft, exchange, index);
  });
}

/** A client's command in its log form; null if the key-value store does not know it. */
function asStored({
  command,
  foreign,
}: Pick<Extract<Command, { do: 'request' }>, 'command' | 'foreign'>): string | null {
  if (foreign === true) return command;
  const parsed = parseCommand(command);
  return parsed.ok ? formatCommand(parsed.command) : null;
}

function setStream(draft: Draft, { to, every }: Extract<Command, { do: 'stream' }>): Changes {
  if (to !== LEADER && draft.indexOf(to) < 0) return refuse(draft, 'no-such-node', to);
  if (every !== null && !(Number.isInteger(every) && fits(every, limits.every))) {
    return refuse(draft, 'wrong-setting');
  }
  draft.tell({ kind: 'stream-set', by: draft.by, to, every });
  return { stream: every === null ? null : { to, every, next: draft.now + every, sent: 0 } };
}

function configure(world: World, draft: Draft, changed: Partial<Settings>): Changes {
  const settings = { ...world.settings, ...changed };
  if (wrongSetting(settings) !== null) return refuse(draft, 'wrong-setting');
  draft.tell({ kind: 'settings-changed', by: draft.by, settings });
  return { settings };
}

/** Strength 0 ends the faults, starts every node and repairs every link. */
function setWeather(world: World, draft: Draft, strength: number): Changes {
  if (!fits(strength, limits.strength)) return refuse(draft, 'wrong-setting');
  draft.tell({ kind: 'weather-set', by: draft.by, strength });
  if (strength > 0) {
    return { weather: { strength, next: nextGust(world.seed, strength, draft.now) } };
  }
  for (const { id, status } of world.servers) {
    if (status === 'down') restart(world, draft, id);
    if (status === 'paused') thaw(draft, id);
  }
  return { weather: null, ...(world.cuts.length > 0 && healAll(draft)) };
}

function setEdits(world: World, draft: Draft, edits: Edits): Changes {
  const isPlain = Object.keys(edits).length === 0;
  const changed = { edits: isPlain ? NO_EDITS : edits };
  try {
    rulesOf({ ...world, ...changed });
  } catch {
    return refuse(draft, 'unreadable-line');
  }
  draft.tell({ kind: 'lines-edited', by: draft.by, edits });
  return changed;
}

function setMistake(
  world: World,
  draft: Draft,
  { mistake, node }: Extract<Command, { do: 'mistake' }>,
): Changes {
  if (node !== null && draft.indexOf(node) < 0) return refuse(draft, 'no-such-node', node);
  if (mistake !== null && !isMistake(mistake)) return refuse(draft, 'no-such-mistake');
  draft.tell({ kind: 'mistake-set', by: draft.by, mistake, node });
  const ids = node === null ? world.servers.map(({ id }) => id) : [node];
  const others = Object.entries(world.oddities.mistakes).filter(([id]) => !ids.includes(id));
  const wrong = mistake === null ? [] : ids.map((id) => [id, mistake] as const);
  const changed: Pick<Oddities, 'mistakes'> = {
    mistakes: Object.fromEntries([...others, ...wrong]),
  };
  return { oddities: { ...world.oddities, ...changed } };
}
