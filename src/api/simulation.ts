import {
  capabilitiesValidator,
  commandValidatorFor,
  settingsValidator,
  withOptionalMembersField,
} from '../core/history/run-validators.js';
import { RUN_FILE_LIMITS } from '../core/history/run-file-limits.js';
import {
  numberRangeValidator,
  objectValidator,
  validatorWithDefault,
  integerRangeValidator,
} from '../core/history/json-validators.js';
import { configurationOf, termAt } from '../core/raft/node.js';
import { advanceWorldOneEvent, advanceWorldToTime } from '../core/simulation/advance-world.js';
import { applyUserCommand } from '../core/simulation/apply-command.js';
import { isInFlight, type Exchange } from '../core/simulation/exchange.js';
import { SETTING_LIMITS } from '../core/simulation/settings.js';
import {
  createWorld as createEngineWorld,
  findLeader,
  type World as EngineWorld,
} from '../core/simulation/world.js';
import type { RaftServer } from '../core/server/raft-server.js';
import { rejectUnknownFields, parseArgument } from './parse-argument.js';
import type { Entry, NodeState } from './node-state.js';
import { toNodeState } from './to-node-state.js';

export type { Entry, NodeState };

/** A range in ms, both ends included. */
export type Range = readonly [min: number, max: number];

/** The settings of a simulated cluster. Times are in ms. */
export interface Settings {
  /** The time between a leader's heartbeats. The default is 100. */
  readonly heartbeatInterval?: number;
  /** The range from which each election timeout is drawn. The default is `[150, 300]`. */
  readonly electionTimeout?: Range;
  /** The one-way delay of a message. The default is `[10, 25]`. */
  readonly latency?: Range;
  /** The fraction of messages that get lost, 0 to 0.9. 0 by default. */
  readonly loss?: number;
  /**
   * The number of applied entries after which a node takes a snapshot, if snapshots are enabled. The default is 20, and
   * 0 means never.
   */
  readonly snapshotAfter?: number;
  /** The most entries that a leader puts in one AppendEntries, from 1 to 100. The default is 100. */
  readonly entriesPerRequest?: number;
}

export interface WorldOptions {
  /** The same seed and the same commands give the same run. */
  readonly seed: number;
  /** The number of servers, from 1 to 9. The default is 3. */
  readonly nodes?: number;
  readonly settings?: Settings;
  /** Additions to Figure 2, such as `pre-vote`; none by default. */
  readonly capabilities?: readonly string[];
  /** The voters of the initial configuration. By default, all nodes vote. */
  readonly members?: readonly string[];
}

/** One server: its node, its process, and the keys and values that it has applied. */
export interface ServerState extends NodeState {
  readonly status: 'up' | 'paused' | 'down';
  readonly data: Readonly<Record<string, string>>;
  /** The index and term of the last entry that the snapshot replaces. Both are 0 if there is no snapshot. */
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: number;
  /**
   * The voters in the server's latest configuration. There is normally one set. Joint consensus has the old set and the
   * new set.
   */
  readonly voters: readonly (readonly string[])[];
  readonly learners: readonly string[];
}

/** A message in flight. */
export interface Message {
  readonly id: number;
  /** The sender: a server's ID, or `client`. */
  readonly from: string;
  readonly to: string;
  readonly path:
    | '/request_vote'
    | '/append_entries'
    | '/request'
    | '/pre_vote'
    | '/timeout_now'
    | '/install_snapshot';
  readonly kind: 'request' | 'reply';
  /** The JSON body; empty for a reply that only says that the call failed. */
  readonly body: Readonly<Record<string, unknown>>;
  /** The simulated time at which the message was sent, in ms. */
  readonly sentAt: number;
  readonly arrivesAt: number;
}

/** A command as in a run file, for example `{ do: 'kill', node: 'S1' }`. */
export interface Command {
  readonly do: string;
  readonly [field: string]: unknown;
}

/** A cluster with its network and its clock. It never changes: each call returns the next world. */
export interface World {
  /** The simulated time since the run began, in ms. */
  readonly time: number;
  /** The number of events so far. */
  readonly events: number;
  readonly servers: readonly ServerState[];
  readonly messages: readonly Message[];
  /** The leader with the highest term among the running servers, or null. */
  readonly leader: string | null;
  /** The world after its next event. */
  step(): World;
  /** The world after this many ms. */
  advance(ms: number): World;
  /** Returns the world after a command. If the command is invalid, throws a TypeError that says why. */
  dispatch(command: Command): World;
}

const worldOptionsValidator = rejectUnknownFields(
  withOptionalMembersField(
    objectValidator({
      seed: integerRangeValidator(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
      nodes: validatorWithDefault(3, integerRangeValidator(...SETTING_LIMITS.nodes)),
      settings: validatorWithDefault({}, settingsValidator),
      capabilities: validatorWithDefault([], capabilitiesValidator),
    }),
  ),
);

/** A cluster whose servers have just been started. Throws a TypeError that names each wrong option. */
export function createWorld(options: WorldOptions): World {
  const world = createEngineWorld(parseArgument('options', worldOptionsValidator, options));
  return wrapWorld(world, world.time);
}

/** Wraps an engine world in the public API. `time` can be later than its last event. */
function wrapWorld(world: EngineWorld, time: number): World {
  let servers: readonly ServerState[] | null = null;
  let messages: readonly Message[] | null = null;
  return {
    time,
    events: world.events,
    get servers() {
      return (servers ??= world.servers.map(toServerState));
    },
    get messages() {
      return (messages ??= world.exchanges.filter(isInFlight).map(toMessage));
    },
    leader: findLeader(world)?.id ?? null,
    step() {
      const next = advanceWorldOneEvent(world);
      return next === world ? this : wrapWorld(next, next.time);
    },
    advance(ms) {
      const until = time + parseArgument('ms', numberRangeValidator(0, RUN_FILE_LIMITS.time), ms);
      return wrapWorld(advanceWorldToTime(world, until), until);
    },
    dispatch(command) {
      const parsed = parseArgument('command', commandValidatorFor(world.servers.length), command);
      return wrapWorld(applyUserCommand(world, { at: time, command: parsed }), time);
    },
  };
}

function toServerState({ node, status, machine }: RaftServer): ServerState {
  const { voters, learners } = configurationOf(node);
  // A simulated server is never `unreachable`, so the public type omits that status.
  return {
    ...toNodeState(node),
    status: status === 'unreachable' ? 'down' : status,
    data: machine.toRecord(),
    lastIncludedIndex: node.log.start,
    lastIncludedTerm: termAt(node.log, node.log.start),
    voters: voters.map((set) => [...set]),
    learners: [...learners],
  };
}

function toMessage(exchange: Exchange): Message {
  const { id, path, reply } = exchange;
  const isReply = exchange.phase === 'reply' && reply !== null;
  const { sentAt, arrivesAt } = isReply ? reply : exchange;
  return {
    id,
    from: isReply ? exchange.to : exchange.from,
    to: isReply ? exchange.from : exchange.to,
    path,
    kind: isReply ? 'reply' : 'request',
    body: { ...(isReply ? reply.body : exchange.request) },
    sentAt,
    arrivesAt,
  };
}
