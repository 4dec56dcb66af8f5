import type { NodeId } from '../../../core/raft/node.js';
import { heartbeat, loggedIn, requestFor, type Logged, type Position } from './etcd-lines.js';
import { isDamaged, nameOf, textOf } from '../fields.js';
import type { Notebook, Rewrites } from '../trace-builder.js';
import { Outcomes } from '../outcomes.js';
import type { Source } from '../source.js';
import type { RecordedRequest } from '../trace.js';

/**
 * The log of an etcd server, as JSON or text. It contains roles, terms, members and votes, and the end of both logs for
 * each vote. Entries and most messages of a leader are missing.
 */
export const etcdServer: Source = {
  name: 'etcd-server',
  isIts: (line) => {
    const text = loggedIn(line)?.text;
    return text !== undefined && /^[\da-f]+ became \w+ at term \d+/.test(text);
  },
  *read(lines, notebook) {
    const all: (readonly [line: number, logged: Logged])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const logged = loggedIn(line);
      if (logged !== null) all.push([i + 1, logged]);
      else if (isDamaged(line)) notebook.miss(i + 1);
    }
    const reader = new Reader(notebook);
    for (const [i, [line, logged]] of all.entries()) reader.take(line, logged, all[i + 1]?.[1]);
    reader.end();
  },
};

/** The values in a line, by the names of the pattern's groups. */
type Values = Readonly<Record<string, string | undefined>>;

const STARTED =
  /^newRaft (?<id>\S+) \[.*term: (?<term>\d+), commit: .*lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)\]/;

/** Interprets the messages of etcd-raft (3.2 to 3.7). */
class Reader {
  readonly #notebook: Notebook;
  readonly #outcomes = new Outcomes();
  /** Requests of current candidates. */
  readonly #campaigns = new Map<NodeId, RecordedRequest>();
  /** Senders whose message brought a server into a later term, in a step that is not complete yet. */
  readonly #heard = new Map<NodeId, NodeId>();
  /** Servers that were asked for a vote in a later term and have not decided yet. */
  readonly #deciding = new Set<NodeId>();
  readonly #leaders = new Set<NodeId>();
  readonly #ends = new Map<NodeId, Position>();
  readonly #members = new Map<NodeId, string>();
  /** The latest server to start, and its name. */
  #self: NodeId | undefined;
  #name: NodeId | undefined;
  #at = -Infinity;

  readonly #sayings: readonly (readonly [RegExp, (line: number, values: Values) => void])[] = [
    [STARTED, (line, values) => this.#start(line, values)],
    [
      /^(?<id>\S+) became (?<role>follower|candidate|leader) at term (?<term>\d+)/,
      (line, values) => this.#become(line, values),
    ],
    [
      /^(?<id>\S+) \[term: \d+\] received a Msg(?<kind>\w+) message with higher term from (?<peer>\S+) \[term: (?<term>\d+)\]/,
      (line, values) => this.#hear(line, values),
    ],
    [
      /^(?<id>\S+) \[logterm: (?<ownTerm>\d+), index: (?<ownIndex>\d+), vote: \S+\] (?<verdict>cast|rejected|ignored) MsgVote (?:for|from) (?<peer>\S+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] at term (?<term>\d+)/,
      (line, values) => this.#vote(line, values),
    ],
    [
      /^(?<id>\S+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] sent MsgVote request to (?<peer>\S+) at term (?<term>\d+)/,
      (line, values) => this.#ask(line, values),
    ],
    [
      /^(?<id>\S+) received MsgVoteResp (?<refused>rejection )?from (?<peer>\S+) at term (?<term>\d+)/,
      (line, values) => this.#count(line, values),
    ],
    [
      /^raft\.node: (?<id>\S+) (?:elected leader|changed leader from \S+ to) (?<peer>\S+) at term (?<term>\d+)/,
      (line, values) => this.#follow(line, values),
    ],
    [
      /^(?<id>\S+) switched to configuration voters=(?<voters>\([\d ]+\)(?:&&\([\d ]+\))?)/,
      (line, values) => this.#change(line, values),
    ],
  ];

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
    for (const detail of ['answer', 'lastLogIndex', 'lastLogTerm'] as const) {
      notebook.tells.add(detail);
    }
  }

  take(line: number, logged: Logged, next: Logged | undefined): void {
    const { at, text, fields } = logged;
    // Lines with whole seconds are not earlier than those before them.
    if (at !== undefined) this.#at = at < this.#at && this.#at < at + 1000 ? this.#at : at;
    this.#learnName(logged);
    if (text === 'closed etcd server' && this.#self !== undefined) {
      this.#outcomes.begin(line, { node: this.#self, at: this.#at, event: 'stop' });
    }
    const lost = /^peer (?<id>\S* ?)became inactive/.exec(text)?.groups?.['id'];
    const peer = nameOf(fields['peer-id'] ?? lost?.trim());
    if (lost !== undefined && peer !== undefined && this.#self !== undefined) {
      this.#outcomes.begin(line, { node: this.#self, at: this.#at, event: 'other', peer });
    }
    // etcd logs "became follower" before it logs its start.
    if (next !== undefined && STARTED.test(next.text)) return;
    for (const [pattern, tell] of this.#sayings) {
      const values = pattern.exec(text)?.groups;
      if (values !== undefined) {
        tell(line, values);
        return;
      }
    }
  }

  end(): void {
    this.#outcomes.takeDown(this.#notebook);
  }

  /** A server starts under a name, while others know it by its ID. */
  #learnName({ text, fields }: Logged): void {
    const name =
      text === 'starting an etcd server' ? fields['name'] : /^name = (\S+)/.exec(text)?.[1];
    // The default if no name is given.
    if (name !== undefined && name !== 'default') this.#name = nameOf(name);
    const given = /\{Name:(?<name>\S+) /.exec(
      `${text} ${textOf(fields['local-member-attributes'])}`,
    );
    if (given === null || this.#self === undefined) return;
    this.#call(this.#self, nameOf(given.groups?.['name']));
  }

  #call(id: NodeId, name: NodeId | undefined): void {
    if (name !== undefined && name !== 'default' && name !== id) this.#notebook.names.set(id, name);
  }

  #start(line: number, values: Values): void {
    const node = idIn(values, 'id');
    this.#self = node;
    this.#leaders.delete(node);
    this.#call(node, this.#name);
    const changes = { role: 'follower', currentTerm: termIn(values) } as const;
    const rewrites = this.#endingAt(node, positionIn(values));
    this.#outcomes.begin(line, { node, at: this.#at, event: 'start', changes, rewrites });
    // Its first role belongs to its start.
    this.#heard.set(node, node);
  }

  #become(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const currentTerm = termIn(values);
    const role = values['role'] as 'follower' | 'candidate' | 'leader';
    const by = this.#heard.get(node);
    if (role === 'leader') this.#leaders.add(node);
    else this.#leaders.delete(node);
    const isNewTerm = role === 'follower' && by !== undefined && by !== node;
    const changes = { role, currentTerm, ...(isNewTerm && { votedFor: null }) };
    if (role === 'candidate') {
      this.#heard.delete(node);
      this.#deciding.delete(node);
      const stands = { ...changes, votedFor: node };
      this.#outcomes.begin(line, { node, at: this.#at, event: 'timeout', changes: stands });
      return;
    }
    // The later line with its vote contains all changes.
    if (this.#deciding.has(node)) return;
    const isPart = role === 'leader' || by !== undefined;
    if (isPart && this.#outcomes.show(node, changes)) return;
    this.#outcomes.begin(line, { node, at: this.#at, event: 'other', changes });
  }

  /** Records new members, including those read from the log. Numbers stand for IDs. */
  #change(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const text = values['voters'] ?? '';
    if (this.#members.get(node) === text) return;
    this.#members.set(node, text);
    const voters = text
      .split('&&')
      .map((group) => group.match(/\d+/g) ?? [])
      .map((group) => group.flatMap((id) => nameOf(BigInt(id).toString(16)) ?? []));
    if (this.#heard.get(node) === node) this.#outcomes.show(node, { voters });
    else this.#outcomes.begin(line, { node, at: this.#at, event: 'other', changes: { voters } });
  }

  /** Records a message from a later term. The line with the decision contains the candidate's values. */
  #hear(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const peer = idIn(values, 'peer');
    const term = termIn(values);
    const kind = values['kind'] ?? '';
    const known = { node, at: this.#at, peer };
    if (kind === 'Vote') {
      this.#deciding.add(node);
      return;
    }
    this.#heard.set(node, peer);
    if (kind.endsWith('Resp')) {
      const request = this.#campaigns.get(node) ?? heartbeat(node, term);
      const reply =
        request.path === '/request_vote'
          ? { term, voteGranted: false }
          : { term, success: false, matchIndex: 0 };
      this.#outcomes.begin(line, { ...known, event: 'reply', request, reply });
    } else {
      this.#outcomes.begin(line, { ...known, event: 'request', request: heartbeat(peer, term) });
    }
  }

  #vote(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const peer = idIn(values, 'peer');
    const term = termIn(values);
    const { verdict } = values;
    const known = { node, at: this.#at, peer };
    const request = requestFor(peer, term, positionIn(values));
    const own = { index: Number(values['ownIndex']), term: Number(values['ownTerm']) };
    const voteGranted = verdict === 'cast';
    const reply = verdict === 'ignored' ? null : { term, voteGranted };
    const isNewTerm = this.#deciding.delete(node);
    const changes = {
      ...(isNewTerm && { role: 'follower' as const, currentTerm: term, votedFor: null }),
      ...(voteGranted && { votedFor: peer }),
    };
    this.#heard.delete(node);
    if (isNewTerm) this.#leaders.delete(node);
    const end = this.#ends.get(node);
    // Entries that a leader stored since its election would have been reported one by one.
    if (!this.#leaders.has(node) && (end?.index !== own.index || end.term !== own.term)) {
      const rewrites = this.#endingAt(node, own);
      const yields = isNewTerm ? ({ role: 'follower' } as const) : {};
      this.#outcomes.begin(line, { node, at: this.#at, event: 'other', changes: yields, rewrites });
    }
    this.#outcomes.begin(line, { ...known, event: 'request', request, reply, changes });
  }

  #ask(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const last = positionIn(values);
    const request = requestFor(node, termIn(values), last);
    this.#campaigns.set(node, request);
    this.#outcomes.show(node, {}, this.#endingAt(node, last));
    this.#outcomes.send(line, { node, at: this.#at, peer: idIn(values, 'peer'), request });
  }

  #count(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const peer = idIn(values, 'peer');
    const request = this.#campaigns.get(node);
    if (peer === node || request === undefined) return;
    const reply = { term: termIn(values), voteGranted: values['refused'] === undefined };
    this.#outcomes.begin(line, { node, at: this.#at, event: 'reply', peer, request, reply });
  }

  /** Only the last entry of a log is known. */
  #endingAt(node: NodeId, end: Position): Rewrites {
    const { index, term } = end;
    this.#ends.set(node, end);
    const entries = index === 0 ? [] : [{ term, command: '' }];
    return { from: Math.max(1, index), entries, isEndOnly: true };
  }

  /** A server recognizes its leader by the first message from it. */
  #follow(line: number, values: Values): void {
    const node = idIn(values, 'id');
    const peer = idIn(values, 'peer');
    const isTold = peer === node || this.#heard.get(node) === peer;
    this.#heard.delete(node);
    if (isTold) return;
    const request = heartbeat(peer, termIn(values));
    this.#outcomes.begin(line, { node, at: this.#at, event: 'request', peer, request });
  }
}

const idIn = (values: Values, name: string): NodeId => nameOf(values[name]) ?? '';
const termIn = ({ term }: Values) => Number(term);
const positionIn = ({ index, logTerm }: Values): Position => ({
  index: Number(index),
  term: Number(logTerm),
});
