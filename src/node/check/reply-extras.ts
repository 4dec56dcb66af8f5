import { isDeepStrictEqual } from 'node:util';
import type { AppendEntries, RequestVote } from '../../core/raft/messages.js';
import { normalizeName, type JsonObject } from '../dialect/dialect.js';

/*
 * Many nodes add fields to their replies, such as matchIndex or ConflictIndex, and depend on them as leaders. The
 * checker's servers imitate the node's own replies.
 */

/** The state of a server's log when it replies. */
export interface LogSummary {
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly commitIndex: number;
}

/** The fields beyond Figure 2 in the reply to `request` from the server with this id and log. */
export type ExtraReplyFieldsBuilder = (
  request: RequestVote | AppendEntries,
  id: unknown,
  log?: LogSummary,
) => JsonObject;

export const NO_EXTRA_REPLY_FIELDS: ExtraReplyFieldsBuilder = () => ({});

export interface ReplySample {
  readonly request: RequestVote | AppendEntries;
  readonly reply: JsonObject;
}

const FIGURE_2_FIELDS = new Set(['term', 'success', 'votegranted']);
const SENDER_FIELD = /id$|^(?:from|src|sender|node|server|peer|follower|voter)$/;

const extraFieldsOf = ({ reply }: ReplySample) =>
  Object.entries(reply).filter(([name]) => !FIGURE_2_FIELDS.has(normalizeName(name)));

/** Returns the numbers in a request from which an extra reply field may be derived. */
function numbersOf(request: RequestVote | AppendEntries): readonly number[] {
  if (!('entries' in request)) return [request.term];
  const { term, prevLogIndex, entries } = request;
  return [term, prevLogIndex, entries.length, prevLogIndex + entries.length];
}

/**
 * Infers from two sample replies how to generate the node's extra reply fields. For example, a field that grew by as
 * much as prevLogIndex is derived from prevLogIndex. A field that follows no number in `numbersOf` is constant.
 *
 * Each of those numbers must change by a different amount between the samples. `ownId` is the id of the node that
 * replied.
 */
export function inferExtraReplyFields(
  first: ReplySample,
  second: ReplySample,
  ownId: unknown,
): ExtraReplyFieldsBuilder {
  const [before, after] = [numbersOf(first.request), numbersOf(second.request)];
  const extras = extraFieldsOf(first);
  return (request, id) => {
    const numbers = numbersOf(request);
    const valueOf = (name: string, value: unknown) => {
      if (value === ownId && SENDER_FIELD.test(normalizeName(name))) return id;
      if (typeof value !== 'number') return value;
      const change = Number(second.reply[name]) - value;
      const followed = before.findIndex((number, i) => (after[i] ?? 0) - number === change);
      return value + (numbers[followed] ?? 0) - (before[followed] ?? 0);
    };
    return Object.fromEntries(extras.map(([name, value]) => [name, valueOf(name, value)]));
  };
}

/** The log that a node had in the first probes: none for a vote, and one that ends with the request for entries. */
function logInFirstProbes(request: RequestVote | AppendEntries): LogSummary {
  if (!('entries' in request)) return { lastIndex: 0, lastTerm: 0, commitIndex: 0 };
  const lastIndex = request.prevLogIndex + request.entries.length;
  return { lastIndex, lastTerm: request.term, commitIndex: 0 };
}

const LOG_PARTS = ['lastIndex', 'lastTerm', 'commitIndex'] as const;

/**
 * Corrects the fields that describe the node's log, although they seemed to be constant or to follow the request. The
 * node had `log` when it gave the sample, and each part of it must differ from the first probes by another amount.
 */
export function followOwnLog(
  usual: ExtraReplyFieldsBuilder,
  sample: ReplySample,
  log: LogSummary,
): ExtraReplyFieldsBuilder {
  const [expected, assumed] = [usual(sample.request, null), logInFirstProbes(sample.request)];
  const followed = extraFieldsOf(sample).flatMap(([name, value]) => {
    const error = Number(value) - Number(expected[name]);
    const part = LOG_PARTS.find((one) => log[one] - assumed[one] === error);
    return typeof value === 'number' && part !== undefined ? { name, part } : [];
  });
  return (request, id, ownLog = logInFirstProbes(request)) => {
    const fields = usual(request, id);
    const corrected = followed.map(({ name, part }) => [
      name,
      Number(fields[name]) + ownLog[part] - logInFirstProbes(request)[part],
    ]);
    return { ...fields, ...Object.fromEntries(corrected) };
  };
}

/**
 * Returns the names of the extra fields that `build` gets wrong for a sample. It ignores sentences, which are meant for
 * people.
 */
export function findUnexplainedFields(
  sample: ReplySample,
  build: ExtraReplyFieldsBuilder,
  ownId: unknown,
): readonly string[] {
  const built = build(sample.request, ownId);
  return extraFieldsOf(sample).flatMap(([name, value]) => {
    const isSentence = typeof value === 'string' && value.includes(' ');
    return isSentence || isDeepStrictEqual(value, built[name]) ? [] : name;
  });
}

/**
 * Imitates one rejection, for requests with the same prevLogIndex. A field that has its `usual` value goes on following
 * the request and the sender. The others describe the follower's log, and are copied.
 */
export function copyHints(
  model: ReplySample,
  usual: ExtraReplyFieldsBuilder,
  ownId: unknown,
): ExtraReplyFieldsBuilder {
  const usualForModel = usual(model.request, ownId);
  return (request, id) =>
    Object.fromEntries(
      extraFieldsOf(model).map(([name, value]) => [
        name,
        value === usualForModel[name] ? usual(request, id)[name] : value,
      ]),
    );
}
