import type { AppendEntries, RequestVote } from '../../core/raft/messages.js';
import {
  DEFAULT_DIALECT,
  TEXT_COMMAND_ENTRY_FORMAT,
  writeAppendEntries,
  writeRequestVote,
  type Dialect,
  type EntryFormat,
  type JsonObject,
} from '../dialect/dialect.js';
import type { NodeTraits } from './node-under-test.js';
import { NO_EXTRA_REPLY_FIELDS, type ExtraReplyFieldsBuilder } from './reply-extras.js';

/** A program's wire protocol: its routes, JSON format and extra fields. */
export interface Language extends NodeTraits {
  readonly dialect: Dialect;
  readonly entries: EntryFormat;
  readonly voteRoute: string;
  readonly appendRoute: string;
  /** The separate route for heartbeats, or null if they use `appendRoute`. */
  readonly heartbeatRoute: string | null;
  /** Constant fields beyond Figure 2, such as `"preVote": false` or `"type": "AppendEntries"`. */
  readonly voteTags: JsonObject;
  readonly appendTags: JsonObject;
  readonly voteExtras: ExtraReplyFieldsBuilder;
  readonly successExtras: ExtraReplyFieldsBuilder;
  /**
   * The extra fields of a rejected AppendEntries, such as a conflict index. They are learned from a node with an empty
   * log. These values are safe for any follower to send, because they make the leader retry from the first entry.
   */
  readonly rejectionExtras: ExtraReplyFieldsBuilder;
}

export const DEFAULT_WIRE_PROTOCOL: Language = {
  dialect: DEFAULT_DIALECT,
  entries: TEXT_COMMAND_ENTRY_FORMAT,
  commands: 'hidden',
  refusesCommands: false,
  unknownHints: [],
  voteRoute: '/request_vote',
  appendRoute: '/append_entries',
  heartbeatRoute: null,
  voteTags: {},
  appendTags: {},
  voteExtras: NO_EXTRA_REPLY_FIELDS,
  successExtras: NO_EXTRA_REPLY_FIELDS,
  rejectionExtras: NO_EXTRA_REPLY_FIELDS,
};

/**
 * Returns the route for a request. A heartbeat route may ignore the log, so it is used only for requests with no
 * entries and a prevLogIndex of 0.
 */
export function routeForRequest(request: RequestVote | AppendEntries, language: Language): string {
  if (!('entries' in request)) return language.voteRoute;
  const concernsLog = request.entries.length > 0 || request.prevLogIndex > 0;
  return concernsLog ? language.appendRoute : (language.heartbeatRoute ?? language.appendRoute);
}

export function encodeRequestBody(
  request: RequestVote | AppendEntries,
  { dialect, entries, voteTags, appendTags }: Language,
  addresses: readonly string[],
): JsonObject {
  return 'entries' in request
    ? { ...appendTags, ...writeAppendEntries(request, dialect, addresses, entries) }
    : { ...voteTags, ...writeRequestVote(request, dialect, addresses) };
}
