import type { NodeId } from '../../../core/raft/node.js';
import {
  countOf,
  fieldsIn,
  isDamaged,
  isFields,
  nameOf,
  roleOf,
  textOf,
  type Fields,
} from '../fields.js';
import type { Changes } from '../trace-builder.js';
import { Outcomes } from '../outcomes.js';
import type { Source } from '../source.js';
import { PER_MS, stampIn } from '../times.js';
import { UNTOLD_ENTRY, type RecordedReply, type RecordedRequest } from '../trace.js';

/**
 * The traces with which CCF is validated. They contain roles, terms, commits and the number of entries. Logs cannot be
 * compared, because votes depend on the last entry that can be committed.
 */
export const ccf: Source = {
  name: 'ccf',
  isIts: (line) => eventIn(line) !== null,
  *read(lines, notebook) {
    const events: Event[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const event = eventIn(line, i + 1);
      if (event !== null) events.push(event);
      else if (isDamaged(line)) notebook.miss(i + 1);
    }
    const outcomes = new Outcomes();
    for (const event of inOrder(events)) tell(event, outcomes);
    outcomes.takeDown(notebook);
  },
};

/** Current versions send each line over a network, so the lines of a process can be out of order. They are numbered. */
function inOrder(events: readonly Event[]): readonly Event[] {
  const own = new Map<string, Event[]>();
  for (const event of events) {
    const all = own.get(event.writer);
    if (all === undefined) own.set(event.writer, [event]);
    else all.push(event);
  }
  const sorted = [...own].map(([writer, all]) => {
    return [writer, all.toSorted((a, b) => a.number - b.number).values()] as const;
  });
  const next = new Map(sorted);
  return events.map((event) => next.get(event.writer)?.next().value ?? event);
}

/** An event with our names. CCF's own names differ between versions. */
interface Event {
  readonly line: number;
  /** The author of the line, and the number of its earlier lines; 0 if unknown. */
  readonly writer: string;
  readonly number: number;
  readonly name: string;
  readonly at: number | undefined;
  readonly node: NodeId;
  readonly peer: NodeId | null;
  readonly changes: Changes;
  readonly packet: Fields;
}

const TAGS: readonly unknown[] = ['tla', 'raft_trace', 'ccf.raft_trace', 'ccf.cft'];

function eventIn(text: string, line = 0): Event | null {
  const fields = fieldsIn(text);
  const { tag, msg, h_ts: time, ts, pid, m_ts: number } = fields ?? {};
  if (fields === null || !TAGS.includes(tag) || !isFields(msg)) return null;
  const { state } = msg;
  const name = msg['function'] ?? fields['function'];
  if (!isFields(state) || typeof name !== 'string') return null;
  const node = nameOf(state['node_id']);
  if (node === undefined) return null;
  const packet = msg['packet'] ?? msg['paket'];
  return {
    line,
    writer: textOf(pid),
    number: countOf(number) ?? 0,
    name,
    at: countOf(time) ?? stampIn(ts, PER_MS.ms),
    node,
    peer: nameOf(msg['to_node_id'] ?? msg['from_node_id']) ?? null,
    changes: {
      role: roleOf(state['leadership_state']),
      currentTerm: countOf(state['current_view']),
      commitIndex: countOf(state['commit_idx']),
    },
    packet: isFields(packet) ? packet : {},
  };
}

/** Passes on an event. Received messages come with the state before them. */
function tell({ line, name, at, node, peer, changes, packet }: Event, to: Outcomes): void {
  const known = { node, at, peer };
  if (name === 'become_candidate') to.begin(line, { ...known, event: 'timeout', changes });
  else if (name === 'replicate') to.begin(line, { ...known, event: 'command', changes });
  else if (name.startsWith('send_') && name.endsWith('_response')) {
    to.answer(node, replyIn(packet));
    to.show(node, changes);
  } else if (name.startsWith('send_')) {
    to.show(node, changes);
    to.send(line, { ...known, request: requestIn(packet, node) });
  } else if (name.startsWith('recv_') && name.endsWith('_response')) {
    const reply = replyIn(packet);
    const request = requestAnswered(packet, node, changes.currentTerm ?? 0);
    to.begin(line, { ...known, event: 'reply', request, reply }, changes);
  } else if (name.startsWith('recv_')) {
    const request = peer === null ? null : requestIn(packet, peer);
    to.begin(line, { ...known, event: 'request', request }, changes);
  } else if (!to.show(node, changes)) to.begin(line, { ...known, event: 'other', changes });
}

/** The type of a message, without the `raft_` of older versions. */
const kindOf = ({ msg }: Fields) => textOf(msg).replace(/^raft_/, '');

function requestIn(packet: Fields, from: NodeId): RecordedRequest | null {
  const count = (field: string) => countOf(packet[field]) ?? 0;
  const term = count('term');
  switch (kindOf(packet)) {
    case 'request_vote': {
      const last = {
        lastLogIndex: count('last_committable_idx'),
        lastLogTerm: count('term_of_last_committable_idx'),
      };
      return { path: '/request_vote', body: { term, candidateId: from, ...last } };
    }
    case 'append_entries': {
      const prevLogIndex = count('prev_idx');
      const entries = Array(Math.min(MOST, Math.max(0, count('idx') - prevLogIndex))).fill(
        UNTOLD_ENTRY,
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

/** A message that claims more entries is probably damaged. */
const MOST = 100_000;

function replyIn(packet: Fields): RecordedReply | null {
  const term = countOf(packet['term']) ?? 0;
  const { vote_granted: voteGranted, success } = packet;
  const kind = kindOf(packet);
  if (kind === 'request_vote_response') return { term, voteGranted: voteGranted === true };
  if (kind !== 'append_entries_response') return null;
  const matchIndex = countOf(packet['last_log_idx']) ?? 0;
  return { term, success: success === 'OK', matchIndex };
}

/** The request that belongs to a reply, which does not repeat it. */
function requestAnswered(
  packet: Fields,
  node: NodeId,
  currentTerm: number,
): RecordedRequest | null {
  const kind = kindOf(packet);
  const isYes = packet['vote_granted'] === true || packet['success'] === 'OK';
  const term = isYes ? (countOf(packet['term']) ?? currentTerm) : currentTerm;
  if (kind === 'request_vote_response') {
    return {
      path: '/request_vote',
      body: { term, candidateId: node, lastLogIndex: 0, lastLogTerm: 0 },
    };
  }
  if (kind !== 'append_entries_response') return null;
  const prevLogIndex = countOf(packet['last_log_idx']) ?? 0;
  const rest = { prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { path: '/append_entries', body: { term, leaderId: node, prevLogIndex, ...rest } };
}
