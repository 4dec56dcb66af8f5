import type { Messages } from '../../../i18n/en/messages.js';
import { verbWords } from '../../../i18n/catalogs/verbs.js';
import { arrivalOf, type Exchange } from '../../../core/simulation/exchange.js';
import { endsOf, saysYes } from './message-words.js';

/** The key of each RPC's verbs in the language files. */
const VERBS = {
  '/request_vote': 'vote',
  '/append_entries': 'append',
  '/pre_vote': 'preVote',
  '/timeout_now': 'transfer',
  '/install_snapshot': 'snapshot',
  '/request': 'client',
} as const;

/** The meaning of a message as a verb, for example "grants its vote". */
export function wordOf(exchange: Exchange, { language }: Messages): string {
  const words = verbWords[language];
  const { path, phase, request, reply } = exchange;
  const verbs = words[VERBS[path]];
  if (phase === 'reply') {
    if (reply?.failure != null) return words.failure;
    return saysYes(exchange) ? verbs.yes : verbs.no;
  }
  if ('request' in verbs) return verbs.request;
  const count = 'entries' in request ? request.entries.length : 0;
  return count === 0 ? verbs.heartbeat : verbs.entries(count);
}

/** A message as a sentence: "S2 to S3: asks for a vote, term 2, arrives in 8 ms". */
export function inWords(exchange: Exchange, now: number, words: Messages): string {
  const verbs = verbWords[words.language];
  const [from, to] = endsOf(exchange);
  const word = wordOf(exchange, words);
  if (exchange.lost) return verbs.inWordsLost(from, to, word);
  const term = 'term' in exchange.request ? words.term(exchange.request.term) : '';
  const left = Math.max(0, Math.ceil(arrivalOf(exchange) - now));
  return verbs.inWords(from, to, word, term, left);
}
