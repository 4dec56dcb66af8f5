import {
  COMMIT_FIELDS,
  fieldOf,
  parseBody,
  PRE_VOTE_FIELDS,
  senderNamedIn,
  UnreadableBodyError,
  type JsonObject,
} from './dialect.js';

/* Recognises the RPC in a node's request, under any route name. */

/** The routes that the user has named. */
export interface UserSpecifiedRoutes {
  /** The route that accepts a client's command. */
  readonly submit?: string | undefined;
  readonly vote?: string | undefined;
  readonly append?: string | undefined;
  readonly heartbeat?: string | undefined;
}

/** The kinds of request that a node sends. A `ping` only checks whether the peer is up. */
export type RequestKind = 'vote' | 'pre-vote' | 'append' | 'ping' | 'unknown';

const VOTE_FIELDS = ['candidateId', 'lastLogIndex', 'lastLogTerm'];
const APPEND_FIELDS = ['prevLogIndex', 'prevLogTerm', 'entries', ...COMMIT_FIELDS];
const REPLY_FIELDS = ['voteGranted', 'success'];

const PING_ROUTE = /(?<![a-z])(?:ping|health|ready|alive|heartbeat)/i;
export const HEARTBEAT_ROUTE_REGEX = /heart[_-]?beat/i;

export const withoutQuery = (route: string): string => route.replace(/\?.*/, '');

export function kindOfRequest(
  method: string,
  route: string,
  text: string,
  named: UserSpecifiedRoutes,
): RequestKind {
  const body = objectOrNull(text);
  const isPingRoute = PING_ROUTE.test(route);
  const hasTerm = body !== null && fieldOf(body, 'term') !== undefined;
  if (isPingRoute && !hasTerm) return 'ping';
  const rpc = method === 'POST' ? rpcOf(route, body ?? {}, named) : null;
  if (rpc === null) return isPingRoute ? 'ping' : 'unknown';
  if (body !== null && isPing(body)) return 'ping';
  const isPreVote =
    /pre[_-]?vote/i.test(route) || PRE_VOTE_FIELDS.some((name) => fieldOf(body ?? {}, name));
  return rpc === 'vote' && isPreVote ? 'pre-vote' : rpc;
}

/**
 * Identifies the RPC in a request. It checks the user's route options first, and then the body's fields. It falls back
 * to the route's name, because the body may omit fields with zero values.
 */
function rpcOf(
  route: string,
  body: JsonObject,
  named: UserSpecifiedRoutes,
): 'vote' | 'append' | null {
  const has = (names: readonly string[]) => names.some((name) => fieldOf(body, name) !== undefined);
  const isNamedAppend = route === named.append || route === named.heartbeat;
  const byOptions = onlyOne(route === named.vote, isNamedAppend);
  if (byOptions !== null || has(REPLY_FIELDS)) return byOptions;
  return (
    onlyOne(has(VOTE_FIELDS), has(APPEND_FIELDS)) ??
    onlyOne(/vote/i.test(route), /append/i.test(route) || HEARTBEAT_ROUTE_REGEX.test(route))
  );
}

function onlyOne(isVote: boolean, isAppend: boolean): 'vote' | 'append' | null {
  if (isVote === isAppend) return null;
  return isVote ? 'vote' : 'append';
}

/** Returns true for a body that no server would act on: it has a negative term, or neither a term nor a sender. */
function isPing(body: JsonObject): boolean {
  const term = fieldOf(body, 'term');
  const sender = senderNamedIn(body) ?? '';
  if (typeof term !== 'number') return Object.keys(body).length === 0;
  return term < 0 || (term === 0 && sender === '');
}

function objectOrNull(text: string): JsonObject | null {
  try {
    return parseBody(text);
  } catch (error) {
    if (error instanceof UnreadableBodyError) return null;
    throw error;
  }
}

/** Guesses routes for AppendEntries from the RequestVote route, the likeliest first. */
export function guessAppendRoutes(voteRoute: string): readonly string[] {
  const folder = voteRoute.slice(0, voteRoute.lastIndexOf('/') + 1);
  const [, r, separator, v] = /(r)equest([_-]?)(v)ote/i.exec(voteRoute) ?? ['', 'r', '_', 'v'];
  const alike = `${r === 'R' ? 'A' : 'a'}ppend${separator}${v === 'V' ? 'E' : 'e'}ntries`;
  const names = [alike, 'append', 'append_entries', 'append-entries', 'appendEntries'];
  return [...new Set(names)].map((name) => folder + name);
}
