import { deepEqual } from 'fast-equals';
import { hasFactPurpose } from '../../core/history/fact-traits.js';
import { crashedNodeOf } from '../../core/history/fault-facts.js';
import {
  configurationOf,
  hasFixedMembers,
  isPreCandidate,
  roleOf,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { binarySearch } from '../../core/util/binary-search.js';
import { Log } from '../../core/raft/log.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { startsNewCluster, findServer, type World } from '../../core/simulation/world.js';
import type { TraceEventName } from './trace.js';

/** An action of a process in an event, with the names of our own format (docs/reference/recordings.md). */
interface Action {
  readonly ev: TraceEventName;
  readonly peer?: NodeId;
  readonly path?: string;
  readonly req?: unknown;
  readonly res?: object;
}

/** A line of our own format as an object. */
interface TraceLine extends Action {
  readonly t: number;
  readonly node: NodeId;
  readonly boot: number;
  readonly cluster: number;
  /** Changes since this process's previous line. */
  readonly state?: Readonly<Record<string, unknown>>;
}

/** The latest written state of a process. */
interface WrittenState {
  readonly boot: number;
  readonly state: Readonly<Record<string, unknown>>;
  readonly log: Log;
}

const NOTHING_WRITTEN: WrittenState = { boot: 0, state: {}, log: Log.empty };

/** Writes a simulated run as its nodes would have recorded it, from its consecutive worlds. */
export class SimulationTraceWriter {
  readonly #written = new Map<NodeId, WrittenState>();
  #before: World | null = null;
  #cluster = 0;

  /** The lines for the event that led to this world. */
  linesOf(world: World): readonly string[] {
    const before = this.#before;
    this.#before = world;
    if (before === null || startsNewCluster(world)) this.#cluster++;
    return world.servers.flatMap(({ id, node }) =>
      actionsOf(id, before, world).map((action) => JSON.stringify(this.#line(action, node, world))),
    );
  }

  #line(action: Action, node: RaftNode, { time: t, capabilities }: World): TraceLine {
    const known = this.#written.get(node.id) ?? NOTHING_WRITTEN;
    const isStart = action.ev === 'start';
    const previous = isStart ? { ...NOTHING_WRITTEN, boot: known.boot + 1 } : known;
    const line = { t, node: node.id, boot: previous.boot, cluster: this.#cluster, ...action };
    // A `stop` line carries no state.
    if (action.ev === 'stop') return line;
    const current = recordedStateOf(node, capabilities.length > 0);
    this.#written.set(node.id, {
      boot: previous.boot,
      state: { ...previous.state, ...current },
      log: node.log,
    });
    const changedFields = Object.entries(current).filter(
      ([field, value]) => !deepEqual(value, previous.state[field]),
    );
    const state = {
      ...Object.fromEntries(changedFields),
      ...(isStart || !isSameLog(node.log, previous.log) ? logDiff(previous.log, node.log) : {}),
    };
    return Object.keys(state).length === 0 ? line : { ...line, state };
  }
}

const isSameLog = (a: Log, b: Log) => a.length === b.length && a.start === b.start && a.extends(b);

/** The first changed index of a log, and the entries from there on. */
function logDiff(
  previous: Log,
  current: Log,
): { readonly from: number; readonly log: readonly Entry[] } {
  if (current.start !== previous.start) return { from: current.start + 1, log: [...current] };
  const last = Math.min(previous.length, current.length);
  const from = binarySearch(
    current.start + 1,
    last + 1,
    (index) => !current.truncate(index).extends(previous.truncate(index)),
  );
  return { from, log: current.slice(from) };
}

function recordedStateOf(
  node: RaftNode,
  hasCapabilities: boolean,
): Readonly<Record<string, unknown>> {
  const { currentTerm, votedFor, commitIndex, lastApplied, electionTimer, leadership } = node;
  const { voters, learners } = configurationOf(node);
  return {
    role: isPreCandidate(node) ? 'pre-candidate' : roleOf(node),
    currentTerm,
    votedFor,
    commitIndex,
    lastApplied,
    ...((hasCapabilities || !hasFixedMembers(node)) && { voters, learners }),
    ...(node.log.snapshot !== null && { snapshot: node.log.snapshot }),
    ...(electionTimer !== null && { deadline: electionTimer.deadline }),
    ...(leadership !== null && {
      nextIndex: leadership.nextIndex,
      matchIndex: leadership.matchIndex,
    }),
  };
}

/** The actions of a process in an event, including sent messages. */
function actionsOf(id: NodeId, before: World | null, world: World): readonly Action[] {
  if (before === null || startsNewCluster(world)) return [{ ev: 'start' }];
  const { event } = world;
  // Record nothing for a duplicated message, because the network makes the copy and the sender does not.
  if (event.kind === 'command' && event.command.do === 'duplicate') return [];
  const { facts } = event;
  const ownFacts = facts.flatMap((fact) => ('node' in fact && fact.node === id ? fact : []));
  // A process that panics writes nothing more.
  if (ownFacts.some(({ kind }) => kind === 'panicked')) return [];
  const action = mainActionOf(id, before, world, ownFacts);
  const sent = world.exchanges
    .filter(
      (exchange) =>
        exchange.from === id && exchange.id >= before.nextExchangeId && isRecorded(exchange),
    )
    .sort((a, b) => a.id - b.id)
    .map((exchange): Action => ({ ev: 'send', peer: exchange.to, ...requestOf(exchange) }));
  return action === null ? sent : [action, ...sent];
}

const isRecorded = ({ path }: Exchange) => path !== '/request';

/** Returns a request's trace fields. Adds `path` for PreVote and TimeoutNow, whose bodies resemble other RPCs. */
const requestOf = ({ path, request: req }: Exchange) =>
  path === '/pre_vote' || path === '/timeout_now' ? { path, req } : { req };

function mainActionOf(
  id: NodeId,
  before: World,
  world: World,
  ownFacts: readonly Fact[],
): Action | null {
  const kinds = new Set(ownFacts.map(({ kind }) => kind));
  if (ownFacts.some((fact) => crashedNodeOf(fact) === id)) return { ev: 'stop' };
  if (kinds.has('restarted')) return { ev: 'start' };
  const due = arrivingExchange(before, world);
  const current = findServer(world, id)?.node;
  if (due !== undefined && isRecorded(due) && current !== undefined) {
    return receiveAction(due, world.event.facts, current);
  }
  if (kinds.has('election-started') || kinds.has('pre-vote-started')) return { ev: 'timeout' };
  if (kinds.has('snapshot-taken')) return { ev: 'snapshot' };
  const stored = ownFacts.find((fact) => fact.kind === 'entry-stored');
  if (stored !== undefined) return { ev: 'command', req: stored.command };
  if (kinds.has('stepped-down')) return { ev: 'other' };
  const isUnchanged = current === findServer(before, id)?.node;
  return isUnchanged || world.event.kind === 'timer' ? null : { ev: 'other' };
}

/** The exchange whose message arrives in an event, on time or because the user delivered it. */
function arrivingExchange({ exchanges }: World, { event }: World): Exchange | undefined {
  if (event.kind === 'message') return event.exchange;
  if (event.kind !== 'command' || event.command.do !== 'deliver') return undefined;
  const { exchange: due } = event.command;
  return exchanges.find(({ id }) => id === due);
}

/** The action of a node that receives the arriving message; null if the message was for another node or got lost. */
function receiveAction(exchange: Exchange, facts: readonly Fact[], node: RaftNode): Action | null {
  const { phase, from, to, reply } = exchange;
  if (facts.some((fact) => hasFactPurpose(fact, 'fails delivery'))) return null;
  if (phase === 'request' && to === node.id) {
    return {
      ev: 'request',
      peer: from,
      ...requestOf(exchange),
      res: replyOf(exchange, facts, node),
    };
  }
  return phase === 'reply' && from === node.id && reply?.status === 200
    ? { ev: 'reply', peer: to, ...requestOf(exchange), res: reply.body }
    : null;
}

/** Reconstructs a node's reply from the event's facts, which works even if the caller has crashed. */
function replyOf({ path }: Exchange, facts: readonly Fact[], { currentTerm: term }: RaftNode) {
  const hasFact = (wanted: Fact['kind']) => facts.some(({ kind }) => kind === wanted);
  if (path === '/request_vote') return { term, voteGranted: hasFact('vote-granted') };
  if (path === '/pre_vote') return { term, voteGranted: hasFact('pre-vote-granted') };
  return path === '/append_entries' ? { term, success: hasFact('append-accepted') } : { term };
}
