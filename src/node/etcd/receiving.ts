import { isYes } from '../../external/judge/known.js';
import { hasTerm } from '../../external/judge/logs.js';
import { Log } from '../../core/raft/log.js';
import type { RaftReply, RaftRequest } from '../../core/raft/messages.js';
import type { RaftNode } from '../../core/raft/node.js';
import { followersOf } from '../../core/raft/quorum.js';
import type { State } from '../../external/traces/trace.js';
import type { Account } from './member-steps.js';
import { nextAfter, replyOf } from './bodies.js';
import type { Call } from './calls.js';
import type { Open } from './step-buffer.js';
import type { Message } from './messages.js';
import { applies, givesUp } from './own-steps.js';

/** Several requests can share one reply, so `arrives` is given only for the last of them. */
export function handles(
  account: Account,
  call: Call,
  message: Pick<Message, 'term' | 'reject'>,
  arrives: number | null,
): void {
  const { exchange, request } = call;
  const reply = replyOf(request, message, account.node.currentTerm);
  // Replies travel in their own stream, so one can be seen after the member has entered a later term.
  if (reply.term < account.node.currentTerm) return;
  const fits = () => !isYes(reply) || continues(account.node.log, request);
  // Its rejection was replaced by the reply to a later request.
  if (arrives === null && !fits()) return;
  const knows = request.path === '/pre_vote' ? 0 : request.body.term;
  if (!fits() || reply.term > Math.max(knows, account.node.currentTerm)) account.restate();
  if (!fits() || reply.term < account.node.currentTerm) return;
  const step = receives(account, call, reply, installed(account.node, request));
  if (arrives !== null) {
    call.reply = reply;
    step.answers.push({ exchange, status: 200, body: reply, arrives });
  }
  applies(account);
}

export function receives(
  account: Account,
  { exchange, from: peer, request, message }: Call,
  reply: RaftReply | null,
  state: Partial<State>,
): Open {
  const input = { kind: 'request', exchange, from: peer, ...request } as const;
  const isHeartbeat = message.type === 'Heartbeat';
  return account.take({ event: 'request', peer, request, reply, state, isHeartbeat }, input);
}

const continues = (log: Log, { path, body }: RaftRequest) =>
  path !== '/append_entries' ||
  body.prevLogIndex < log.start ||
  hasTerm(log, body.prevLogIndex, body.prevLogTerm);

/** etcd installs a snapshot only if its log lacks the last entry. */
function installed({ log, commitIndex }: RaftNode, { path, body }: RaftRequest): Partial<State> {
  if (path !== '/install_snapshot') return {};
  const { term: _, leaderId: __, ...snapshot } = body;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  return { log: index <= commitIndex || hasTerm(log, index, term) ? log : Log.of([], snapshot) };
}

export function hears(account: Account, call: Call, state: Partial<State>): void {
  const { exchange, to: peer, request, reply } = call;
  if (reply === null) return;
  const input = { kind: 'reply', exchange, from: peer, status: 200, body: reply } as const;
  // A removed server's copies no longer count.
  const { node } = account;
  const counts = followersOf(node).includes(peer) || reply.term > node.currentTerm;
  account.take(
    counts ? { event: 'reply', peer, request, reply, state } : { event: 'other' },
    input,
  );
  givesUp(account);
  applies(account);
}

/** A leader's indexes after a reply. It goes back only while it searches for the point at which the logs match. */
export function steppedBack({ node, disk }: Account, reply: Message): Partial<State> {
  const { leadership, currentTerm } = node;
  const { type, reject, from, term } = reply;
  const searches = term === currentTerm && leadership?.matchIndex[from] === 0;
  if (type !== 'AppResp' || !reject || !searches) return {};
  const next = Math.min(nextAfter(reply, disk), leadership.nextIndex[from] ?? Infinity);
  return { nextIndex: { ...leadership.nextIndex, [from]: next } };
}
