import { lastLogTerm, termAt, type Entry, type Log, type NodeId } from '../../../core/raft/node.js';
import {
  parseNonNegativeInteger,
  parseJsonLine,
  isParsedJsonObject,
  parseServerName,
  memoizeBounded,
  parseRole,
  type ParsedJsonObject,
} from '../parse-json-fields.js';
import {
  EtcdLogReconstructor,
  type EtcdTraceEvent,
  type EtcdTraceMessage,
} from './etcd-log-reconstructor.js';
import { createDamageDetector } from '../damaged-lines.js';
import type { TraceBuilder } from '../trace-builder.js';
import { TraceStepAssembler } from '../step-assembler.js';
import type { TraceFormat } from '../trace-format.js';
import { TIME_UNITS_PER_MS, parseTimestamp } from '../parse-timestamps.js';
import type { TraceRpcReply, TraceRpcRequest, VoterSets } from '../trace.js';

/**
 * State traces of etcd-raft, built with `with_tla`. Each event contains the server's state. Messages contain the number
 * of entries, but not their content, which is taken from the leader of that term.
 */
export const etcdRaftTraceFormat: TraceFormat = {
  name: 'etcd',
  matchesLine: (line) => parseEvent(line) !== null,
  *read(lines, builder) {
    const parser = new EtcdTraceParser();
    const damageAt = createDamageDetector(lines, etcdRaftTraceFormat.matchesLine);
    for (const [i, line] of lines.entries()) {
      yield;
      const event = parseEvent(line);
      if (event !== null) {
        parser.addEvent(event, i + 1);
        continue;
      }
      const damage = resemblesEvent(line) ? 'damaged' : damageAt(i);
      if (damage === null) continue;
      builder.addUnreadableLine(i + 1, damage);
      parser.resetAfterGap();
    }
    for (const detail of ALWAYS_RECORDED) builder.recordedFields.add(detail);
    parser.flushTo(builder);
  },
};

const ALWAYS_RECORDED = [
  'res',
  'lastLogIndex',
  'lastLogTerm',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
] as const;

function resemblesEvent(line: string): boolean {
  const event = parseJsonLine(line)?.['event'];
  return isParsedJsonObject(event) && ('nid' in event || 'state' in event);
}

function parseEvent(line: string): EtcdTraceEvent | null {
  const fields = parseJsonLine(line);
  const event = fields?.['event'];
  if (fields === null || !isParsedJsonObject(event)) return null;
  const { name, nid, state, role, log, conf, msg } = event;
  if (!isParsedJsonObject(state)) return null;
  const node = parseServerName(nid);
  const term = parseNonNegativeInteger(state['term']);
  if (typeof name !== 'string' || node === undefined || term === undefined) return null;
  const vote = parseServerName(state['vote']);
  return {
    name,
    at: parseTimestamp(fields['ts'], TIME_UNITS_PER_MS.seconds) ?? 0,
    node,
    term,
    last: parseNonNegativeInteger(log) ?? 0,
    changes: {
      // Treat a pre-candidate as a follower, because it has not started a new term.
      role: role === 'StatePreCandidate' ? 'follower' : parseRole(role),
      currentTerm: term,
      votedFor: vote === undefined || vote === 'S0' ? null : vote,
      voters: parseConf(JSON.stringify(conf)),
      commitIndex: parseNonNegativeInteger(state['commit']),
    },
    message: isParsedJsonObject(msg) ? parseMessage(msg) : null,
  };
}

/** The voters, including the previous ones during a change; undefined if a server does not know them yet. */
const parseConf = memoizeBounded((conf: string | undefined): VoterSets | undefined => {
  const groups = conf === undefined ? null : (JSON.parse(conf) as unknown);
  if (!Array.isArray(groups)) return undefined;
  const voters = groups
    .map((group) => (Array.isArray(group) ? group.flatMap((id) => parseServerName(id) ?? []) : []))
    .filter((group) => group.length > 0);
  return voters.length === 0 ? undefined : voters;
});

function parseMessage(msg: ParsedJsonObject): EtcdTraceMessage | null {
  const [from, to] = [parseServerName(msg['from']), parseServerName(msg['to'])];
  const { type, reject } = msg;
  if (from === undefined || to === undefined || typeof type !== 'string') return null;
  const count = (field: string) => parseNonNegativeInteger(msg[field]) ?? 0;
  return {
    type,
    from,
    to,
    term: count('term'),
    index: count('index'),
    logTerm: count('logTerm'),
    entries: count('entries'),
    commit: count('commit'),
    reject: reject === true,
  };
}

/**
 * Combines etcd's trace events into steps. An event for a received message or a proposal holds the state before the
 * event. Every other event holds the state after it.
 */
class EtcdTraceParser {
  readonly #assembler = new TraceStepAssembler();
  #logs = new EtcdLogReconstructor();
  readonly #last = new Map<NodeId, EtcdTraceEvent>();

  flushTo(builder: TraceBuilder): void {
    this.#assembler.flushTo(builder);
  }

  /** Discards all reconstructed state after an unreadable line, which could have changed any server's log. */
  resetAfterGap(): void {
    this.#assembler.closeSteps();
    this.#logs = new EtcdLogReconstructor();
    this.#last.clear();
  }

  addEvent(event: EtcdTraceEvent, line: number): void {
    const { name, node, at, changes, message } = event;
    const last = this.#last.get(node);
    this.#last.set(node, event);
    const implicitStep = last === undefined ? null : this.#implicitStepKind(event, last);
    if (implicitStep !== null) this.#assembler.beginStep(line, { node, at, event: implicitStep });
    // Do not record a server's message to itself, because it never crosses the network.
    const isToSelf = message !== null && message.from === message.to;
    if (message !== null && !isToSelf) this.#addMessage(event, last, message, line);
    else if (name === 'InitState') {
      const rewrites = this.#logs.restart(event);
      this.#assembler.beginStep(line, { node, at, event: 'start', changes, rewrites });
    } else if (name === 'BecomeCandidate') {
      this.#assembler.beginStep(line, { node, at, event: 'timeout', changes });
    } else if (name === 'Replicate' || name === 'ChangeConf') {
      this.#assembler.beginStep(line, { node, at, event: 'command' }, changes);
    } else {
      this.#assembler.updateState(node, changes, this.#logs.resizeLog(event));
      if (name === 'Ready') this.#logs.recordDiskWrite(event);
    }
  }

  /**
   * Detects a step that begins without its own trace event, and returns its kind or null. Causes are new voters, a
   * leader that steps down (CheckQuorum), or an unrecorded message such as a rejected pre-vote.
   */
  #implicitStepKind(
    { name, term, changes }: EtcdTraceEvent,
    last: EtcdTraceEvent,
  ): 'other' | 'request' | null {
    // Begin no new step during startup, when a server reports the state from its disk in several events.
    if (name === 'InitState' || this.#assembler.currentEventOf(last.node) === 'start') return null;
    // Ignore a change from or to unknown voters, because restoring a snapshot replaces the server's whole state,
    // including the members.
    const isRestored = changes.voters === undefined || last.changes.voters === undefined;
    if (changes.voters !== last.changes.voters && !isRestored) return 'other';
    if (name !== 'BecomeFollower') return null;
    if (term === last.term) return last.changes.role === 'leader' ? 'other' : null;
    return last.name.startsWith('Receive') && last.message?.term === term ? null : 'request';
  }

  /** Records a sent or received message. */
  #addMessage(
    event: EtcdTraceEvent,
    last: EtcdTraceEvent | undefined,
    message: EtcdTraceMessage,
    line: number,
  ): void {
    const { name, node, at, changes, term } = event;
    const isReply = name.endsWith('Response');
    if (name.startsWith('Send') && isReply) {
      const isLate =
        last?.name.startsWith('Receive') === true && (last.message?.term ?? term) < term;
      this.#assembler.setReply(node, toReply(message, isLate));
      // Set votedFor from the reply, because etcd only records the vote after this event.
      const isVote = message.type === 'MsgVoteResp' && !message.reject;
      const after = isVote ? { ...changes, votedFor: message.to } : changes;
      this.#assembler.updateState(node, after, this.#logs.recordReply(event, message));
    } else if (name.startsWith('Send')) {
      this.#assembler.updateState(node, changes, this.#logs.resizeLog(event));
      const request = toRequest(message, this.#logs.recordSend(message), this.#logs.logOf(node));
      this.#assembler.addSend(line, { node, at, peer: message.to, request });
    } else if (isReply) {
      const request = inferRequest(message, node, term, this.#logs.logOf(node));
      const reply = toReply(message, message.term > term);
      const parsed = { node, at, event: 'reply', peer: message.from, request, reply } as const;
      this.#assembler.beginStep(line, parsed, changes);
    } else {
      const sent = this.#logs.recordReceive(event, message);
      const request = toRequest(message, sent, this.#logs.logOf(message.from));
      const parsed = { node, at, event: 'request', peer: message.from, request } as const;
      this.#assembler.beginStep(line, parsed, changes);
    }
  }
}

/** Converts an etcd request to the paper's form. Returns null for unknown kinds or unknown entries. */
function toRequest(
  message: EtcdTraceMessage,
  sent: readonly Entry[] | null,
  log: Log,
): TraceRpcRequest | null {
  const { type, from, term, index, logTerm, commit } = message;
  switch (type) {
    case 'MsgVote':
      return {
        path: '/request_vote',
        body: { term, candidateId: from, lastLogIndex: index, lastLogTerm: logTerm },
      };
    case 'MsgApp':
      return sent === null ? null : toAppendEntries(message, index, logTerm, sent);
    case 'MsgHeartbeat':
      // A heartbeat's commit index never exceeds what the receiver is known to have, so it can serve as prevLogIndex.
      return commit > log.length ? null : toAppendEntries(message, commit, termAt(log, commit), []);
    default:
      return null;
  }
}

const toAppendEntries = (
  { term, from, commit }: EtcdTraceMessage,
  prevLogIndex: number,
  prevLogTerm: number,
  entries: readonly Entry[],
): TraceRpcRequest => ({
  path: '/append_entries',
  body: { term, leaderId: from, prevLogIndex, prevLogTerm, entries, leaderCommit: commit },
});

/**
 * Converts an etcd reply to the paper's form. A reply to an outdated message counts as a rejection, even if etcd does
 * not flag it as one.
 */
function toReply(
  { type, term, reject, index }: EtcdTraceMessage,
  isLate: boolean,
): TraceRpcReply | null {
  const isPositive = !reject && !isLate;
  if (type === 'MsgVoteResp') return { term, voteGranted: isPositive };
  const isAppend = type === 'MsgAppResp' || type === 'MsgHeartbeatResp';
  return isAppend ? { term, success: isPositive, matchIndex: isPositive ? index : 0 } : null;
}

/** Reconstructs the request for a reply. The reply says only up to which index the log matches. */
function inferRequest(
  { type, term, index }: EtcdTraceMessage,
  node: NodeId,
  currentTerm: number,
  log: Log,
): TraceRpcRequest | null {
  // Assume that the request had the reply's term, unless that is later than the caller's own term.
  const requestTerm = Math.min(term, currentTerm);
  if (type === 'MsgVoteResp') {
    const last = { lastLogIndex: log.length, lastLogTerm: lastLogTerm(log) };
    return { path: '/request_vote', body: { term: requestTerm, candidateId: node, ...last } };
  }
  const prevLogTerm = index <= log.length ? termAt(log, index) : 0;
  const body = { term: requestTerm, leaderId: node, prevLogIndex: index, prevLogTerm };
  return { path: '/append_entries', body: { ...body, entries: [], leaderCommit: 0 } };
}
