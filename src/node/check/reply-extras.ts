import type { AppendEntries, RequestVote } from '../../core/raft/messages.js';
import { normalizeName, type JsonObject } from '../dialect/dialect.js';

/*
 * Many nodes add fields to their replies, such as matchIndex or ConflictIndex, and depend on them as leaders. The
 * checker's servers imitate the node's own replies.
 */

/** The fields beyond Figure 2 in the reply to `request` from the server with this id. */
export type ExtraReplyFieldsBuilder = (
  request: RequestVote | AppendEntries,
  id: unknown,
) => JsonObject;

export const NO_EXTRA_REPLY_FIELDS: ExtraReplyFieldsBuilder = () => ({});

export interface ReplySample {
  readonly request: RequestVote | AppendEntries;
  readonly reply: JsonObject;
}

const FIGURE_2_FIELDS = new Set(['term', 'success', 'votegranted']);
const SENDER_FIELD = /id$|^(?:from|src|sender|node|server|peer|follower|voter)$/;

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
  const extras = Object.entries(first.reply).filter(
    ([name]) => !FIGURE_2_FIELDS.has(normalizeName(name)),
  );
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
