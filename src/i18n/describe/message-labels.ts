import type { AppendExchange, Exchange } from '../../core/simulation/exchange.js';
import type { World } from '../../core/simulation/world.js';
import { phrase, type PhrasesReturnedBy } from '../phrases.js';
import { commandInSentence } from '../short-command-formats.js';
import { nodeIn } from './phrase-parts.js';

/** Returns a short label for a message in flight, written from the sender's point of view. */
export function messageLabelPhrase(exchange: Exchange, world: World) {
  if (exchange.lost !== null) return phrase('lost');
  if (exchange.reply?.failure != null) return phrase('unreadable');
  return exchange.phase === 'reply' ? replyPhrase(exchange, world) : requestPhrase(exchange, world);
}

/** Returns a label for a reader who does not know about logs yet, and perhaps not about terms either. */
export function beginnerLabelPhrase(exchange: Exchange, world: World, knowsTerms: boolean) {
  const usual = messageLabelPhrase(exchange, world);
  if (exchange.path !== '/append_entries') return usual;
  const entry = exchange.request.entries.findLast(({ command }) => /^(SET|ADD|DEL) /.test(command));
  const named = entry && { write: commandInSentence(entry.command) };
  switch (usual.text) {
    case 'store':
    case 'store-several':
      return named ? phrase('store-write', named) : phrase('asks-presence');
    case 'stored':
    case 'stored-several':
      return named ? phrase('stored-write', named) : phrase('present');
    case 'checks':
    case 'committed':
      return phrase('heartbeat');
    case 'matches':
      return phrase('received');
    case 'no-match':
      return phrase('missed-earlier');
    case 'leads':
      return knowsTerms ? usual : phrase('is-leader');
    case 'old-term':
      return knowsTerms ? usual : phrase('outdated');
    default:
      return usual;
  }
}

/** Returns a label that quotes the fields of a request's consistency check. */
export const consistencyCheckPhrase = ({ request }: AppendExchange) =>
  phrase('checks-entry', { index: request.prevLogIndex, term: request.prevLogTerm });

export type MessageLabelPhrase = PhrasesReturnedBy<{
  label: typeof beginnerLabelPhrase;
  quote: typeof consistencyCheckPhrase;
}>;

function requestPhrase(exchange: Exchange, world: World) {
  switch (exchange.path) {
    case '/request_vote':
      return phrase('asks-vote');
    case '/pre_vote':
      return phrase('asks-pre-vote');
    case '/append_entries': {
      const count = exchange.request.entries.length;
      if (count === 0) return heartbeatPhrase(exchange, world);
      return phrase(count === 1 ? 'store' : 'store-several', entryRangeOf(exchange));
    }
    case '/install_snapshot':
      return phrase('snapshot');
    case '/timeout_now':
      return phrase('take-over');
    case '/request':
      return phrase('forwarded');
  }
}

const entryRangeOf = ({ request: { prevLogIndex, entries } }: AppendExchange) => ({
  first: prevLogIndex + 1,
  last: prevLogIndex + entries.length,
});

/** Returns true if the leader does not know yet whether the follower has the entry at prevLogIndex. */
const isProbe = ({ from, to, request }: AppendExchange, world: World): boolean =>
  (nodeIn(world, from)?.leadership?.matchIndex[to] ?? Infinity) < request.prevLogIndex;

/**
 * Labels a heartbeat by the first of its purposes that applies: announcing the leader, probing the log, or announcing a
 * commit.
 */
function heartbeatPhrase(exchange: AppendExchange, world: World) {
  const { from, to, request } = exchange;
  const { term, prevLogIndex, leaderCommit } = request;
  const receiver = nodeIn(world, to);
  if (receiver?.currentTerm !== term || receiver.leaderId !== from)
    return phrase('leads', { term });
  if (isProbe(exchange, world)) return phrase('checks', { index: prevLogIndex });
  const index = Math.min(leaderCommit, prevLogIndex);
  return index > receiver.commitIndex ? phrase('committed', { index }) : phrase('heartbeat');
}

function successPhrase(exchange: AppendExchange, world: World) {
  const { entries, prevLogIndex: index } = exchange.request;
  if (entries.length === 0)
    return isProbe(exchange, world) ? phrase('matches', { index }) : phrase('received');
  const range = entryRangeOf(exchange);
  const reported = exchange.reply?.body?.matchIndex ?? range.last;
  // With a bug, a reply can confirm less than its sender has stored.
  if (reported < range.last) return phrase('reports-match', { index: reported });
  return phrase(entries.length === 1 ? 'stored' : 'stored-several', range);
}

function replyPhrase(exchange: Exchange, world: World) {
  if (exchange.path === '/request')
    return phrase(exchange.reply?.status === 200 ? 'done' : 'failed');
  const isStale = (exchange.reply?.body?.term ?? 0) > exchange.request.term;
  switch (exchange.path) {
    case '/request_vote':
      return phrase(exchange.reply?.body?.voteGranted ? 'vote' : 'no-vote');
    case '/pre_vote':
      return phrase(exchange.reply?.body?.voteGranted ? 'pre-vote' : 'no-pre-vote');
    case '/append_entries':
      return exchange.reply?.body?.success
        ? successPhrase(exchange, world)
        : phrase(isStale ? 'old-term' : 'no-match');
    case '/install_snapshot':
      return phrase(isStale ? 'old-term' : 'snapshot-received');
    case '/timeout_now':
      return phrase(isStale ? 'old-term' : 'take-over-received');
  }
}
