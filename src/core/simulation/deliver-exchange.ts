import type { ServerInput } from '../server/raft-server.js';
import { deliverClientRequest } from './deliver-client-request.js';
import {
  failedExchangeOutcome,
  toMessageRef,
  type ExchangeOutcome,
  type WorldDraft,
} from './world-draft.js';
import {
  arrivalTimeOf,
  CLIENT_SENDER_ID,
  sentAtByCallerClock,
  type Exchange,
  type MessageLossReason,
} from './exchange.js';

/** Handles an exchange that is due: its message arrives or is lost, or its caller times out. */
export function deliverExchange(draft: WorldDraft, exchange: Exchange): void {
  const { phase, from, to, lost } = exchange;
  if (arrivalTimeOf(exchange) > draft.now) return timeOutCall(draft, exchange);
  if (lost !== null) return loseMessage(draft, exchange, lost);
  const receiver = draft.indexOf(phase === 'reply' ? from : to);
  const status = draft.servers[receiver]?.status;
  if (status === 'paused') holdMessage(draft, exchange);
  else if (phase === 'reply') deliverReply(draft, exchange, receiver);
  else if (status === 'up') deliverRequest(draft, exchange, receiver);
  else refuseConnection(draft, exchange);
}

/** Queues a message until its paused receiver resumes. */
function holdMessage(draft: WorldDraft, exchange: Exchange): void {
  draft.emit({ kind: 'message-held', ...toMessageRef(exchange) });
  draft.replaceExchange(exchange, { ...exchange, held: true });
}

/** Fails a request to a crashed process with "connection refused". */
function refuseConnection(draft: WorldDraft, exchange: Exchange): void {
  draft.emit({ kind: 'call-refused', ...toMessageRef(exchange) });
  draft.replyWith(exchange, failedExchangeOutcome('connection-refused'));
}

function deliverRequest(draft: WorldDraft, exchange: Exchange, callee: number): void {
  if (exchange.path === '/request') {
    draft.removeExchange(exchange);
    deliverClientRequest(draft, { ...exchange, phase: 'served' }, callee);
    return;
  }
  const { path, request } = exchange;
  const hadManualTimer = draft.hasManualTimer(callee);
  const result = draft.stepServer(callee, { kind: 'request', path, body: request } as ServerInput);
  if (hadManualTimer && result?.server.node.electionTimer && !draft.hasManualTimer(callee))
    reportTimerReset(draft, exchange);
  draft.replyWith(
    exchange,
    result?.reply == null
      ? failedExchangeOutcome('connection-reset')
      : { status: 200, body: result.reply, failure: null },
  );
}

/** Reports that a request has restarted a manually set timer, if it came from a leader. */
function reportTimerReset(draft: WorldDraft, exchange: Exchange): void {
  if (exchange.path !== '/append_entries' && exchange.path !== '/install_snapshot') return;
  const isHeartbeat = exchange.path === '/append_entries' && exchange.request.entries.length === 0;
  draft.emit({ kind: 'timer-reset', node: exchange.to, leader: exchange.from, isHeartbeat });
}

function deliverReply(draft: WorldDraft, exchange: Exchange, caller: number): void {
  draft.removeExchange(exchange);
  const { reply } = exchange;
  if (reply === null) return;
  if (reply.failure !== null) {
    draft.emit({ kind: 'call-failed', failure: reply.failure, ...toMessageRef(exchange) });
    relayForwardedReply(draft, exchange, failedExchangeOutcome(reply.failure));
    return;
  }
  if (exchange.path === '/request') return relayForwardedReply(draft, exchange, reply);
  const { to: from, path, request } = exchange;
  draft.stepServer(caller, {
    kind: 'reply',
    from,
    path,
    request,
    sentAt: sentAtByCallerClock(exchange),
    precedesAttempt: draft.usesSendOrder ? exchange.precedesAttempt : undefined,
    body: reply.body,
  } as ServerInput);
}

/** Passes the result of a forwarded command back to the client's original call. */
function relayForwardedReply(
  draft: WorldDraft,
  exchange: Exchange,
  outcome: ExchangeOutcome,
): void {
  if (exchange.onBehalfOf === null) return;
  draft.replyToCall(
    exchange.onBehalfOf,
    outcome.failure === null
      ? outcome
      : { status: 503, body: { error: 'unreachable', leader: exchange.to }, failure: null },
  );
}

/** Reports a lost message at the time it should have arrived. The caller keeps waiting until it times out. */
function loseMessage(draft: WorldDraft, exchange: Exchange, loss: MessageLossReason): void {
  draft.emit({ kind: 'message-lost', loss, ...toMessageRef(exchange) });
  if (exchange.abandoned) draft.removeExchange(exchange);
  else draft.replaceExchange(exchange, { ...exchange, phase: 'silent' });
}

function timeOutCall(draft: WorldDraft, exchange: Exchange): void {
  if (exchange.from === CLIENT_SENDER_ID) {
    draft.replyWith(exchange, failedExchangeOutcome('timed-out'));
    // Keep a request that is queued at a paused process, because the process will still read it after resuming.
    if (exchange.held) draft.addExchange({ ...exchange, abandoned: true });
    return;
  }
  draft.emit({ kind: 'call-failed', failure: 'timed-out', ...toMessageRef(exchange) });
  relayForwardedReply(draft, exchange, failedExchangeOutcome('timed-out'));
  if (exchange.phase === 'request')
    draft.replaceExchange(exchange, { ...exchange, abandoned: true });
  else draft.removeExchange(exchange);
}
