import type { RpcPath } from '../../../core/raft/messages.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Exchange, ExchangeFailure } from '../../../core/simulation/exchange.js';
import { startsNewCluster, findServer, type World } from '../../../core/simulation/world.js';
import { findReceivedExchange } from '../find-exchange-of-event.js';
import {
  emptyPeerKnowledge,
  type ReceiverLogAndTime,
  type MessageTimes,
  type PeerKnowledge,
} from './knowledge-from-messages.js';
import { RPC_INTERPRETERS } from './rpc-interpreters.js';
import { updateSendOrder, type SendOrder } from './send-order.js';
import type { RunSource } from '../../../core/history/run-source.js';
import type { Moment } from '../../../core/history/moment.js';

/** The cluster as one node knows it. */
export interface NodeKnowledge {
  readonly node: NodeId;
  /**
   * The time in ms since which its messages are known. Before that, the node was down, or it is too long ago to
   * replay.
   */
  readonly since: number;
  /** True if no message from before `since` is missing from this knowledge. */
  readonly isComplete: boolean;
  readonly others: readonly PeerKnowledge[];
  /** The replay needs this to recognize a message that a newer one has overtaken. */
  readonly sendOrder: SendOrder;
}

export const MAX_KNOWLEDGE_REPLAY_EVENTS = 4096;

/**
 * A node's knowledge at a moment, found by replaying its messages. A real Raft node does not store all of it, and
 * nothing of it survives a crash.
 */
export function replayNodeKnowledge(
  run: RunSource,
  branch: number,
  node: NodeId,
  upTo: Moment,
): NodeKnowledge {
  const from = run.at(branch, Math.max(0, upTo.world.events - MAX_KNOWLEDGE_REPLAY_EVENTS));
  return replayMessages(run, branch, from, emptyKnowledge(node, from.world), upTo);
}

/** Returns a `replayNodeKnowledge` that continues from its last result if the run has only grown. */
export function createNodeKnowledgeCache(): typeof replayNodeKnowledge {
  let last: { run: RunSource; branch: number; moment: Moment; known: NodeKnowledge } | null = null;
  return (run, branch, node, upTo) => {
    const newEvents = upTo.world.events - (last?.moment.world.events ?? Infinity);
    const canContinue =
      last?.run === run &&
      last.branch === branch &&
      last.known.node === node &&
      newEvents >= 0 &&
      newEvents < MAX_KNOWLEDGE_REPLAY_EVENTS;
    const known =
      last !== null && canContinue
        ? replayMessages(run, branch, last.moment, last.known, upTo)
        : replayNodeKnowledge(run, branch, node, upTo);
    last = { run, branch, moment: upTo, known };
    return known;
  };
}

function replayMessages(
  run: RunSource,
  branch: number,
  from: Moment,
  before: NodeKnowledge,
  upTo: Moment,
): NodeKnowledge {
  let moment = from;
  let knowledge = before;
  while (moment.world.events < upTo.world.events) {
    const next = run.next(branch, moment);
    const sendOrder = updateSendOrder(knowledge.sendOrder, next.world, knowledge.node);
    knowledge = { ...applyEvent(knowledge, moment.world, next.world), sendOrder };
    moment = next;
  }
  return knowledge;
}

/** Creates the initial knowledge for a replay. It is complete only at the start of the run or if the node is down. */
function emptyKnowledge(node: NodeId, world: World): NodeKnowledge {
  const { time, events, servers } = world;
  const isUp = findServer(world, node)?.status !== 'down';
  const others = servers.filter(({ id }) => id !== node).map(({ id }) => emptyPeerKnowledge(id));
  const sendOrder = updateSendOrder(new Map(), world, node);
  return { node, since: time, isComplete: events === 0 || !isUp, others, sendOrder };
}

/** The knowledge after an event. If the node starts or stops, it is empty. */
function applyEvent(knowledge: NodeKnowledge, before: World, world: World): NodeKnowledge {
  const { node, sendOrder } = knowledge;
  const server = findServer(world, node);
  const isUp = server !== undefined && server.status !== 'down';
  const wasUp = findServer(before, node)?.status !== 'down';
  if (isUp !== wasUp || startsNewCluster(world)) {
    return { ...emptyKnowledge(node, world), isComplete: true };
  }
  if (!isUp) return knowledge;
  const receiver = { log: server.node.log, now: world.time };
  const exchange = findReceivedExchange(before, world);
  if (exchange?.phase === 'request' && exchange.to === node) {
    return updatePeer(knowledge, exchange.from, (other) =>
      applyMessage(other, 'request', exchange, receiver, sendOrder),
    );
  }
  if (exchange?.phase === 'reply' && exchange.from === node) {
    return updatePeer(knowledge, exchange.to, (other) =>
      applyMessage(other, 'reply', exchange, receiver, sendOrder),
    );
  }
  for (const fact of world.event.facts) {
    if (fact.kind !== 'call-failed' || fact.failure !== 'timed-out' || fact.from !== node) continue;
    return updatePeer(knowledge, fact.to, (other) => applyFailure(other, 'timed-out', receiver));
  }
  return knowledge;
}

function updatePeer(
  knowledge: NodeKnowledge,
  id: NodeId,
  change: (other: PeerKnowledge) => PeerKnowledge,
): NodeKnowledge {
  const others = knowledge.others.map((other) => (other.id === id ? change(other) : other));
  return { ...knowledge, others };
}

/** Updates the knowledge about the sender of a message. A message that a newer one has overtaken adds nothing. */
function applyMessage(
  peer: PeerKnowledge,
  leg: 'request' | 'reply',
  exchange: Exchange,
  receiver: ReceiverLogAndTime,
  sendOrder: SendOrder,
): PeerKnowledge {
  const reply = leg === 'reply' ? exchange.reply : null;
  const { sentAt } = reply ?? exchange;
  const heard = { at: receiver.now, sentAt, sentInEvent: sendOrder.get(exchange.id) ?? 0 };
  if (peer.heard !== null && wasSentBefore(heard, peer.heard)) return peer;
  if (reply?.failure) return applyFailure(peer, reply.failure, receiver);
  // A forwarded client request reveals nothing about the peer's state, so the known state keeps its age.
  if (exchange.path === '/request') return { ...peer, silent: null };
  return learnFromRpc(leg, { ...peer, heard, silent: null }, exchange, receiver);
}

function applyFailure(
  peer: PeerKnowledge,
  failure: ExchangeFailure,
  { now }: ReceiverLogAndTime,
): PeerKnowledge {
  return { ...peer, silent: { at: now, failure } };
}

const wasSentBefore = (a: MessageTimes, b: MessageTimes): boolean =>
  a.sentAt === b.sentAt ? a.sentInEvent < b.sentInEvent : a.sentAt < b.sentAt;

function learnFromRpc<Path extends RpcPath>(
  leg: 'request' | 'reply',
  peer: PeerKnowledge,
  exchange: Exchange<Path>,
  receiver: ReceiverLogAndTime,
): PeerKnowledge {
  return RPC_INTERPRETERS[exchange.path][leg](peer, exchange, receiver);
}
