import type { Entry, LogIndexByNode, NodeId } from '../../core/raft/node.js';
import { UNKNOWN_SNAPSHOT_DATA } from '../../core/server/state-machine-state.js';
import {
  parseRecordedConfiguration,
  parseSnapshotContent,
  parseLogEntries,
  parseServerNames,
  parseVoters,
} from './parse-entries-and-members.js';
import {
  unwrapTypeName,
  fieldByNormalizedName,
  isPreCandidateRole,
  parseNonNegativeInteger,
  isParsedJsonObject,
  parseServerName,
  normalizeFieldName,
  parseRole,
  parseVotedFor,
  parseJsonInteger,
  type ParsedJsonObject,
} from './parse-json-fields.js';
import type { ParsedTraceLine } from './trace-builder.js';
import type { RecordedSnapshot } from './reconstruct-logs.js';
import { TIME_UNITS_PER_MS, parseTimestamp } from './parse-timestamps.js';
import type { TraceFieldName, TraceRpcReply, TraceRpcRequest, TraceNodeState } from './trace.js';

/** The part of a line that is about its server's state. */
export interface ParsedStateFields extends Pick<
  ParsedTraceLine,
  'changes' | 'snapshot' | 'rewrites' | 'hasUnreadableRole'
> {
  /** True if the term, commitIndex or log has a value that cannot be read. */
  readonly isDamaged?: boolean;
}

/**
 * Parses a recorded program's states and RPCs, and records which fields occur. Field names are those of Figure 2, in
 * any naming convention. An index of -1 shows that the program counts its log from 0, so its indexes are then increased
 * by 1.
 */
export class TraceStateAndRpcParser {
  readonly #recordedFields: Set<TraceFieldName>;
  /** The offset that converts the program's log indexes to the paper's, which start at 1. */
  #shift = 0;
  /** True if the program's logs begin with a dummy entry; undefined until a log shows it. */
  #hasDummy: boolean | undefined;

  constructor(recordedFields: Set<TraceFieldName>) {
    this.#recordedFields = recordedFields;
  }

  get countsFromZero(): boolean {
    return this.#shift === 1;
  }

  /** Parses a log index and converts it to the paper's numbering. */
  index(value: unknown): number | undefined {
    const index = parseJsonInteger(value);
    if (index === undefined) return undefined;
    if (index === -1) this.#shift = 1;
    return this.#toPaperIndex(index);
  }

  #toPaperIndex(index: number): number {
    return Math.max(0, index + this.#shift);
  }

  /**
   * Parses a request, or returns null if its kind is unknown. The kind is inferred from its fields, unless
   * `recordedPath` gives it.
   */
  request(raw: unknown, sender: NodeId | null, recordedPath?: unknown): TraceRpcRequest | null {
    if (!isParsedJsonObject(raw)) return null;
    const value = unwrapTypeName(raw);
    let path: TraceRpcRequest['path'] | null = null;
    let term: number | undefined;
    let from = sender;
    let lastIndex = 0;
    let lastTerm = 0;
    let commit = 0;
    let isPreVote = recordedPath === '/pre_vote';
    let snapshot: RecordedSnapshot | undefined;
    let entries: readonly Entry[] = [];
    for (const key in value) {
      const name = normalizeFieldName(key);
      const field = value[key];
      switch (name) {
        case 'term':
          term = parseNonNegativeInteger(field);
          break;
        case 'candidateid':
        case 'leaderid':
          path = name === 'leaderid' ? '/append_entries' : '/request_vote';
          from = parseServerName(field) ?? sender;
          break;
        case 'lastlogindex':
        case 'prevlogindex':
          path = name === 'prevlogindex' ? '/append_entries' : '/request_vote';
          lastIndex = this.index(field) ?? 0;
          this.#recordedFields.add(name === 'prevlogindex' ? 'prevLogIndex' : 'lastLogIndex');
          break;
        case 'lastlogterm':
        case 'prevlogterm':
          // Read a negative or invalid term as 0, because programs write various values when there is no previous
          // entry.
          lastTerm = parseNonNegativeInteger(field) ?? 0;
          this.#recordedFields.add(name === 'prevlogterm' ? 'prevLogTerm' : 'lastLogTerm');
          break;
        case 'entries':
          path = '/append_entries';
          entries = parseLogEntries(field) ?? [];
          break;
        case 'prevote':
          // A pre-vote, which only asks if a vote would be granted.
          isPreVote = field === true;
          break;
        case 'lastincludedindex':
          snapshot = this.snapshot(value);
          break;
        case 'leadercommit':
          commit = this.index(field) ?? 0;
          this.#recordedFields.add('leaderCommit');
          break;
      }
    }
    if (term === undefined || from === null) return null;
    if (recordedPath === '/timeout_now')
      return { path: recordedPath, body: { term, leaderId: from } };
    if (snapshot !== undefined) {
      const { lastIncludedTerm } = snapshot;
      if (lastIncludedTerm === undefined) return null;
      const content = { lastConfig: null, data: UNKNOWN_SNAPSHOT_DATA, ...snapshot };
      const body = { term, leaderId: from, ...content, lastIncludedTerm };
      return { path: '/install_snapshot', body };
    }
    if (path === null) return null;
    if (path === '/request_vote') {
      const body = { term, candidateId: from, lastLogIndex: lastIndex, lastLogTerm: lastTerm };
      return { path: isPreVote ? '/pre_vote' : path, body };
    }
    const previous = { prevLogIndex: lastIndex, prevLogTerm: lastTerm };
    return { path, body: { term, leaderId: from, ...previous, entries, leaderCommit: commit } };
  }

  /**
   * Parses a snapshot from a struct with Figure 13's field names, or from a plain index. Many programs write -1 while
   * they have no snapshot.
   */
  snapshot(raw: unknown): RecordedSnapshot | undefined {
    const value = isParsedJsonObject(raw) ? unwrapTypeName(raw) : { lastIncludedIndex: raw };
    const index = parseJsonInteger(fieldByNormalizedName(value, 'lastincludedindex'));
    if (index === undefined) return undefined;
    return { ...parseSnapshotContent(value), lastIncludedIndex: this.#toPaperIndex(index) };
  }

  /** Parses the fields of a server's state. `takenSnapshot` is a snapshot named elsewhere in the line. */
  state(raw: ParsedJsonObject, takenSnapshot?: RecordedSnapshot): ParsedStateFields {
    const changes: { -readonly [Field in keyof TraceNodeState]?: TraceNodeState[Field] } = {};
    let from: number | undefined;
    let log: unknown;
    let snapshot = takenSnapshot;
    let isDamaged = false;
    let hasUnreadableRole = false;
    for (const key in raw) {
      const value = raw[key];
      switch (normalizeFieldName(key)) {
        case 'role':
          changes.role = parseRole(value);
          hasUnreadableRole = value != null && changes.role === undefined;
          changes.isPreCandidate = isPreCandidateRole(value);
          break;
        case 'voters':
        case 'members':
        case 'configuration':
          Object.assign(
            changes,
            parseRecordedConfiguration(value) ?? { voters: parseVoters(value) },
          );
          break;
        case 'learners':
          changes.learners = parseServerNames(value);
          break;
        case 'lastincludedindex':
          snapshot = this.snapshot(raw);
          break;
        case 'snapshot':
          if (isParsedJsonObject(value)) snapshot = this.snapshot(value) ?? snapshot;
          break;
        case 'currentterm':
          changes.currentTerm = parseNonNegativeInteger(value);
          isDamaged ||= value != null && changes.currentTerm === undefined;
          break;
        case 'votedfor':
          changes.votedFor = parseVotedFor(value);
          break;
        case 'commitindex':
          changes.commitIndex = this.index(value);
          isDamaged ||= value != null && changes.commitIndex === undefined;
          break;
        case 'lastapplied':
          changes.lastApplied = this.index(value);
          break;
        case 'nextindex':
          changes.nextIndex = this.indexes(value);
          break;
        case 'matchindex':
          changes.matchIndex = this.indexes(value);
          break;
        case 'deadline':
          changes.deadline = parseTimestamp(value, TIME_UNITS_PER_MS.ms);
          break;
        case 'from':
          from = this.index(value);
          break;
        case 'log':
          log = value ?? [];
          break;
      }
    }
    const located = this.#locateEntries(log, from, snapshot);
    isDamaged ||= Array.isArray(log) && located.rewrites === undefined;
    return { changes, snapshot, isDamaged, hasUnreadableRole, ...located };
  }

  /**
   * Determines the log index at which a recorded list of entries begins. Some programs start the list with a dummy
   * entry, which stands for index 0 or for the snapshot's last entry.
   */
  #locateEntries(
    log: unknown,
    from: number | undefined,
    snapshot: RecordedSnapshot | undefined,
  ): ParsedStateFields {
    const all = parseLogEntries(log);
    if (all === undefined) return {};
    const [first] = all;
    const [head] = log as readonly unknown[];
    const startsAtZero = from === 0 || first?.term === 0;
    if (startsAtZero) this.#hasDummy = true;
    else if (from === undefined && first === undefined) this.#hasDummy = false;
    const headIndex = fieldByNormalizedName(
      isParsedJsonObject(head) && unwrapTypeName(head),
      'index',
    );
    const firstIndex = this.#toPaperIndex(parseNonNegativeInteger(headIndex) ?? -1);
    const isBlank = first?.command === '' && fieldByNormalizedName(head, 'command') === null;
    const looksLikeSnapshot =
      isBlank && (snapshot ? first.term === snapshot.lastIncludedTerm : firstIndex > 0);
    const isDummy = from === undefined ? (this.#hasDummy ?? looksLikeSnapshot) : startsAtZero;
    const entries = isDummy ? all.slice(1) : all;
    if (from !== undefined) return { rewrites: { from: Math.max(1, from), entries } };
    const snapshotTerm = isDummy ? (first?.term ?? 0) : 0;
    const showsStart = firstIndex > (snapshotTerm > 0 ? 0 : 1);
    const indexBeforeEntries = isDummy ? firstIndex : firstIndex - 1;
    const start = showsStart ? indexBeforeEntries : snapshot?.lastIncludedIndex;
    const rewrites = { from: (start ?? 0) + 1, entries, isWhole: start === undefined };
    if (start === undefined || snapshotTerm === 0) return { rewrites };
    const dummy = { lastIncludedIndex: start, lastIncludedTerm: snapshotTerm };
    return { rewrites, snapshot: { ...dummy, ...snapshot } };
  }

  /** Parses the reply to a request. Returns null if it shows neither acceptance nor rejection. */
  reply(raw: unknown, { path, body }: TraceRpcRequest): TraceRpcReply | null {
    if (!isParsedJsonObject(raw)) return null;
    const value = unwrapTypeName(raw);
    let recordedTerm: number | undefined;
    let accepted: unknown;
    for (const key in value) {
      const name = normalizeFieldName(key);
      if (name === 'term') recordedTerm = parseNonNegativeInteger(value[key]);
      else if (name === 'votegranted' || name === 'success') accepted = value[key];
    }
    const term = recordedTerm ?? 0;
    if (path === '/install_snapshot' || path === '/timeout_now') return { term };
    if (recordedTerm === undefined && accepted !== undefined)
      this.#recordedFields.add('replyWithoutTerm');
    if (typeof accepted === 'boolean') this.#recordedFields.add('res');
    // Some programs omit false values, so a missing field means a rejection if an earlier reply had the field.
    else if (accepted !== undefined || !this.#recordedFields.has('res')) return null;
    if (path !== '/append_entries') return { term, voteGranted: accepted === true };
    const matchIndex = accepted === true ? body.prevLogIndex + body.entries.length : 0;
    return { term, success: accepted === true, matchIndex };
  }

  /** Parses an index for each server, from an array or an object keyed by name. Returns undefined if there are none. */
  indexes(value: unknown): LogIndexByNode | undefined {
    if (typeof value !== 'object' || value === null) return undefined;
    const indexes: Record<NodeId, number> = {};
    for (const [key, raw] of Object.entries(value)) {
      const name = parseServerName(key);
      const index = parseJsonInteger(raw);
      if (name !== undefined && index !== undefined) indexes[name] = this.#toPaperIndex(index);
    }
    return Object.keys(indexes).length === 0 ? undefined : indexes;
  }
}
