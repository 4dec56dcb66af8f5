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

/** How a program's own heartbeats differ from an AppendEntries with an empty list of entries. */
export interface HeartbeatForm {
  readonly route: string;
  /** The fields that replace the usual ones. Those that are undefined are not sent. */
  readonly fields: JsonObject;
}

/** A program's wire protocol: its routes, JSON format and extra fields. */
export interface Language extends NodeTraits {
  readonly dialect: Dialect;
  readonly entries: EntryFormat;
  readonly voteRoute: string;
  readonly appendRoute: string;
  /** The separate route for heartbeats, or null if they use `appendRoute`. */
  readonly heartbeatRoute: string | null;
  /** The form of all heartbeats, if it is special and must still check the log (`heartbeat-probes.ts`). */
  readonly heartbeatForm: HeartbeatForm | null;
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
  heartbeatForm: null,
  voteTags: {},
  appendTags: {},
  voteExtras: NO_EXTRA_REPLY_FIELDS,
  successExtras: NO_EXTRA_REPLY_FIELDS,
  rejectionExtras: NO_EXTRA_REPLY_FIELDS,
};

/**
 * Returns the route for a request. Without a `heartbeatForm`, a heartbeat route may ignore the log, so it is used only
 * with a prevLogIndex of 0.
 */
export function routeForRequest(request: RequestVote | AppendEntries, language: Language): string {
  if (!('entries' in request)) return language.voteRoute;
  const { appendRoute, heartbeatRoute, heartbeatForm } = language;
  if (request.entries.length > 0) return appendRoute;
  if (heartbeatForm !== null) return heartbeatForm.route;
  return request.prevLogIndex > 0 ? appendRoute : (heartbeatRoute ?? appendRoute);
}

export function encodeRequestBody(
  request: RequestVote | AppendEntries,
  { dialect, entries, voteTags, appendTags, heartbeatForm }: Language,
  addresses: readonly string[],
): JsonObject {
  return 'entries' in request
    ? {
        ...appendTags,
        ...writeAppendEntries(request, dialect, addresses, entries),
        ...(request.entries.length === 0 && heartbeatForm?.fields),
      }
    : { ...voteTags, ...writeRequestVote(request, dialect, addresses) };
}
