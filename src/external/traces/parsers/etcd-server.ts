import type { NodeId } from '../../../core/raft/node.js';
import {
  findEtcdRaftMessage,
  hasNameForId,
  isLongMemberId,
  isWrittenByEtcd,
  parseEtcdLogLine,
  type EtcdLogLine,
  type EtcdRaftMessage,
} from './etcd-server-lines.js';
import { stepOfEtcdMessage } from './etcd-server-steps.js';
import { withTimes, type NumberedMessage } from '../log-line-times.js';
import { hasOmissionBetween, isAboutRaft } from '../log-line-topics.js';
import { createDamageDetector } from '../damaged-lines.js';
import { parseServerName, stringifyValue } from '../parse-json-fields.js';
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
  'res',
  'lastLogIndex',
  'lastLogTerm',
] as const;

/**
 * The log of an etcd server, as JSON or text. It contains roles, terms, members and votes, and the end of both logs for
 * each vote. Entries and most messages of a leader are missing.
 */
export const etcdServerLogFormat: TraceFormat = {
  name: 'etcd-server',
  layout: /"caller"|raft\d{4}\/| [A-Z] \| |\.go:\d+\t|\b[\da-f]{13,16}\b/,
  matchesLine: (line, original) => {
    if (findEtcdRaftMessage(line.replaceAll(/\s+/g, ' ')) === null) return false;
    const logged = parseEtcdLogLine(line, original);
    const message = findEtcdRaftMessage(logged.text);
    return message !== null && isWrittenByEtcd(logged, message);
  },
  *read(lines, builder, _options, originals) {
    const parsed: NumberedMessage<Line>[] = [];
    const damageAt = createDamageDetector(lines, etcdServerLogFormat.matchesLine);
    for (const [i, line] of lines.entries()) {
      yield;
      if (line === '') continue;
      const logged = parseEtcdLogLine(line, originals[i]);
      const damage = logged.fields['msg'] === undefined ? damageAt(i) : null;
      if (damage !== null) builder.addUnreadableLine(i + 1, damage);
      else parsed.push([i + 1, { ...logged, message: findEtcdRaftMessage(logged.text) }]);
    }
    const all = withoutForeignMessages(parsed);
    for (const field of FIELDS) builder.recordedFields.add(field);
    const authors = new Set(all.flatMap(([, { message }]) => message?.values['id'] ?? []));
    const onlyAuthor = authors.size === 1 ? parseServerName([...authors][0]) : undefined;
    const parser = new EtcdLogParser(builder, onlyAuthor);
    const timed = withTimes(all, originals, follows);
    for (const [i, [number, line]] of timed.entries()) {
      const { role, term } = line.message?.values ?? {};
      const next = timed[i + 1]?.[1].message;
      // etcd logs "became follower" before it logs its start.
      const isStarting =
        role === 'follower' && next?.kind === 'start' && next.values['term'] === term;
      if (hasOmissionBetween(originals, timed[i - 1]?.[0] ?? number, number))
        builder.markOmission();
      if (isStarting) continue;
      const isUnderstood = parser.addLine(number, line);
      const text = lines[number - 1] ?? '';
      if (!isUnderstood && isAboutRaft(text)) builder.addUnusedLine(number, text);
    }
  },
};

/** Removes the messages that another program printed in etcd's words. A short ID is plausible only among short IDs. */
function withoutForeignMessages(
  lines: readonly NumberedMessage<Line>[],
): readonly NumberedMessage<Line>[] {
  const hasShortIds = lines.some(
    ([, line]) =>
      line.message !== null &&
      !isLongMemberId(line.message.values['id'] ?? '') &&
      isWrittenByEtcd(line, line.message),
  );
  return lines.map(([number, line]) => {
    const { message } = line;
    const isKept =
      message === null || isWrittenByEtcd(line, message) || (hasShortIds && !hasNameForId(message));
    return [number, isKept ? line : { ...line, message: null }];
  });
}

/** The order of a server's messages within one term. */
const TERM_ORDER = [
  'higher-term',
  'follower',
  'candidate',
  'request',
  'reply',
  'decision',
  'leader',
];

function follows({ message: first }: Line, { message: second }: Line): boolean {
  if (first === null || second === null || first.values['id'] !== second.values['id']) return false;
  const [a = -1, b = -1] = [first, second].map(({ kind, values }) =>
    TERM_ORDER.indexOf(values['role'] ?? kind),
  );
  const rise = Number(second.values['term']) - Number(first.values['term']);
  return rise > 0 || (rise === 0 && a >= 0 && a < b);
}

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

  /** Returns false if the line's message is unknown. */
  addLine(number: number, line: Line): boolean {
    const { at = 0, message } = line;
    if (at < this.#at) [this.#started, this.#name] = [undefined, undefined];
    this.#at = at;
    if (message === null) return this.#addProcessLine(number, line);
    this.#addRaftLine(number, line.at, message);
    return true;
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
  #addProcessLine(number: number, { at, text, fields }: Line): boolean {
    const name = text.includes('starting an etcd server')
      ? fields['name']
      : /(?:^|: )name = (\S+)/.exec(text)?.[1];
    this.#name = name ?? this.#name;
    const node = parseServerName(fields['local-member-id']) ?? this.#onlyAuthor ?? this.#started;
    const stops = text.includes('closed etcd server');
    const lost = /\bpeer (?:(\w+) )?became inactive/.exec(text);
    const peer = lost && parseServerName(fields['peer-id'] ?? lost[1]);
    if (node !== undefined) {
      const attributes = `${text} ${stringifyValue(fields['local-member-attributes'])}`;
      this.#setName(node, /\{Name:(\S+) /.exec(attributes)?.[1]);
    }
    if (!stops && !peer) return name !== undefined;
    if (node === undefined || node === peer)
      this.#builder.addUnusedLine(number, text, { lacksAuthor: true });
    else if (peer)
      this.#builder.addLine(number, {
        node,
        at,
        peer,
        event: 'other',
        logged: { act: 'cannot-reach' },
      });
    else this.#builder.addLine(number, { node, at, event: 'stop', logged: { act: 'stops' } });
    return true;
  }

  #setName(id: NodeId, value: unknown): void {
    const name = parseServerName(value);
    // etcd uses the name "default" if none is configured.
    if (name !== undefined && name !== 'default' && name !== id) this.#builder.names.set(id, name);
  }
}
