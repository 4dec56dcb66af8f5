import {
  configurationOf,
  hasFixedMembers,
  isAsking,
  roleOf,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../core/raft/node.js';
import { firstWhere } from '../../core/util/binary-search.js';
import { Log } from '../../core/raft/log.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { beginsCluster, serverOf, type World } from '../../core/simulation/world.js';
import type { EventName } from './trace.js';

/** An action of a process in an event, with the names of our own format (docs/your-own-run.md). */
interface Deed {
  readonly ev: EventName;
  readonly peer?: NodeId;
  readonly path?: string;
  readonly req?: unknown;
  readonly res?: object;
}

/** A line of our own format as an object. */
interface Line extends Deed {
  readonly t: number;
  readonly node: NodeId;
  readonly boot: number;
  /** Changes since this process's previous line. */
  readonly state?: Readonly<Record<string, unknown>>;
}

/** The latest written state of a process. */
interface Written {
  readonly boot: number;
  readonly state: Readonly<Record<string, unknown>>;
  readonly log: Log;
}

const NOTHING: Written = { boot: 0, state: {}, log: Log.empty };

/** Writes a simulated run as its nodes would have recorded it, from its consecutive worlds. */
export class TraceWriter {
  readonly #written = new Map<NodeId, Written>();
  #before: World | null = null;

  /** The lines for the event that led to this world. */
  linesOf(world: World): readonly string[] {
    const before = this.#before;
    this.#before = world;
    return world.servers.flatMap(({ id, node }) =>
      deedsOf(id, before, world).map((deed) => JSON.stringify(this.#line(deed, node, world))),
    );
  }

  #line(deed: Deed, node: RaftNode, { time: t, capabilities }: World): Line {
    const known = this.#written.get(node.id) ?? NOTHING;
    const isStart = deed.ev === 'start';
    const was = isStart ? { ...NOTHING, boot: known.boot + 1 } : known;
    const line = { t, node: node.id, boot: was.boot, ...deed };
    // Its last line reports its end.
    if (deed.ev === 'stop') return line;
    const is = stateOf(node, capabilities.length > 0);
    this.#written.set(node.id, { boot: was.boot, state: { ...was.state, ...is }, log: node.log });
    const news = Object.entries(is).filter(
      ([field, value]) => JSON.stringify(value) !== JSON.stringify(was.state[field]),
    );
    const state = {
      ...Object.fromEntries(news),
      ...(isStart || !isSameLog(node.log, was.log) ? rewritten(was.log, node.log) : {}),
    };
    return Object.keys(state).length === 0 ? line : { ...line, state };
  }
}

const isSameLog = (a: Log, b: Log) => a.length === b.length && a.start === b.start && a.extends(b);

/** The first changed index of a log, and the entries from there on. */
function rewritten(was: Log, is: Log): { readonly from: number; readonly log: readonly Entry[] } {
  if (is.start !== was.start) return { from: is.start + 1, log: [...is] };
  const last = Math.min(was.length, is.length);
  const from = firstWhere(
    is.start + 1,
    last + 1,
    (index) => !is.truncate(index).extends(was.truncate(index)),
  );
  return { from, log: is.slice(from) };
}

function stateOf(node: RaftNode, isBeyond: boolean): Readonly<Record<string, unknown>> {
  const { currentTerm, votedFor, commitIndex, lastApplied, electionTimer, leadership } = node;
  const { voters, learners } = configurationOf(node);
  return {
    role: isAsking(node) ? 'pre-candidate' : roleOf(node),
    currentTerm,
    votedFor,
    commitIndex,
    lastApplied,
    ...((isBeyond || !hasFixedMembers(node)) && { voters, learners }),
    ...(node.log.snapshot !== null && { snapshot: node.log.snapshot }),
    ...(electionTimer !== null && { deadline: electionTimer.deadline }),
    ...(leadership !== null && {
      nextIndex: leadership.nextIndex,
      matchIndex: leadership.matchIndex,
    }),
  };
}

/** The actions of a process in an event, including sent messages. */
function deedsOf(id: NodeId, before: World | null, world: World): readonly Deed[] {
  if (before === null || beginsCluster(world)) return [{ ev: 'start' }];
  const { event } = world;
  // The network makes the copy, not the sender.
  if (event.kind === 'command' && event.command.do === 'duplicate') return [];
  const { facts } = event;
  const done = facts.flatMap((fact) => ('node' in fact && fact.node === id ? fact : []));
  // A process that panics writes nothing more.
  if (done.some(({ kind }) => kind === 'panicked')) return [];
  const deed = deedOf(id, before, world, done);
  const sent = world.exchanges
    .filter((one) => one.from === id && one.id >= before.nextExchangeId && isRecorded(one))
    .sort((a, b) => a.id - b.id)
    .map((one): Deed => ({ ev: 'send', peer: one.to, ...requestOf(one) }));
  return deed === null ? sent : [deed, ...sent];
}

const isRecorded = ({ path }: Exchange) => path !== '/request';

/** Names the path where the fields alone would suggest another one. */
const requestOf = ({ path, request: req }: Exchange) =>
  path === '/pre_vote' || path === '/timeout_now' ? { path, req } : { req };

function deedOf(id: NodeId, before: World, world: World, done: readonly Fact[]): Deed | null {
  const kinds = new Set(done.map(({ kind }) => kind));
  if (kinds.has('killed') || kinds.has('wiped')) return { ev: 'stop' };
  if (kinds.has('restarted')) return { ev: 'start' };
  const due = dueIn(before, world);
  const is = serverOf(world, id)?.node;
  if (due !== undefined && isRecorded(due) && is !== undefined) {
    return arrival(due, world.event.facts, is);
  }
  if (kinds.has('election-started') || kinds.has('pre-vote-started')) return { ev: 'timeout' };
  if (kinds.has('snapshot-taken')) return { ev: 'snapshot' };
  const stored = done.find((fact) => fact.kind === 'entry-stored');
  if (stored !== undefined) return { ev: 'command', req: stored.command };
  if (kinds.has('stepped-down')) return { ev: 'other' };
  const isUnchanged = is === serverOf(before, id)?.node;
  return isUnchanged || world.event.kind === 'timer' ? null : { ev: 'other' };
}

/** The exchange whose message arrives in an event, on time or because the user delivered it. */
function dueIn({ exchanges }: World, { event }: World): Exchange | undefined {
  if (event.kind === 'message') return event.exchange;
  if (event.kind !== 'command' || event.command.do !== 'deliver') return undefined;
  const { exchange: due } = event.command;
  return exchanges.find(({ id }) => id === due);
}

/** The action of a node that receives the arriving message; null if the message was for another node or got lost. */
function arrival(exchange: Exchange, facts: readonly Fact[], node: RaftNode): Deed | null {
  const { phase, from, to, reply } = exchange;
  if (facts.some(({ kind }) => NEVER_CAME.includes(kind))) return null;
  if (phase === 'request' && to === node.id) {
    return {
      ev: 'request',
      peer: from,
      ...requestOf(exchange),
      res: answerOf(exchange, facts, node),
    };
  }
  return phase === 'reply' && from === node.id && reply?.status === 200
    ? { ev: 'reply', peer: to, ...requestOf(exchange), res: reply.body }
    : null;
}

const NEVER_CAME: readonly Fact['kind'][] = [
  'message-lost',
  'message-held',
  'call-refused',
  'call-failed',
];

/** The reply, even if its receiver no longer runs. */
function answerOf({ path }: Exchange, facts: readonly Fact[], { currentTerm: term }: RaftNode) {
  const says = (yes: Fact['kind']) => facts.some(({ kind }) => kind === yes);
  if (path === '/request_vote') return { term, voteGranted: says('vote-granted') };
  if (path === '/pre_vote') return { term, voteGranted: says('pre-vote-granted') };
  return path === '/append_entries' ? { term, success: says('append-accepted') } : { term };
}
