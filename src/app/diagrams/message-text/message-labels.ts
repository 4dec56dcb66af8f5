import type { Words } from '../../../i18n/en/words.js';
import { shortCommand } from '../../../i18n/short-command-formats.js';
import type {
  ExchangePath,
  ExchangeBodiesByPath,
  Exchange,
} from '../../../core/simulation/exchange.js';

/** The two lines beside a message: its HTTP form and its meaning. */
export interface MessageLabel {
  readonly http: string;
  readonly meaning: string;
}

type MessageWords = Words['messages'];

interface RpcWording<Request, Reply> {
  /** The meaning of the request and of its reply. */
  readonly request: (words: MessageWords, request: Request) => string;
  readonly reply: (words: MessageWords, reply: Reply, request: Request) => string;
  /** The reply's field that says yes or no. Without one, the status or the term decides. */
  readonly successField?: keyof Reply & string;
}

const WORDING_BY_PATH: {
  readonly [Path in ExchangePath]: RpcWording<
    ExchangeBodiesByPath[Path]['request'],
    ExchangeBodiesByPath[Path]['reply']
  >;
} = {
  '/request_vote': {
    request: (words, { term, lastLogIndex, lastLogTerm }) =>
      words.vote(term, lastLogIndex, lastLogTerm),
    reply: (words, { term }) => words.reply(term),
    successField: 'voteGranted',
  },
  '/append_entries': {
    request: (words, { entries, term, prevLogIndex }) => {
      const [first, ...more] = entries;
      if (first === undefined) return words.heartbeat(term);
      const summary =
        shortCommand(first.command) + (more.length === 0 ? '' : ` ${words.andMore(more.length)}`);
      return words.entries(summary, prevLogIndex);
    },
    reply: (words, { term, success, matchIndex }, request) => {
      if (success)
        return request.entries.length === 0 ? words.reply(term) : words.matches(matchIndex);
      return term > request.term ? words.staleTerm(term) : words.noMatch(request.prevLogIndex);
    },
    successField: 'success',
  },
  '/pre_vote': {
    request: (words, { term, lastLogIndex, lastLogTerm }) =>
      words.vote(term, lastLogIndex, lastLogTerm),
    reply: (words, { term }) => words.reply(term),
    successField: 'voteGranted',
  },
  '/timeout_now': {
    request: (words, { term }) => words.transfer(term),
    reply: (words, { term }) => words.reply(term),
  },
  '/install_snapshot': {
    request: (words, { lastIncludedIndex }) => words.snapshot(lastIncludedIndex),
    reply: (words, { term }) => words.reply(term),
  },
  '/request': {
    request: (words, { command }) => words.forwarded(shortCommand(command)),
    reply: (words, _, { command }) => words.forwarded(shortCommand(command)),
  },
};

export function messageLabelOf<Path extends ExchangePath>(
  exchange: Exchange<Path>,
  { messages }: Words,
): MessageLabel {
  const { path, phase, request, reply } = exchange;
  const wording = WORDING_BY_PATH[path];
  if (phase !== 'reply' || reply === null) {
    return { http: `POST ${path}`, meaning: wording.request(messages, request) };
  }
  if (reply.failure !== null) {
    const { refused, reset } = messages;
    return { http: reply.failure === 'connection-refused' ? refused : reset, meaning: path };
  }
  const { status, body } = reply;
  const { successField } = wording;
  const bodyText =
    successField === undefined ? '' : ` { ${successField}: ${String(body[successField])} }`;
  return { http: `${status}${bodyText}`, meaning: wording.reply(messages, body, request) };
}

/** True if the reply in flight is positive. */
export function hasPositiveReply<Path extends ExchangePath>({
  path,
  request,
  reply,
}: Exchange<Path>): boolean {
  if (reply === null || reply.failure !== null) return false;
  const { successField } = WORDING_BY_PATH[path];
  if (successField !== undefined) return reply.body[successField] === true;
  const isStale = 'term' in request && 'term' in reply.body && reply.body.term > request.term;
  return reply.status === 200 && !(path === '/install_snapshot' && isStale);
}

/** Sender and receiver of the message in flight. */
export function senderAndReceiver({
  phase,
  from,
  to,
}: Exchange): readonly [from: string, to: string] {
  return phase === 'reply' ? [to, from] : [from, to];
}
