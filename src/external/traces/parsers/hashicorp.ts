import type { NodeId } from '../../../core/raft/node.js';
import {
  parseNonNegativeInteger,
  parseJsonLine,
  isDamagedJsonLine,
  parseServerName,
  stringifyValue,
} from '../parse-json-fields.js';
import type { ParsedTraceLine, TraceBuilder } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';
import { parseDateTime } from '../parse-timestamps.js';
import type { TraceRpcRequest } from '../trace.js';

/** The log of hashicorp/raft, as text or JSON. It contains roles and votes, but terms only for elections. */
export const hashicorpLogFormat: TraceFormat = {
  name: 'hashicorp',
  matchesLine: (line) => {
    const message = parseMessage(line);
    return message !== null && /^entering (?:follower|candidate|leader) state/.test(message.text);
  },
  *read(lines, builder) {
    const messages: (readonly [line: number, message: LogMessage])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const message = parseMessage(line);
      if (message !== null) messages.push([i + 1, message]);
      else if (isDamagedJsonLine(line)) builder.addUnreadableLine(i + 1);
    }
    const authors = new AuthorResolver(builder);
    for (const [, message] of messages) authors.learn(message);
    const usesPreVote = messages.some(([, { text }]) => text.startsWith('pre-vot'));
    const elections = new ElectionParser(usesPreVote);
    for (const [line, message] of messages) {
      const node = authors.authorOf(message);
      const parsed = node === undefined ? null : elections.parse(node, message);
      if (parsed !== null) builder.addLine(line, parsed);
    }
  },
};

/** The message in a line, with its values. */
interface LogMessage {
  /** The name of its logger, which several servers can share. */
  readonly logger: string;
  readonly at: number | undefined;
  readonly text: string;
  readonly value: (key: string) => string | undefined;
}

/** Loggers can have any name or none. If the source location is enabled, it comes before the name. */
const TEXT_LINE = new RegExp(
  String.raw`^(?<time>\S+(?: \S+)??)\s+\[[A-Z]+\]\s+(?:\S+\.go:\d+: )?(?:(?<name>\S+): )?` +
    String.raw`(?<text>(?:entering \w+ state|initial configuration|[\w-]+(?:,? [\w-]+)+))(?:: (?<values>.*))?$`,
);

function parseMessage(line: string): LogMessage | null {
  const fields = parseJsonLine(line);
  if (fields === null) {
    const groups = TEXT_LINE.exec(line)?.groups;
    if (groups === undefined) return null;
    const { time = '', name = '', text = '', values = '' } = groups;
    const value = (key: string) =>
      new RegExp(`(?:^|\\s)${key}=(?:"([^"]*)"|(\\S*))`).exec(values)?.slice(1).find(Boolean);
    return { logger: loggerOf(name), at: parseDateTime(time), text, value };
  }
  const { '@module': module = '', '@message': text, '@timestamp': time } = fields;
  if (typeof module !== 'string' || typeof text !== 'string') return null;
  const value = (key: string) => {
    const raw = fields[key];
    return raw === undefined || raw === '' ? undefined : stringifyValue(raw);
  };
  return { logger: loggerOf(module), at: parseDateTime(String(time)), text, value };
}

/** Strips the `.raft` suffix from a logger's name, so that `node-1.raft` becomes `node-1`. */
const loggerOf = (name: string) => name.replace(/\.raft$/, '') || 'raft';

/**
 * Finds the author of a line. Vault, Consul and Nomad use the same logger name on all servers, so a server is
 * identified by its ID or address, as far as the file contains them.
 */
class AuthorResolver {
  readonly #builder: TraceBuilder;
  /** Servers that use each logger, by address or ID. */
  readonly #byLogger = new Map<string, Set<NodeId>>();

  constructor(builder: TraceBuilder) {
    this.#builder = builder;
  }

  learn(message: LogMessage): void {
    const { logger, text, value } = message;
    const self = namedAuthor(message);
    const known = this.#byLogger.get(logger) ?? new Set();
    this.#byLogger.set(logger, self === undefined ? known : known.add(self));
    for (const { groups } of (value('servers') ?? '').matchAll(MEMBER)) {
      this.#setName(groups?.['address'], groups?.['id']);
    }
    if (/^asking for (?:pre-)?vote$/.test(text)) this.#setName(value('address'), value('from'));
  }

  #setName(address: string | undefined, id: string | undefined): void {
    const [from, to] = [parseServerName(address), parseServerName(id)];
    if (from !== undefined && to !== undefined && from !== to) this.#builder.names.set(from, to);
  }

  /**
   * Returns the server that wrote a line, or undefined if several servers share its logger and the line does not name
   * one.
   */
  authorOf(message: LogMessage): NodeId | undefined {
    const self = namedAuthor(message);
    if (self !== undefined) return self;
    const { logger } = message;
    const { names } = this.#builder;
    const known = [...(this.#byLogger.get(logger) ?? [])].map((name) => names.get(name) ?? name);
    const [one, another] = new Set(known);
    if (one !== undefined) return another === undefined ? one : undefined;
    // Use the logger's name as the server's name. If it has no number, it may be shared, so add the builder's id in all
    // files but the first.
    const isFirst = this.#builder.id === 1 || /\d/.test(logger);
    return isFirst ? (parseServerName(logger) ?? logger) : `${logger} ${this.#builder.id}`;
  }
}

const MEMBER = /ID:(?<id>\S+) Address:(?<address>[^\s}]+)/g;

/** The server that a line names as its author. */
function namedAuthor({ text, value }: LogMessage): NodeId | undefined {
  if (/^(?:pre-)?voting for self$/.test(text)) return parseServerName(value('id'));
  const self = value('node') ?? value('leader') ?? value('follower') ?? '';
  return parseServerName(/^Node at (?<address>\S+) \[/.exec(self)?.groups?.['address']);
}

/** Interprets lines about elections. */
class ElectionParser {
  /** True if the servers use pre-vote, which is the default since hashicorp/raft 1.7. */
  readonly #usesPreVote: boolean;
  /** The latest term for which each server was a candidate, and whether it has begun. */
  readonly #terms = new Map<NodeId, { readonly term: number; readonly hasBegun: boolean }>();

  constructor(usesPreVote: boolean) {
    this.#usesPreVote = usesPreVote;
  }

  parse(node: NodeId, { at, text, value }: LogMessage): ParsedTraceLine | null {
    const term = parseNonNegativeInteger(value('term'));
    switch (text) {
      case 'initial configuration':
        return { node, at, event: 'start' };
      case 'entering candidate state': {
        // Ignore a repeated term. A candidate logs its next term before starting it, and logs it again if nobody has
        // replied.
        const isAgain = term === this.#terms.get(node)?.term;
        if (term === undefined || isAgain) return null;
        this.#terms.set(node, { term, hasBegun: false });
        return this.#usesPreVote ? null : this.#beginTerm(node, at);
      }
      case 'voting for self':
      case 'pre-vote successful, starting election':
        return this.#beginTerm(node, at);
      case 'entering leader state': {
        const changes = { role: 'leader', currentTerm: this.#terms.get(node)?.term } as const;
        const begins = this.#beginTerm(node, at);
        return begins === null
          ? { node, at, event: 'other', changes }
          : { ...begins, changes: { ...begins.changes, ...changes } };
      }
      case 'entering follower state': {
        // Mark the term and vote as unknown, because the server may have moved to a later term without logging it.
        const changes = { role: 'follower', currentTerm: undefined, votedFor: undefined } as const;
        return { node, at, event: 'other', changes };
      }
      case 'vote granted':
        return term === undefined
          ? null
          : voteReplyLine(node, at, parseServerName(value('from')), term);
      default:
        return null;
    }
  }

  /** Starts the term for which a server is a candidate, unless it has begun. */
  #beginTerm(node: NodeId, at: number | undefined): ParsedTraceLine | null {
    const candidacy = this.#terms.get(node);
    if (candidacy === undefined || candidacy.hasBegun) return null;
    const { term } = candidacy;
    this.#terms.set(node, { term, hasBegun: true });
    const changes = { role: 'candidate', currentTerm: term, votedFor: node } as const;
    return { node, at, event: 'timeout', changes };
  }
}

function voteReplyLine(
  node: NodeId,
  at: number | undefined,
  voter: NodeId | undefined,
  term: number,
): ParsedTraceLine | null {
  if (voter === undefined || voter === node) return null;
  const request: TraceRpcRequest = {
    path: '/request_vote',
    body: { term, candidateId: node, lastLogIndex: 0, lastLogTerm: 0 },
  };
  const reply = { term, voteGranted: true };
  return { node, at, event: 'reply', peer: voter, request, reply };
}
