import { lastLogTerm, termAt, type Entry, type Log, type NodeId } from '../../../core/raft/node.js';
import {
  countOf,
  fieldsIn,
  isDamaged,
  isFields,
  nameOf,
  once,
  roleOf,
  type Fields,
} from '../fields.js';
import { Logs, type Event, type Message } from './etcd-logs.js';
import type { Notebook } from '../trace-builder.js';
import { Outcomes } from '../outcomes.js';
import type { Source } from '../source.js';
import { PER_MS, stampIn } from '../times.js';
import type { RecordedReply, RecordedRequest, Voters } from '../trace.js';

/**
 * State traces of etcd-raft, built with `with_tla`. Each event contains the server's state. Messages contain the number
 * of entries, but not their content, which is taken from the leader of that term.
 */
export const etcd: Source = {
  name: 'etcd',
  isIts: (line) => eventIn(line) !== null,
  *read(lines, notebook) {
    const reader = new Reader();
    for (const [i, line] of lines.entries()) {
      yield;
      const event = eventIn(line);
      if (event !== null) reader.tell(event, i + 1);
      else if (isDamaged(line) || line.includes('"event":')) {
        notebook.miss(i + 1);
        reader.forget();
      }
    }
    for (const detail of ALL_TOLD) notebook.tells.add(detail);
    reader.takeDown(notebook);
  },
};

const ALL_TOLD = [
  'answer',
  'lastLogIndex',
  'lastLogTerm',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
] as const;

function eventIn(line: string): Event | null {
  const fields = fieldsIn(line);
  const event = fields?.['event'];
  if (fields === null || !isFields(event) || !isFields(event['state'])) return null;
  const { name, nid, state, role, log, conf, msg } = event as Fields & { readonly state: Fields };
  const node = nameOf(nid);
  const term = countOf(state['term']);
  if (typeof name !== 'string' || node === undefined || term === undefined) return null;
  const vote = nameOf(state['vote']);
  return {
    name,
    at: stampIn(fields['ts'], PER_MS.seconds) ?? 0,
    node,
    term,
    last: countOf(log) ?? 0,
    changes: {
      // A pre-candidate asks if it would be elected, and has not started a new term.
      role: role === 'StatePreCandidate' ? 'follower' : roleOf(role),
      currentTerm: term,
      votedFor: vote === undefined || vote === 'S0' ? null : vote,
      voters: votersIn(JSON.stringify(conf)),
      commitIndex: countOf(state['commit']),
    },
    message: isFields(msg) ? messageIn(msg) : null,
  };
}

/** The voters, including the previous ones during a change; undefined if a server does not know them yet. */
const votersIn = once((conf: string | undefined): Voters | undefined => {
  const groups = conf === undefined ? null : (JSON.parse(conf) as unknown);
  if (!Array.isArray(groups)) return undefined;
  const voters = groups
    .map((group) => (Array.isArray(group) ? group.flatMap((one) => nameOf(one) ?? []) : []))
    .filter((group) => group.length > 0);
  return voters.length === 0 ? undefined : voters;
});

function messageIn(msg: Fields): Message | null {
  const [from, to] = [nameOf(msg['from']), nameOf(msg['to'])];
  const { type, reject } = msg;
  if (from === undefined || to === undefined || typeof type !== 'string') return null;
  const count = (field: string) => countOf(msg[field]) ?? 0;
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
 * Combines the events into steps. Received messages and proposals come with the state before them, all others with the
 * state after.
 */
class Reader {
  readonly #outcomes = new Outcomes();
  #logs = new Logs();
  readonly #last = new Map<NodeId, Event>();

  takeDown(notebook: Notebook): void {
    this.#outcomes.takeDown(notebook);
  }

  /** A line is missing: its server is unknown, and so are all logs from here on. */
  forget(): void {
    this.#outcomes.close();
    this.#logs = new Logs();
    this.#last.clear();
  }

  tell(event: Event, line: number): void {
    const { name, node, at, changes, message } = event;
    const last = this.#last.get(node);
    this.#last.set(node, event);
    const alone = last === undefined ? null : this.#beginsAlone(event, last);
    if (alone !== null) this.#outcomes.begin(line, { node, at, event: alone });
    // A message from a server to itself is not sent.
    const isOwnWord = message !== null && message.from === message.to;
    if (message !== null && !isOwnWord) this.#pass(event, last, message, line);
    else if (name === 'InitState') {
      const rewrites = this.#logs.restart(event);
      this.#outcomes.begin(line, { node, at, event: 'start', changes, rewrites });
    } else if (name === 'BecomeCandidate') {
      this.#outcomes.begin(line, { node, at, event: 'timeout', changes });
    } else if (name === 'Replicate' || name === 'ChangeConf') {
      this.#outcomes.begin(line, { node, at, event: 'command' }, changes);
    } else {
      this.#outcomes.show(node, changes, this.#logs.reach(event));
      if (name === 'Ready') this.#logs.write(event);
    }
  }

  /**
   * The start of a step without an earlier event: a new set of voters, a leader without contact to its followers
   * (CheckQuorum), or an unrecorded message such as a rejected pre-vote.
   */
  #beginsAlone({ name, term, changes }: Event, last: Event): 'other' | 'request' | null {
    // A starting server reports everything it read, step by step.
    if (name === 'InitState' || this.#outcomes.eventOf(last.node) === 'start') return null;
    // A snapshot replaces its whole state, including the members.
    const isRestored = changes.voters === undefined || last.changes.voters === undefined;
    if (changes.voters !== last.changes.voters && !isRestored) return 'other';
    if (name !== 'BecomeFollower') return null;
    if (term === last.term) return last.changes.role === 'leader' ? 'other' : null;
    return last.name.startsWith('Receive') && last.message?.term === term ? null : 'request';
  }

  /** Records a sent or received message. */
  #pass(event: Event, last: Event | undefined, message: Message, line: number): void {
    const { name, node, at, changes, term } = event;
    const isAnswer = name.endsWith('Response');
    if (name.startsWith('Send') && isAnswer) {
      const isLate =
        last?.name.startsWith('Receive') === true && (last.message?.term ?? term) < term;
      this.#outcomes.answer(node, replyIn(message, isLate));
      // The vote is only recorded after this event.
      const isVote = message.type === 'MsgVoteResp' && !message.reject;
      const after = isVote ? { ...changes, votedFor: message.to } : changes;
      this.#outcomes.show(node, after, this.#logs.answer(event, message));
    } else if (name.startsWith('Send')) {
      this.#outcomes.show(node, changes, this.#logs.reach(event));
      const request = requestIn(message, this.#logs.send(message), this.#logs.of(node));
      this.#outcomes.send(line, { node, at, peer: message.to, request });
    } else if (isAnswer) {
      const request = requestAnswered(message, node, term, this.#logs.of(node));
      const reply = replyIn(message, message.term > term);
      const said = { node, at, event: 'reply', peer: message.from, request, reply } as const;
      this.#outcomes.begin(line, said, changes);
    } else {
      const sent = this.#logs.receive(event, message);
      const request = requestIn(message, sent, this.#logs.of(message.from));
      const said = { node, at, event: 'request', peer: message.from, request } as const;
      this.#outcomes.begin(line, said, changes);
    }
  }
}

/** A request with the paper's names; null for unknown kinds or unknown entries. */
function requestIn(
  message: Message,
  sent: readonly Entry[] | null,
  log: Log,
): RecordedRequest | null {
  const { type, from, term, index, logTerm, commit } = message;
  switch (type) {
    case 'MsgVote':
      return {
        path: '/request_vote',
        body: { term, candidateId: from, lastLogIndex: index, lastLogTerm: logTerm },
      };
    case 'MsgApp':
      return sent === null ? null : append(message, index, logTerm, sent);
    case 'MsgHeartbeat':
      // A leader only commits what the receiver is known to have, so that much is confirmed.
      return commit > log.length ? null : append(message, commit, termAt(log, commit), []);
    default:
      return null;
  }
}

const append = (
  { term, from, commit }: Message,
  prevLogIndex: number,
  prevLogTerm: number,
  entries: readonly Entry[],
): RecordedRequest => ({
  path: '/append_entries',
  body: { term, leaderId: from, prevLogIndex, prevLogTerm, entries, leaderCommit: commit },
});

/**
 * A reply with the paper's names. A reply to an outdated message contains the current term and need not be a rejection.
 */
function replyIn({ type, term, reject, index }: Message, isLate: boolean): RecordedReply | null {
  const isYes = !reject && !isLate;
  if (type === 'MsgVoteResp') return { term, voteGranted: isYes };
  const isAppend = type === 'MsgAppResp' || type === 'MsgHeartbeatResp';
  return isAppend ? { term, success: isYes, matchIndex: isYes ? index : 0 } : null;
}

/** The request that belongs to a reply, which only says up to which index the log matches. */
function requestAnswered(
  { type, term, index }: Message,
  node: NodeId,
  currentTerm: number,
  log: Log,
): RecordedRequest | null {
  // Only a reply from a later term has another term than its request.
  const asked = Math.min(term, currentTerm);
  if (type === 'MsgVoteResp') {
    const last = { lastLogIndex: log.length, lastLogTerm: lastLogTerm(log) };
    return { path: '/request_vote', body: { term: asked, candidateId: node, ...last } };
  }
  const prevLogTerm = index <= log.length ? termAt(log, index) : 0;
  const body = { term: asked, leaderId: node, prevLogIndex: index, prevLogTerm };
  return { path: '/append_entries', body: { ...body, entries: [], leaderCommit: 0 } };
}
