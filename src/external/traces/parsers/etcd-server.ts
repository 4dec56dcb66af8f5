import type { NodeId } from '../../../core/raft/node.js';
import {
  placeholderHeartbeat,
  parseEtcdLogLine,
  voteRequestFrom,
  type EtcdLogLine,
  type LastLogPosition,
} from './etcd-server-lines.js';
import { isDamagedJsonLine, parseServerName, stringifyValue } from '../parse-json-fields.js';
import type { ParsedTraceLine, TraceBuilder, LogSuffixReplacement } from '../trace-builder.js';
import { TraceStepAssembler } from '../step-assembler.js';
import type { TraceFormat } from '../trace-format.js';
import type { TraceRpcRequest } from '../trace.js';

/**
 * The log of an etcd server, as JSON or text. It contains roles, terms, members and votes, and the end of both logs for
 * each vote. Entries and most messages of a leader are missing.
 */
export const etcdServerLogFormat: TraceFormat = {
  name: 'etcd-server',
  matchesLine: (line) => {
    const text = parseEtcdLogLine(line)?.text;
    return text !== undefined && /^[\da-f]+ became \w+ at term \d+/.test(text);
  },
  *read(lines, builder) {
    const all: (readonly [line: number, logged: EtcdLogLine])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const logged = parseEtcdLogLine(line);
      if (logged !== null) all.push([i + 1, logged]);
      else if (isDamagedJsonLine(line)) builder.addUnreadableLine(i + 1);
    }
    const parser = new EtcdLogParser(builder);
    for (const [i, [line, logged]] of all.entries()) parser.addLine(line, logged, all[i + 1]?.[1]);
    parser.flush();
  },
};

/** The values in a line, by the names of the pattern's groups. */
type Captures = Readonly<Record<string, string | undefined>>;

const STARTED =
  /^newRaft (?<id>\S+) \[.*term: (?<term>\d+), commit: .*lastindex: (?<index>\d+), lastterm: (?<logTerm>\d+)\]/;

/** Interprets the messages of etcd-raft (3.2 to 3.7). */
class EtcdLogParser {
  readonly #builder: TraceBuilder;
  readonly #assembler = new TraceStepAssembler();
  /** The RequestVote that each current candidate sends. */
  readonly #campaigns = new Map<NodeId, TraceRpcRequest>();
  /** For each server with an unfinished step into a later term, the peer whose message raised the term. */
  readonly #newTermSenders = new Map<NodeId, NodeId>();
  /** Servers that were asked for a vote in a later term and have not decided yet. */
  readonly #deciding = new Set<NodeId>();
  readonly #leaders = new Set<NodeId>();
  readonly #lastEntries = new Map<NodeId, LastLogPosition>();
  readonly #members = new Map<NodeId, string>();
  /** The latest server to start, and its name. */
  #self: NodeId | undefined;
  #name: NodeId | undefined;
  /** The number and the time of the current line. */
  #line = 0;
  #at = -Infinity;

  readonly #handlers: readonly (readonly [RegExp, (captures: Captures) => void])[] = [
    [STARTED, (captures) => this.#onStart(captures)],
    [
      /^(?<id>\S+) became (?<role>follower|candidate|leader) at term (?<term>\d+)/,
      (captures) => this.#onRoleChange(captures),
    ],
    [
      /^(?<id>\S+) \[term: \d+\] received a Msg(?<kind>\w+) message with higher term from (?<peer>\S+) \[term: (?<term>\d+)\]/,
      (captures) => this.#onHigherTerm(captures),
    ],
    [
      /^(?<id>\S+) \[logterm: (?<ownTerm>\d+), index: (?<ownIndex>\d+), vote: \S+\] (?<verdict>cast|rejected|ignored) MsgVote (?:for|from) (?<peer>\S+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] at term (?<term>\d+)/,
      (captures) => this.#onVoteDecision(captures),
    ],
    [
      /^(?<id>\S+) \[logterm: (?<logTerm>\d+), index: (?<index>\d+)\] sent MsgVote request to (?<peer>\S+) at term (?<term>\d+)/,
      (captures) => this.#onVoteRequestSent(captures),
    ],
    [
      /^(?<id>\S+) received MsgVoteResp (?<refused>rejection )?from (?<peer>\S+) at term (?<term>\d+)/,
      (captures) => this.#onVoteReply(captures),
    ],
    [
      /^raft\.node: (?<id>\S+) (?:elected leader|changed leader from \S+ to) (?<peer>\S+) at term (?<term>\d+)/,
      (captures) => this.#onLeaderElected(captures),
    ],
    [
      /^(?<id>\S+) switched to configuration voters=(?<voters>\([\d ]+\)(?:&&\([\d ]+\))?)/,
      (captures) => this.#onConfigurationChange(captures),
    ],
  ];

  constructor(builder: TraceBuilder) {
    this.#builder = builder;
    for (const detail of ['answer', 'lastLogIndex', 'lastLogTerm'] as const) {
      builder.recordedFields.add(detail);
    }
  }

  addLine(line: number, logged: EtcdLogLine, next: EtcdLogLine | undefined): void {
    const { at, text, fields } = logged;
    this.#line = line;
    // Some timestamps are rounded down to whole seconds, which must not move time backwards.
    const isRoundedDown = at !== undefined && at < this.#at && this.#at < at + 1000;
    if (at !== undefined && !isRoundedDown) this.#at = at;
    this.#learnName(logged);
    if (text === 'closed etcd server' && this.#self !== undefined) {
      this.#beginStep({ node: this.#self, event: 'stop' });
    }
    const lost = /^peer (?<id>\S* ?)became inactive/.exec(text)?.groups?.['id'];
    const peer = parseServerName(fields['peer-id'] ?? lost?.trim());
    if (lost !== undefined && peer !== undefined && this.#self !== undefined) {
      this.#beginStep({ node: this.#self, event: 'other', peer });
    }
    // Skip the line before a start line, because etcd logs "became follower" before it logs its start.
    if (next !== undefined && STARTED.test(next.text)) return;
    for (const [pattern, handle] of this.#handlers) {
      const captures = pattern.exec(text)?.groups;
      if (captures !== undefined) return handle(captures);
    }
  }

  flush(): void {
    this.#assembler.flushTo(this.#builder);
  }

  #beginStep(parsed: Omit<ParsedTraceLine, 'at'>): void {
    this.#assembler.beginStep(this.#line, { ...parsed, at: this.#at });
  }

  /** Extracts a server's name from its startup lines. Other servers know it only by its ID. */
  #learnName({ text, fields }: EtcdLogLine): void {
    const name =
      text === 'starting an etcd server' ? fields['name'] : /^name = (\S+)/.exec(text)?.[1];
    // etcd uses the name "default" if none is configured.
    if (name !== undefined && name !== 'default') this.#name = parseServerName(name);
    const attributes = /\{Name:(?<name>\S+) /.exec(
      `${text} ${stringifyValue(fields['local-member-attributes'])}`,
    );
    if (attributes === null || this.#self === undefined) return;
    this.#setName(this.#self, parseServerName(attributes.groups?.['name']));
  }

  #setName(id: NodeId, name: NodeId | undefined): void {
    if (name !== undefined && name !== 'default' && name !== id) this.#builder.names.set(id, name);
  }

  #onStart(captures: Captures): void {
    const node = idIn(captures, 'id');
    this.#self = node;
    this.#leaders.delete(node);
    this.#setName(node, this.#name);
    const changes = { role: 'follower', currentTerm: termIn(captures) } as const;
    const rewrites = this.#logEndingAt(node, positionIn(captures));
    this.#beginStep({ node, event: 'start', changes, rewrites });
    // Treat the server's first role change as part of its start step.
    this.#newTermSenders.set(node, node);
  }

  #onRoleChange(captures: Captures): void {
    const node = idIn(captures, 'id');
    const currentTerm = termIn(captures);
    const role = captures['role'] as 'follower' | 'candidate' | 'leader';
    const sender = this.#newTermSenders.get(node);
    if (role === 'leader') this.#leaders.add(node);
    else this.#leaders.delete(node);
    const isNewTerm = role === 'follower' && sender !== undefined && sender !== node;
    const changes = { role, currentTerm, ...(isNewTerm && { votedFor: null }) };
    if (role === 'candidate') {
      this.#newTermSenders.delete(node);
      this.#deciding.delete(node);
      this.#beginStep({ node, event: 'timeout', changes: { ...changes, votedFor: node } });
      return;
    }
    // Skip a server that is deciding on a vote, because the later line with its decision contains all changes.
    if (this.#deciding.has(node)) return;
    const continuesStep = role === 'leader' || sender !== undefined;
    if (continuesStep && this.#assembler.updateState(node, changes)) return;
    this.#beginStep({ node, event: 'other', changes });
  }

  /**
   * Records new members, including those read from the log. These lines give member IDs in decimal, not hexadecimal.
   */
  #onConfigurationChange(captures: Captures): void {
    const node = idIn(captures, 'id');
    const text = captures['voters'] ?? '';
    if (this.#members.get(node) === text) return;
    this.#members.set(node, text);
    const voters = text
      .split('&&')
      .map((group) => group.match(/\d+/g) ?? [])
      .map((group) => group.flatMap((id) => parseServerName(BigInt(id).toString(16)) ?? []));
    if (this.#newTermSenders.get(node) === node) this.#assembler.updateState(node, { voters });
    else this.#beginStep({ node, event: 'other', changes: { voters } });
  }

  /**
   * Records a message from a later term. A vote request is deferred, because only the later line with the vote has the
   * candidate's last index and term.
   */
  #onHigherTerm(captures: Captures): void {
    const node = idIn(captures, 'id');
    const peer = idIn(captures, 'peer');
    const term = termIn(captures);
    const kind = captures['kind'] ?? '';
    if (kind === 'Vote') {
      this.#deciding.add(node);
      return;
    }
    this.#newTermSenders.set(node, peer);
    if (kind.endsWith('Resp')) {
      const request = this.#campaigns.get(node) ?? placeholderHeartbeat(node, term);
      const reply =
        request.path === '/request_vote'
          ? { term, voteGranted: false }
          : { term, success: false, matchIndex: 0 };
      this.#beginStep({ node, peer, event: 'reply', request, reply });
    } else {
      this.#beginStep({ node, peer, event: 'request', request: placeholderHeartbeat(peer, term) });
    }
  }

  #onVoteDecision(captures: Captures): void {
    const node = idIn(captures, 'id');
    const peer = idIn(captures, 'peer');
    const term = termIn(captures);
    const { verdict } = captures;
    const request = voteRequestFrom(peer, term, positionIn(captures));
    const own = { index: Number(captures['ownIndex']), term: Number(captures['ownTerm']) };
    const voteGranted = verdict === 'cast';
    const reply = verdict === 'ignored' ? null : { term, voteGranted };
    const isNewTerm = this.#deciding.delete(node);
    const changes = {
      ...(isNewTerm && { role: 'follower' as const, currentTerm: term, votedFor: null }),
      ...(voteGranted && { votedFor: peer }),
    };
    this.#newTermSenders.delete(node);
    if (isNewTerm) this.#leaders.delete(node);
    const end = this.#lastEntries.get(node);
    // Record a changed end of the log as a separate step. Skip this for a leader, because its new entries would then be
    // reported one by one.
    const hasLogChanged = end?.index !== own.index || end.term !== own.term;
    if (hasLogChanged && !this.#leaders.has(node)) {
      const rewrites = this.#logEndingAt(node, own);
      const roleChange = isNewTerm ? ({ role: 'follower' } as const) : {};
      this.#beginStep({ node, event: 'other', changes: roleChange, rewrites });
    }
    this.#beginStep({ node, peer, event: 'request', request, reply, changes });
  }

  #onVoteRequestSent(captures: Captures): void {
    const node = idIn(captures, 'id');
    const last = positionIn(captures);
    const request = voteRequestFrom(node, termIn(captures), last);
    this.#campaigns.set(node, request);
    this.#assembler.updateState(node, {}, this.#logEndingAt(node, last));
    const peer = idIn(captures, 'peer');
    this.#assembler.addSend(this.#line, { node, at: this.#at, peer, request });
  }

  #onVoteReply(captures: Captures): void {
    const node = idIn(captures, 'id');
    const peer = idIn(captures, 'peer');
    const request = this.#campaigns.get(node);
    if (peer === node || request === undefined) return;
    const reply = { term: termIn(captures), voteGranted: captures['refused'] === undefined };
    this.#beginStep({ node, event: 'reply', peer, request, reply });
  }

  /** Returns a log update that sets only a server's last entry, because the earlier entries are unknown. */
  #logEndingAt(node: NodeId, end: LastLogPosition): LogSuffixReplacement {
    const { index, term } = end;
    this.#lastEntries.set(node, end);
    const entries = index === 0 ? [] : [{ term, command: '' }];
    return { from: Math.max(1, index), entries, isEndOnly: true };
  }

  /**
   * Records a placeholder heartbeat when a server learns who the leader is, because the leader must have sent the
   * server a message.
   */
  #onLeaderElected(captures: Captures): void {
    const node = idIn(captures, 'id');
    const peer = idIn(captures, 'peer');
    const isAlreadyRecorded = peer === node || this.#newTermSenders.get(node) === peer;
    this.#newTermSenders.delete(node);
    if (isAlreadyRecorded) return;
    const request = placeholderHeartbeat(peer, termIn(captures));
    this.#beginStep({ node, event: 'request', peer, request });
  }
}

const idIn = (captures: Captures, name: string): NodeId => parseServerName(captures[name]) ?? '';
const termIn = ({ term }: Captures) => Number(term);
const positionIn = ({ index, logTerm }: Captures): LastLogPosition => ({
  index: Number(index),
  term: Number(logTerm),
});
