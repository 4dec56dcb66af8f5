import type { NodeId } from '../../../core/raft/node.js';
import {
  findEtcdRaftMessage,
  parseEtcdLogLine,
  type EtcdLogLine,
  type EtcdRaftMessage,
} from './etcd-server-lines.js';
import { stepOfEtcdMessage } from './etcd-server-steps.js';
import { withTimes } from '../log-line-times.js';
import { isDamagedJsonLine, parseServerName, stringifyValue } from '../parse-json-fields.js';
import type { TraceBuilder } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';

interface Line extends EtcdLogLine {
  readonly message: EtcdRaftMessage | null;
}

/** What this kind of file records, even if an excerpt has no example of it. */
const FIELDS = [
  'role',
  'currentTerm',
  'votedFor',
  'start',
  'send',
  'request',
  'reply',
  'answer',
  'lastLogIndex',
  'lastLogTerm',
] as const;

/**
 * The log of an etcd server, as JSON or text. It contains roles, terms, members and votes, and the end of both logs for
 * each vote. Entries and most messages of a leader are missing.
 */
export const etcdServerLogFormat: TraceFormat = {
  name: 'etcd-server',
  matchesLine: (line) => findEtcdRaftMessage(line.replaceAll(/\s+/g, ' ')) !== null,
  *read(lines, builder, _options, originals) {
    const all: (readonly [number, Line])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      if (line === '') continue;
      const logged = parseEtcdLogLine(line);
      if (logged.fields['msg'] === undefined && isDamagedJsonLine(line))
        builder.addUnreadableLine(i + 1);
      else all.push([i + 1, { ...logged, message: findEtcdRaftMessage(logged.text) }]);
    }
    for (const field of FIELDS) builder.recordedFields.add(field);
    const authors = new Set(all.flatMap(([, { message }]) => message?.values['id'] ?? []));
    const onlyAuthor = authors.size === 1 ? parseServerName([...authors][0]) : undefined;
    const parser = new EtcdLogParser(builder, onlyAuthor);
    const timed = withTimes(all, originals);
    for (const [i, [number, line]] of timed.entries()) {
      const { role, term } = line.message?.values ?? {};
      const next = timed[i + 1]?.[1].message;
      // etcd logs "became follower" before it logs its start.
      const isStarting =
        role === 'follower' && next?.kind === 'start' && next.values['term'] === term;
      if (!isStarting) parser.addLine(number, line);
    }
  },
};

/** What is no longer known about a server once it is in another term. */
const UNKNOWN_IN_NEW_TERM = { role: undefined, votedFor: undefined, log: undefined };

/** Attributes lines to servers, and passes their steps to the builder. */
class EtcdLogParser {
  readonly #builder: TraceBuilder;
  readonly #onlyAuthor: NodeId | undefined;
  /** The latest server to start, until there is a sign of another server's lines. */
  #started: NodeId | undefined;
  /** The name of the server that is about to start. */
  #name: unknown;
  #at = 0;

  constructor(builder: TraceBuilder, onlyAuthor: NodeId | undefined) {
    this.#builder = builder;
    this.#onlyAuthor = onlyAuthor;
  }

  addLine(number: number, line: Line): void {
    const { at = 0, message } = line;
    if (at < this.#at) [this.#started, this.#name] = [undefined, undefined];
    this.#at = at;
    if (message === null) this.#addProcessLine(number, line);
    else this.#addRaftLine(number, line.at, message);
  }

  #addRaftLine(number: number, at: number | undefined, message: EtcdRaftMessage): void {
    const { id, peer: peerId, term } = message.values;
    const node = parseServerName(id) ?? '';
    if (message.kind === 'start') {
      this.#started = node;
      this.#setName(node, this.#name);
    } else if (node !== this.#started) this.#started = undefined;
    if (message.kind !== 'members') this.#name = undefined;
    const before = this.#builder.stateOf(node);
    const currentTerm = term === undefined ? before.currentTerm : Number(term);
    const known = { currentTerm, ...(currentTerm !== before.currentTerm && UNKNOWN_IN_NEW_TERM) };
    const step = stepOfEtcdMessage(node, message, { ...before, ...known });
    if (step === null) return;
    const peer = peerId === id ? null : (parseServerName(peerId) ?? null);
    this.#builder.addLine(number, {
      ...step,
      node,
      at,
      peer,
      changes: { ...known, ...step.changes },
    });
  }

  /** Reads a line from outside the Raft library. Most of these do not name their server. */
  #addProcessLine(number: number, { at, text, fields }: Line): void {
    const name = text.includes('starting an etcd server')
      ? fields['name']
      : /(?:^|: )name = (\S+)/.exec(text)?.[1];
    this.#name = name ?? this.#name;
    const node = parseServerName(fields['local-member-id']) ?? this.#onlyAuthor ?? this.#started;
    if (node === undefined) return;
    const attributes = `${text} ${stringifyValue(fields['local-member-attributes'])}`;
    this.#setName(node, /\{Name:(\S+) /.exec(attributes)?.[1]);
    if (text.includes('closed etcd server'))
      this.#builder.addLine(number, { node, at, event: 'stop', logged: { act: 'stops' } });
    const lost = /\bpeer (?:(\w+) )?became inactive/.exec(text);
    const peer = lost && parseServerName(fields['peer-id'] ?? lost[1]);
    if (peer && peer !== node)
      this.#builder.addLine(number, {
        node,
        at,
        peer,
        event: 'other',
        logged: { act: 'cannot-reach' },
      });
  }

  #setName(id: NodeId, value: unknown): void {
    const name = parseServerName(value);
    // etcd uses the name "default" if none is configured.
    if (name !== undefined && name !== 'default' && name !== id) this.#builder.names.set(id, name);
  }
}
