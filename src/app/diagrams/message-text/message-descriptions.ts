import type { Words } from '../../../i18n/en/words.js';
import { arrivalTimeOf, type Exchange } from '../../../core/simulation/exchange.js';
import { senderAndReceiver, hasPositiveReply } from './message-labels.js';

/** The key of each RPC's verbs in the language files. */
const VERB_KEY_BY_PATH = {
  '/request_vote': 'vote',
  '/append_entries': 'append',
  '/pre_vote': 'preVote',
  '/timeout_now': 'transfer',
  '/install_snapshot': 'snapshot',
  '/request': 'client',
} as const;

/** The meaning of a message as a verb, for example "grants its vote". */
export function messageVerbPhrase(
  exchange: Exchange,
  { messageDescriptions: words }: Words,
): string {
  const { path, phase, request, reply } = exchange;
  const verbs = words[VERB_KEY_BY_PATH[path]];
  if (phase === 'reply') {
    if (reply?.failure != null) return words.failure;
    return hasPositiveReply(exchange) ? verbs.yes : verbs.no;
  }
  if ('request' in verbs) return verbs.request;
  const count = 'entries' in request ? request.entries.length : 0;
  return count === 0 ? verbs.heartbeat : verbs.entries(count);
}

/** A message as a sentence: "S2 to S3: asks for a vote, term 2, arrives in 8 ms". */
export function describeMessageInFlight(exchange: Exchange, now: number, words: Words): string {
  const verbs = words.messageDescriptions;
  const [from, to] = senderAndReceiver(exchange);
  const verb = messageVerbPhrase(exchange, words);
  if (exchange.lost) return verbs.inWordsLost(from, to, verb);
  const term = 'term' in exchange.request ? words.term(exchange.request.term) : '';
  const remainingMs = Math.max(0, Math.ceil(arrivalTimeOf(exchange) - now));
  return verbs.inWords(from, to, verb, term, remainingMs);
}
