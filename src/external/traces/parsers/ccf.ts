import type { NodeId } from '../../../core/raft/node.js';
import {
  parseNonNegativeInteger,
  parseJsonLine,
  isParsedJsonObject,
  parseServerName,
  parseRole,
  stringifyValue,
  type ParsedJsonObject,
} from '../parse-json-fields.js';
import { createDamageDetector } from '../damaged-lines.js';
import type { TraceNodeStateChanges } from '../trace-builder.js';
import { TraceStepAssembler } from '../step-assembler.js';
import type { TraceFormat } from '../trace-format.js';
import { TIME_UNITS_PER_MS, parseTimestamp } from '../parse-timestamps.js';
import { UNKNOWN_LOG_ENTRY, type TraceRpcReply, type TraceRpcRequest } from '../trace.js';

/**
 * The trace format of CCF, the Confidential Consortium Framework. It contains roles, terms, commits and the number of
 * entries. Logs are not compared, because CCF votes by the last committable entry instead of the last entry.
 */
export const ccfTraceFormat: TraceFormat = {
  name: 'ccf',
  matchesLine: (line) => parseEvent(line) !== null,
  *read(lines, builder) {
    const events: CcfEvent[] = [];
    const damageAt = createDamageDetector(lines, ccfTraceFormat.matchesLine);
    for (const [i, line] of lines.entries()) {
      yield;
      const event = parseEvent(line, i + 1);
      if (event !== null) {
        events.push(event);
        continue;
      }
      const damage = resemblesEvent(line) ? 'damaged' : damageAt(i);
      if (damage !== null) builder.addUnreadableLine(i + 1, damage);
    }
    const assembler = new TraceStepAssembler();
    for (const event of sortByWriterSequence(events)) addEvent(event, assembler);
    assembler.flushTo(builder);
  },
};

/**
 * Sorts each process's lines by sequence number. Current CCF versions send each line over a network, which can reorder
 * them.
 */
function sortByWriterSequence(events: readonly CcfEvent[]): readonly CcfEvent[] {
  const byWriter = new Map<string, CcfEvent[]>();
  for (const event of events) {
    const all = byWriter.get(event.writer);
    if (all === undefined) byWriter.set(event.writer, [event]);
    else all.push(event);
  }
  const sorted = [...byWriter].map(([writer, all]) => {
    return [writer, all.toSorted((a, b) => a.number - b.number).values()] as const;
  });
  const next = new Map(sorted);
  return events.map((event) => next.get(event.writer)?.next().value ?? event);
}

/** A CCF event with normalized field names, because CCF's own names differ between versions. */
interface CcfEvent {
  readonly line: number;
  /** The process that wrote the line. `number` counts its earlier lines, and is 0 if unknown. */
  readonly writer: string;
  readonly number: number;
  readonly name: string;
  readonly at: number | undefined;
  readonly node: NodeId;
  readonly peer: NodeId | null;
  readonly changes: TraceNodeStateChanges;
  readonly packet: ParsedJsonObject;
}

const TAGS: readonly unknown[] = ['tla', 'raft_trace', 'ccf.raft_trace', 'ccf.cft'];

function resemblesEvent(line: string): boolean {
  const { tag, msg } = parseJsonLine(line) ?? {};
  return TAGS.includes(tag) && isParsedJsonObject(msg) && 'function' in msg;
}

function parseEvent(text: string, line = 0): CcfEvent | null {
  const fields = parseJsonLine(text);
  const { tag, msg, h_ts: time, ts, pid, m_ts: number } = fields ?? {};
  if (fields === null || !TAGS.includes(tag) || !isParsedJsonObject(msg)) return null;
  const { state } = msg;
  const name = msg['function'] ?? fields['function'];
  if (!isParsedJsonObject(state) || typeof name !== 'string') return null;
  const node = parseServerName(state['node_id']);
  if (node === undefined) return null;
  const packet = msg['packet'] ?? msg['paket'];
  return {
    line,
    writer: stringifyValue(pid),
    number: parseNonNegativeInteger(number) ?? 0,
    name,
    at: parseNonNegativeInteger(time) ?? parseTimestamp(ts, TIME_UNITS_PER_MS.ms),
    node,
    peer: parseServerName(msg['to_node_id'] ?? msg['from_node_id']) ?? null,
    changes: {
      role: parseRole(state['leadership_state']),
      currentTerm: parseNonNegativeInteger(state['current_view']),
      commitIndex: parseNonNegativeInteger(state['commit_idx']),
    },
    packet: isParsedJsonObject(packet) ? packet : {},
  };
}

/** Adds an event to the assembler. For a received message, CCF logs the state before handling it. */
function addEvent(
  { line, name, at, node, peer, changes, packet }: CcfEvent,
  assembler: TraceStepAssembler,
): void {
  const common = { node, at, peer };
  if (name === 'become_candidate')
    assembler.beginStep(line, { ...common, event: 'timeout', changes });
  else if (name === 'replicate')
    assembler.beginStep(line, { ...common, event: 'command', changes });
  else if (name.startsWith('send_') && name.endsWith('_response')) {
    assembler.setReply(node, parseReply(packet));
    assembler.updateState(node, changes);
  } else if (name.startsWith('send_')) {
    assembler.updateState(node, changes);
    assembler.addSend(line, { ...common, request: parseRequest(packet, node) });
  } else if (name.startsWith('recv_') && name.endsWith('_response')) {
    const reply = parseReply(packet);
    const request = inferRequest(packet, node, changes.currentTerm ?? 0);
    assembler.beginStep(line, { ...common, event: 'reply', request, reply }, changes);
  } else if (name.startsWith('recv_')) {
    const request = peer === null ? null : parseRequest(packet, peer);
    assembler.beginStep(line, { ...common, event: 'request', request }, changes);
  } else if (!assembler.updateState(node, changes))
    assembler.beginStep(line, { ...common, event: 'other', changes });
}

/** The type of a message, without the `raft_` of older versions. */
const messageType = ({ msg }: ParsedJsonObject) => stringifyValue(msg).replace(/^raft_/, '');

function parseRequest(packet: ParsedJsonObject, from: NodeId): TraceRpcRequest | null {
  const count = (field: string) => parseNonNegativeInteger(packet[field]) ?? 0;
  const term = count('term');
  switch (messageType(packet)) {
    case 'request_vote': {
      const last = {
        lastLogIndex: count('last_committable_idx'),
        lastLogTerm: count('term_of_last_committable_idx'),
      };
      return { path: '/request_vote', body: { term, candidateId: from, ...last } };
    }
    case 'append_entries': {
      const prevLogIndex = count('prev_idx');
      const entries = Array(Math.min(MAX_ENTRIES, Math.max(0, count('idx') - prevLogIndex))).fill(
        UNKNOWN_LOG_ENTRY,
      );
      const prev = { prevLogIndex, prevLogTerm: count('prev_term') };
      const leaderCommit = count('leader_commit_idx');
      return {
        path: '/append_entries',
        body: { term, leaderId: from, ...prev, entries, leaderCommit },
      };
    }
    default:
      return null;
  }
}

/** The maximum number of entries in a message. A higher count probably means that the line is damaged. */
const MAX_ENTRIES = 100_000;

function parseReply(packet: ParsedJsonObject): TraceRpcReply | null {
  const term = parseNonNegativeInteger(packet['term']) ?? 0;
  const { vote_granted: voteGranted, success } = packet;
  const kind = messageType(packet);
  if (kind === 'request_vote_response') return { term, voteGranted: voteGranted === true };
  if (kind !== 'append_entries_response') return null;
  const matchIndex = parseNonNegativeInteger(packet['last_log_idx']) ?? 0;
  return { term, success: success === 'OK', matchIndex };
}

/** Reconstructs the request for a reply, because the trace does not repeat it. */
function inferRequest(
  packet: ParsedJsonObject,
  node: NodeId,
  currentTerm: number,
): TraceRpcRequest | null {
  const kind = messageType(packet);
  const isPositive = packet['vote_granted'] === true || packet['success'] === 'OK';
  const term = isPositive ? (parseNonNegativeInteger(packet['term']) ?? currentTerm) : currentTerm;
  if (kind === 'request_vote_response') {
    return {
      path: '/request_vote',
      body: { term, candidateId: node, lastLogIndex: 0, lastLogTerm: 0 },
    };
  }
  if (kind !== 'append_entries_response') return null;
  const prevLogIndex = parseNonNegativeInteger(packet['last_log_idx']) ?? 0;
  const rest = { prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { path: '/append_entries', body: { term, leaderId: node, prevLogIndex, ...rest } };
}
