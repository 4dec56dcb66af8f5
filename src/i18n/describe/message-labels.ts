import type { AppendExchange, Exchange } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';
import { nodeIn } from './phrase-parts.js';

/** The message in flight in two or three words, as its sender would say it. */
export function messageLabelPhrase(exchange: Exchange, world: World) {
  if (exchange.lost !== null) return phrase('lost');
  if (exchange.reply?.failure != null) return phrase('unreadable');
  return exchange.phase === 'reply' ? replyPhrase(exchange) : requestPhrase(exchange, world);
}

export type MessageLabelPhrase = PhrasesReturnedBy<{ label: typeof messageLabelPhrase }>;

function requestPhrase(exchange: Exchange, world: World) {
  switch (exchange.path) {
    case '/request_vote':
      return phrase('asks-vote', { candidate: exchange.from });
    case '/pre_vote':
      return phrase('asks-pre-vote');
    case '/append_entries': {
      const count = exchange.request.entries.length;
      return count > 0 ? phrase('store', { count }) : heartbeatPhrase(exchange, world);
    }
    case '/install_snapshot':
      return phrase('snapshot');
    case '/timeout_now':
      return phrase('take-over');
    case '/request':
      return phrase('forwarded');
  }
}

/** A heartbeat is named after the first thing in it that is news. */
function heartbeatPhrase({ from, to, request }: AppendExchange, world: World) {
  const { term, prevLogIndex, leaderCommit } = request;
  const receiver = nodeIn(world, to);
  if (receiver?.currentTerm !== term || receiver.leaderId !== from)
    return phrase('leads', { term });
  const matchIndex = nodeIn(world, from)?.leadership?.matchIndex[to] ?? prevLogIndex;
  if (matchIndex < prevLogIndex) return phrase('checks', { index: prevLogIndex });
  const index = Math.min(leaderCommit, prevLogIndex);
  return index > receiver.commitIndex ? phrase('committed', { index }) : phrase('heartbeat');
}

function replyPhrase(exchange: Exchange) {
  if (exchange.path === '/request')
    return phrase(exchange.reply?.status === 200 ? 'done' : 'failed');
  const isStale = (exchange.reply?.body?.term ?? 0) > exchange.request.term;
  switch (exchange.path) {
    case '/request_vote':
      return exchange.reply?.body?.voteGranted
        ? phrase('vote', { candidate: exchange.from })
        : phrase('no-vote');
    case '/pre_vote':
      return phrase(exchange.reply?.body?.voteGranted ? 'pre-vote' : 'no-pre-vote');
    case '/append_entries': {
      if (!exchange.reply?.body?.success) return phrase(isStale ? 'old-term' : 'no-match');
      const count = exchange.request.entries.length;
      return count > 0 ? phrase('stored', { count }) : phrase('received');
    }
    case '/install_snapshot':
    case '/timeout_now':
      return phrase(isStale ? 'old-term' : 'received');
  }
}
