import { formatKvCommand, parseKvCommand } from '../kv/command.js';
import type { LineEdits } from '../edits/editable-lines.js';
import { NO_EDITS } from '../edits/with-edits.js';
import { isBugName } from '../edits/bugs.js';
import { supportsReadMode } from '../server/read-modes.js';
import type { ClientRequest } from '../server/raft-server.js';
import { deliverClientRequest } from './deliver-client-request.js';
import {
  CURRENT_LEADER_ALIAS,
  type CommandSource,
  type SimulationCommand,
  type TimedCommand,
} from './command.js';
import { WorldDraft, failedExchangeOutcome } from './world-draft.js';
import { CLIENT_SENDER_ID, type ClientExchange } from './exchange.js';
import type { Fact } from './facts.js';
import {
  compactNodeLog,
  requestMembershipChange,
  sendPartialAppendEntries,
  transferLeadership,
} from './admin-commands.js';
import {
  healLink,
  healAllLinks,
  isolateNode,
  reconnectNode,
  tamperWithMessage,
  partitionNetwork,
  cutLink,
  setLatencyBothWays,
  setLinkLatencyAndLoss,
} from './network-commands.js';
import {
  pauseProcess,
  killProcess,
  runOnExistingServer,
  restartProcess,
  resumeProcess,
  wipeProcess,
} from './process-commands.js';
import {
  alignElectionTimers,
  forceElectionTimeout,
  forceHeartbeat,
  setClockRate,
  setTimeLeft,
  spreadElectionTimers,
} from './timer-commands.js';
import {
  isInRange,
  SETTING_LIMITS,
  RULE_PRESETS,
  findInvalidSetting,
  type SimulationSettings,
} from './settings.js';
import { nextFaultAt } from './random-faults.js';
import {
  areValidCapabilities,
  areValidMembers,
  createClusterState,
  isValidClusterSize,
  findLeader,
  nextEventAt,
  rulesOf,
  type World,
} from './world.js';

/**
 * Applies a user's command, and cancels the remaining scripted commands. The command's time is clamped to lie between
 * the last event and the next. An impossible command is refused with a fact that gives the reason.
 */
export function applyUserCommand(world: World, timed: TimedCommand): World {
  const by = timed.scripted ? 'script' : 'you';
  return applyCommand(world.agenda.length === 0 ? world : { ...world, agenda: [] }, timed, by);
}

/** Applies a command from the user, the script or the random faults. */
export function applyCommand(
  before: World,
  { at, command, usesSendOrder }: TimedCommand,
  by: CommandSource,
): World {
  const world = usesSendOrder ? { ...before, ignoresSendOrder: undefined } : before;
  const now = Math.max(world.time, Math.min(Math.floor(at), nextEventAt(world)));
  if (command.do === 'cluster') return replaceCluster(world, now, command, by);
  const draft = new WorldDraft(world, now, by);
  dispatchCommand(world, draft, command);
  return draft.toWorld({ kind: 'command', command, by, facts: draft.facts });
}

type ClusterCommand = Extract<SimulationCommand, { do: 'cluster' }>;
type RequestCommand = Extract<SimulationCommand, { do: 'request' }>;

/** Replaces the cluster with new nodes. The old cluster remains only in the run's history. */
function replaceCluster(
  world: World,
  now: number,
  command: ClusterCommand,
  by: CommandSource,
): World {
  const { nodes, preset, capabilities = [], members } = command;
  const { seed, settings, edits, exchanges } = world;
  const withFacts = (facts: readonly Fact[]): World => ({
    ...world,
    time: now,
    events: world.events + 1,
    event: { kind: 'command', command, by, facts },
  });
  const isValid =
    isValidClusterSize(nodes) &&
    Object.hasOwn(RULE_PRESETS, preset) &&
    areValidCapabilities(capabilities) &&
    areValidMembers(members, nodes);
  if (!isValid)
    return withFacts([{ kind: 'command-refused', reason: 'wrong-setting', node: null }]);
  const facts: Fact[] = [
    { kind: 'cluster-begun', by, nodes, preset, ...(capabilities.length > 0 && { capabilities }) },
  ];
  for (const { id, from, to, path, request, abandoned } of exchanges) {
    if (from !== CLIENT_SENDER_ID || path !== '/request' || abandoned) continue;
    const answer = { failure: 'connection-reset' } as const;
    facts.push({ kind: 'client-answered', call: id, node: to, command: request.command, answer });
  }
  const cluster = { nodes, preset, capabilities, edits, disks: [] };
  return { ...withFacts(facts), ...createClusterState(seed, settings, cluster, now, members) };
}

function dispatchCommand(
  world: World,
  draft: WorldDraft,
  command: Exclude<SimulationCommand, ClusterCommand>,
): void {
  switch (command.do) {
    case 'request':
      return sendClientRequest(world, draft, command);
    case 'stream':
      return setStream(draft, command);
    case 'kill':
      return killProcess(draft, command);
    case 'restart':
      return restartProcess(world, draft, command.node);
    case 'wipe':
      return wipeProcess(draft, command.node);
    case 'freeze':
      return pauseProcess(draft, command.node);
    case 'thaw':
      return resumeProcess(draft, command.node);
    case 'transfer':
      return transferLeadership(world, draft, command.to);
    case 'compact':
      return compactNodeLog(world, draft, command);
    case 'reconfigure':
      return requestMembershipChange(world, draft, command);
    case 'time-out':
      return forceElectionTimeout(draft, command);
    case 'beat':
      return forceHeartbeat(draft, command);
    case 'set-timer':
      return setTimeLeft(world, draft, command);
    case 'clock':
      return setClockRate(world, draft, command);
    case 'meet':
      return alignElectionTimers(draft);
    case 'spread':
      return spreadElectionTimers(draft, world.settings.electionTimeout);
    case 'cut':
      return cutLink(world, draft, command);
    case 'heal':
      return healLink(world, draft, command);
    case 'partition':
      return partitionNetwork(draft, command.groups);
    case 'heal-all':
      return healAllLinks(draft);
    case 'isolate':
      return isolateNode(world, draft, command.node);
    case 'reconnect':
      return reconnectNode(world, draft, command);
    case 'set-latency':
      return setLatencyBothWays(world, draft, command);
    case 'link':
      return setLinkLatencyAndLoss(world, draft, command);
    case 'send':
      return sendPartialAppendEntries(draft, command);
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'deliver':
      return tamperWithMessage(world, draft, command);
    case 'configure':
      return changeSettings(world, draft, command.settings);
    case 'weather':
      return setRandomFaults(world, draft, command.strength);
    case 'edit':
      return setEdits(world, draft, command.edits);
    case 'mistake':
      return setBug(world, draft, command);
    default:
      command satisfies never;
  }
}

function sendClientRequest(world: World, draft: WorldDraft, request: RequestCommand): void {
  const { to, read, client, sequence } = request;
  const command = toLogCommand(request);
  if (command === null) return draft.refuse('not-a-command');
  const id = to === CURRENT_LEADER_ALIAS ? findLeader(world)?.id : to;
  if (id === undefined) return draft.refuse('no-leader');
  if (read !== undefined && !supportsReadMode(read, rulesOf(world)))
    return draft.refuse('capability-off');
  let body: ClientRequest = read === undefined ? { command } : { command, read };
  if (client !== undefined && sequence !== undefined) body = { ...body, client, sequence };
  runOnExistingServer(draft, id, (index, { status }) => {
    const exchange: ClientExchange = {
      id: draft.newExchangeId(),
      from: CLIENT_SENDER_ID,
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
    draft.emit({ kind: 'client-asked', call: exchange.id, node: id, ...body });
    if (exchange.held) draft.addExchange(exchange);
    else if (status === 'down')
      draft.replyWith(exchange, failedExchangeOutcome('connection-refused'));
    else deliverClientRequest(draft, exchange, index);
  });
}

/** Returns a client's command in the form that the log stores, or null if it is invalid. */
function toLogCommand({ command, foreign }: RequestCommand): string | null {
  if (foreign === true) return command;
  const parsed = parseKvCommand(command);
  return parsed.ok ? formatKvCommand(parsed.command) : null;
}

function setStream(
  draft: WorldDraft,
  { to, every }: Extract<SimulationCommand, { do: 'stream' }>,
): void {
  if (to !== CURRENT_LEADER_ALIAS && draft.indexOf(to) < 0) return draft.refuse('no-such-node', to);
  const isValid =
    every === null || (Number.isInteger(every) && isInRange(every, SETTING_LIMITS.every));
  if (!isValid) return draft.refuse('wrong-setting');
  draft.emit({ kind: 'stream-set', by: draft.by, to, every });
  draft.change({ stream: every === null ? null : { to, every, next: draft.now + every, sent: 0 } });
}

function changeSettings(
  world: World,
  draft: WorldDraft,
  changed: Partial<SimulationSettings>,
): void {
  const settings = { ...world.settings, ...changed };
  if (findInvalidSetting(settings) !== null) return draft.refuse('wrong-setting');
  draft.emit({ kind: 'settings-changed', by: draft.by, settings });
  draft.change({ settings });
}

/** Sets the strength of random faults. Strength 0 ends them, starts every node and repairs every link. */
function setRandomFaults(world: World, draft: WorldDraft, strength: number): void {
  if (!isInRange(strength, SETTING_LIMITS.strength)) return draft.refuse('wrong-setting');
  draft.emit({ kind: 'weather-set', by: draft.by, strength });
  if (strength > 0) {
    const next = nextFaultAt(world.seed, strength, draft.now);
    return draft.change({ weather: { strength, next } });
  }
  for (const { id, status } of world.servers) {
    if (status === 'down') restartProcess(world, draft, id);
    if (status === 'paused') resumeProcess(draft, id);
  }
  if (world.cuts.length > 0) healAllLinks(draft);
  draft.change({ weather: null });
}

function setEdits(world: World, draft: WorldDraft, edits: LineEdits): void {
  const isEmpty = Object.keys(edits).length === 0;
  const changed = { edits: isEmpty ? NO_EDITS : edits };
  try {
    rulesOf({ ...world, ...changed });
  } catch {
    return draft.refuse('unreadable-line');
  }
  draft.emit({ kind: 'lines-edited', by: draft.by, edits });
  draft.change(changed);
}

function setBug(
  world: World,
  draft: WorldDraft,
  { mistake, node }: Extract<SimulationCommand, { do: 'mistake' }>,
): void {
  if (node !== null && draft.indexOf(node) < 0) return draft.refuse('no-such-node', node);
  if (mistake !== null && !isBugName(mistake)) return draft.refuse('no-such-mistake');
  draft.emit({ kind: 'mistake-set', by: draft.by, mistake, node });
  const ids = node === null ? world.servers.map(({ id }) => id) : [node];
  const others = Object.entries(world.oddities.mistakes).filter(([id]) => !ids.includes(id));
  const added = mistake === null ? [] : ids.map((id) => [id, mistake] as const);
  const mistakes = Object.fromEntries([...others, ...added]);
  draft.change({ oddities: { ...world.oddities, mistakes } });
}
