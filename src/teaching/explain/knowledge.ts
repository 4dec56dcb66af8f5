import type { RpcPath } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Exchange, Failure } from '../../core/simulation/exchange.js';
import { beginsCluster, serverOf, type World } from '../../core/simulation/world.js';
import { takenIn } from './event-exchange.js';
import { unheard, type Ear, type Known } from './knowledge-from-messages.js';
import { rpcs } from './rpcs.js';
import type { Chronicle } from '../../core/history/run-source.js';
import type { Moment } from '../../core/history/moment.js';

/** The cluster as one node knows it. */
export interface Knowledge {
  readonly node: NodeId;
  /**
   * The time in ms since which its messages are known. Before that, the node was down, or it is too long ago to
   * replay.
   */
  readonly since: number;
  /** True if the node received no messages before that. */
  readonly whole: boolean;
  readonly others: readonly Known[];
}

export const LISTEN = 4096;

/**
 * A node's knowledge at a moment, found by replaying its messages. A real Raft node does not store all of it, and
 * nothing of it survives a crash.
 */
export function knowledgeOf(run: Chronicle, branch: number, node: NodeId, upTo: Moment): Knowledge {
  const from = run.at(branch, Math.max(0, upTo.world.events - LISTEN));
  return listen(run, branch, from, nothingHeard(node, from.world), upTo);
}

/** Returns a `replayNodeKnowledge` that continues from its last result if the run has only grown. */
export function rememberedKnowledge(): typeof knowledgeOf {
  let last: { run: Chronicle; branch: number; moment: Moment; known: Knowledge } | null = null;
  return (run, branch, node, upTo) => {
    const since = upTo.world.events - (last?.moment.world.events ?? Infinity);
    const goesOn =
      last?.run === run &&
      last.branch === branch &&
      last.known.node === node &&
      since >= 0 &&
      since < LISTEN;
    const known =
      last !== null && goesOn
        ? listen(run, branch, last.moment, last.known, upTo)
        : knowledgeOf(run, branch, node, upTo);
    last = { run, branch, moment: upTo, known };
    return known;
  };
}

function listen(
  run: Chronicle,
  branch: number,
  from: Moment,
  before: Knowledge,
  upTo: Moment,
): Knowledge {
  let moment = from;
  let known = before;
  while (moment.world.events < upTo.world.events) {
    const next = run.next(branch, moment);
    known = hear(known, moment.world, next.world);
    moment = next;
  }
  return known;
}

/** A node that is down knows nothing. For a running node, earlier messages are unknown. */
function nothingHeard(node: NodeId, world: World): Knowledge {
  const { time, events, servers } = world;
  const isUp = serverOf(world, node)?.status !== 'down';
  const others = servers.filter(({ id }) => id !== node).map(({ id }) => unheard(id));
  return { node, since: time, whole: events === 0 || !isUp, others };
}

/** The knowledge after an event. If the node starts or stops, it is empty. */
function hear(known: Knowledge, before: World, world: World): Knowledge {
  const { node } = known;
  const now = serverOf(world, node);
  const isUp = now !== undefined && now.status !== 'down';
  const wasUp = serverOf(before, node)?.status !== 'down';
  if (isUp !== wasUp || beginsCluster(world)) {
    return { ...nothingHeard(node, world), whole: true };
  }
  if (!isUp) return known;
  const ear = { log: now.node.log, now: world.time };
  const exchange = takenIn(before, world);
  if (exchange?.phase === 'request' && exchange.to === node) {
    return of(known, exchange.from, (other) => hearRequest(other, exchange, ear));
  }
  if (exchange?.phase === 'reply' && exchange.from === node) {
    return of(known, exchange.to, (other) => hearReply(other, exchange, ear));
  }
  for (const fact of world.event.facts) {
    if (fact.kind !== 'call-failed' || fact.failure !== 'timed-out' || fact.from !== node) continue;
    return of(known, fact.to, (other) => hearNothing(other, 'timed-out', ear));
  }
  return known;
}

function of(known: Knowledge, id: NodeId, change: (other: Known) => Known): Knowledge {
  const others = known.others.map((other) => (other.id === id ? change(other) : other));
  return { ...known, others };
}

/** Updates the knowledge about the sender of a request. A delayed request about earlier times adds nothing. */
function hearRequest(known: Known, exchange: Exchange, ear: Ear): Known {
  const { sentAt } = exchange;
  return isOlder(sentAt, known)
    ? known
    : learn('request', heardAt(known, sentAt, ear), exchange, ear);
}

/** Updates the knowledge about the receiver of a request, once its reply arrives or the call fails. */
function hearReply(known: Known, exchange: Exchange, ear: Ear): Known {
  const { reply } = exchange;
  if (reply === null || isOlder(reply.sentAt, known)) return known;
  if (reply.failure !== null) return hearNothing(known, reply.failure, ear);
  return learn('reply', heardAt(known, reply.sentAt, ear), exchange, ear);
}

function hearNothing(known: Known, failure: Failure, { now }: Ear): Known {
  return { ...known, silent: { at: now, failure } };
}

const isOlder = (sentAt: number, { heard }: Known) => heard !== null && sentAt < heard.sentAt;

const heardAt = (known: Known, sentAt: number, { now }: Ear): Known => ({
  ...known,
  heard: { at: now, sentAt },
  silent: null,
});

/** Clients' commands tell nothing about a node. */
function learn(leg: 'request' | 'reply', known: Known, exchange: Exchange, ear: Ear): Known {
  return exchange.path === '/request' ? known : learnFrom(leg, known, exchange, ear);
}

function learnFrom<Path extends RpcPath>(
  leg: 'request' | 'reply',
  known: Known,
  exchange: Exchange<Path>,
  ear: Ear,
): Known {
  return rpcs[exchange.path][leg](known, exchange, ear);
}
