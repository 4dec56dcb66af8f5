import type { Input } from '../raft/messages.js';
import { serveClient } from './client.js';
import { failed, messageRef, type Draft } from './world-draft.js';
import { arrivalOf, CLIENT, type Exchange, type Loss } from './exchange.js';

/** Handles an exchange that is due: its message arrives or is lost, or its caller times out. */
export function deliver(draft: Draft, exchange: Exchange): void {
  const { phase, from, to, lost } = exchange;
  if (arrivalOf(exchange) > draft.now) return giveUp(draft, exchange);
  if (lost !== null) return lose(draft, exchange, lost);
  const taker = draft.indexOf(phase === 'reply' ? from : to);
  const status = draft.servers[taker]?.status;
  if (status === 'paused') hold(draft, exchange);
  else if (phase === 'reply') deliverReply(draft, exchange, taker);
  else if (status === 'up') deliverRequest(draft, exchange, taker);
  else refuseCall(draft, exchange);
}

/** A frozen process reads nothing; its messages queue up. */
function hold(draft: Draft, exchange: Exchange): void {
  draft.tell({ kind: 'message-held', ...messageRef(exchange) });
  draft.replace(exchange, { ...exchange, held: true });
}

/** A crashed process refuses connections. */
function refuseCall(draft: Draft, exchange: Exchange): void {
  draft.tell({ kind: 'call-refused', ...messageRef(exchange) });
  draft.replyWith(exchange, failed('connection-refused'));
}

function deliverRequest(draft: Draft, exchange: Exchange, callee: number): void {
  if (exchange.path === '/request') {
    draft.take(exchange);
    serveClient(draft, { ...exchange, phase: 'served' }, callee);
    return;
  }
  const { path, request } = exchange;
  const served = draft.serve(callee, { kind: 'request', path, body: request } as Input & {
    kind: 'request';
  });
  draft.replyWith(
    exchange,
    served?.reply == null
      ? failed('connection-reset')
      : { status: 200, body: served.reply, failure: null },
  );
}

function deliverReply(draft: Draft, exchange: Exchange, caller: number): void {
  draft.take(exchange);
  const { reply } = exchange;
  if (reply === null) return;
  if (reply.failure !== null) {
    draft.tell({ kind: 'call-failed', failure: reply.failure, ...messageRef(exchange) });
    passOn(draft, exchange, failed(reply.failure));
    return;
  }
  if (exchange.path === '/request') {
    passOn(draft, exchange, reply);
    return;
  }
  const { to, path, request, sentAt } = exchange;
  draft.serve(caller, {
    kind: 'reply',
    from: to,
    path,
    request,
    sentAt,
    body: reply.body,
  } as Input & { kind: 'reply' });
}

/** Passes the result of a forwarded command to the call that it was made for. */
function passOn(draft: Draft, exchange: Exchange, outcome: ReturnType<typeof failed>): void {
  if (exchange.onBehalfOf === null) return;
  draft.answer(
    exchange.onBehalfOf,
    outcome.failure === null
      ? outcome
      : { status: 503, body: { error: 'unreachable', leader: exchange.to }, failure: null },
  );
}

/** A lost message is noticed when it should have arrived; its caller keeps waiting. */
function lose(draft: Draft, exchange: Exchange, by: Loss): void {
  draft.tell({ kind: 'message-lost', loss: by, ...messageRef(exchange) });
  if (exchange.abandoned) draft.take(exchange);
  else draft.replace(exchange, { ...exchange, phase: 'silent' });
}

function giveUp(draft: Draft, exchange: Exchange): void {
  if (exchange.from === CLIENT) {
    draft.replyWith(exchange, failed('timed-out'));
    // A frozen process will still read the messages in its queue.
    if (exchange.held) draft.put({ ...exchange, abandoned: true });
    return;
  }
  draft.tell({ kind: 'call-failed', failure: 'timed-out', ...messageRef(exchange) });
  passOn(draft, exchange, failed('timed-out'));
  if (exchange.phase === 'request') draft.replace(exchange, { ...exchange, abandoned: true });
  else draft.take(exchange);
}
