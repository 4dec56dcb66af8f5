import type { AppendEntries, RequestVote } from '../../../core/raft/messages.js';
import {
  readAppendReply,
  readVoteReply,
  toDialectServerId,
  type JsonObject,
} from '../../dialect/dialect.js';
import { encodeRequestBody, routeForRequest, type Language } from '../language.js';
import type { NodeProcess } from '../node-process.js';
import { NoReplyError, TESTED_SERVER } from '../node-under-test.js';
import { probeTexts } from './probe-texts.js';

/** Runs `use` with a fresh process, and then stops it. */
export type WithFreshNode = <T>(use: (node: NodeProcess) => Promise<T>) => Promise<T>;

/** The terms used in probes. They are far apart, so that the node's own elections do not catch up. */
export const [FIRST_TERM, SECOND_TERM] = [1000, 2000];

export interface ProbeResult {
  readonly request: RequestVote | AppendEntries;
  /** The request as it was on the wire. */
  readonly body: JsonObject;
  readonly reply: JsonObject;
  readonly term: number;
  readonly isAccepted: boolean;
  /** The request and the reply, for the report. */
  readonly transcript: string;
}

/** Thrown for a reply that a node could have given without understanding the request. */
export class InconclusiveProbeError extends Error {
  constructor(sentence: string, ...probes: readonly ProbeResult[]) {
    super([sentence, ...probes.map(({ transcript }) => transcript)].join('\n'));
  }
}

export type ProbeFailure = InconclusiveProbeError | NoReplyError;

export const isProbeFailure = (result: unknown): result is ProbeFailure =>
  result instanceof InconclusiveProbeError || result instanceof NoReplyError;

/** Resolves with a failure instead of rejecting with it. */
export const catchProbeFailure = <T>(promise: Promise<T>): Promise<T | ProbeFailure> =>
  promise.catch((error: unknown) => (isProbeFailure(error) ? error : Promise.reject(error)));

/**
 * Tries each guess and returns the first success, or else the most informative failure. It stops at a missing route or
 * a timeout, which a different body cannot fix.
 */
export async function firstSuccessfulGuess<Guess, T>(
  guesses: readonly Guess[],
  attempt: (guess: Guess) => Promise<T>,
): Promise<T | ProbeFailure> {
  const failures: ProbeFailure[] = [];
  for (const guess of guesses) {
    const result = await catchProbeFailure(attempt(guess));
    if (!isProbeFailure(result)) return result;
    failures.push(result);
    if (result instanceof NoReplyError && ['no-route', 'timed-out'].includes(result.reason)) break;
  }
  // Prefer a doubtful reply to a missing reply, because the node understood more of that request.
  return (
    failures.find((one) => one instanceof InconclusiveProbeError) ?? (failures[0] as ProbeFailure)
  );
}

/**
 * Sends a probe request and parses the reply. Set `mayOmitFalse` to read a missing result field as false, once a
 * positive reply has confirmed that field's name.
 */
export async function sendProbe(
  node: NodeProcess,
  language: Language,
  request: RequestVote | AppendEntries,
  { mayOmitFalse = false } = {},
): Promise<ProbeResult> {
  const route = routeForRequest(request, language);
  const body = encodeRequestBody(request, language, node.addresses);
  const sent = probeTexts.request(route, body);
  const read = (reply: JsonObject): ProbeResult => {
    const readReply = 'entries' in request ? readAppendReply : readVoteReply;
    const answer = readReply(reply, mayOmitFalse);
    const isAccepted = 'success' in answer ? answer.success : answer.voteGranted;
    const transcript = `${sent}\n${probeTexts.reply(reply)}`;
    return { request, body, reply, term: answer.term, isAccepted, transcript };
  };
  try {
    return await node.call(route, body, read);
  } catch (error) {
    if (!(error instanceof NoReplyError)) throw error;
    throw new NoReplyError(error.reason, `${error.message}\n${sent}`);
  }
}

/**
 * Throws an `InconclusiveProbeError` unless the node reads the term field. Its replies can show that, even if the second
 * still has the first request's term. So can `own`, a request of the same kind from the node itself. A wrong term is then
 * a bug, which the test cases report.
 */
export function assertNodeReadsTermField(
  first: ProbeResult,
  second: ProbeResult,
  own: JsonObject | undefined,
): void {
  if (first.term >= SECOND_TERM) throw new InconclusiveProbeError(probeTexts.keepsState, first);
  const isUnderstood = own !== undefined && (second.isAccepted || hasSameFields(second.body, own));
  if (second.term < FIRST_TERM && !isUnderstood)
    throw new InconclusiveProbeError(probeTexts.ignoresTerm, second);
}

const hasSameFields = (a: JsonObject, b: JsonObject): boolean =>
  Object.keys({ ...a, ...b }).every((name) => typeof a[name] === typeof b[name]);

export const ownIdOf = (node: NodeProcess, { dialect }: Language): string | number =>
  toDialectServerId(TESTED_SERVER, dialect, node.addresses);
