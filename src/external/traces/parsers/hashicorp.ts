import type { NodeId, Role } from '../../../core/raft/node.js';
import {
  parseNonNegativeInteger,
  isDamagedJsonLine,
  parseServerName,
} from '../parse-json-fields.js';
import type { ParsedTraceLine, TraceBuilder } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';
import { withTimes } from '../log-line-times.js';
import { parseHashicorpLine, peerOf, type LogMessage } from './hashicorp-lines.js';

/** The log of hashicorp/raft, as text or JSON. It contains roles and votes, but terms only for elections. */
export const hashicorpLogFormat: TraceFormat = {
  name: 'hashicorp',
  matchesLine: (line) => {
    // A course's log can use the same words, but lacks the library's level, logger and values.
    if (
      !/\[[A-Z]+\] +(?:\S+: ){0,2}entering |"@message"|raft: |Node at |\{Voter |quorum of nodes|request since/.test(
        line,
      )
    )
      return false;
    const kind = parseHashicorpLine(line)?.kind;
    return kind !== undefined && DISTINCTIVE_KINDS.has(kind);
  },
  *read(lines, builder, _options, originals) {
    const messages: (readonly [line: number, message: LogMessage])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const message = parseHashicorpLine(line);
      if (message !== null) messages.push([i + 1, message]);
      else if (isDamagedJsonLine(line)) builder.addUnreadableLine(i + 1);
    }
    const authors = new AuthorResolver(builder);
    for (const [, message] of messages) authors.learn(message);
    const usesPreVote = messages.some(([, { text }]) => text.startsWith('pre-vot'));
    const elections = new ElectionParser(usesPreVote);
    let previous = 0;
    for (const [line, message] of withTimes(messages, originals)) {
      if (
        originals
          .slice(Math.min(previous, line), Math.max(previous, line))
          .some((text) => OMISSION.test(text))
      )
        elections.forget();
      previous = line;
      const node = authors.authorOf(message);
      if (node === undefined) continue;
      const parsed = elections.parse(node, message);
      if (parsed !== null) builder.addLine(line, { ...parsed, node, at: message.at });
    }
  },
};

const DISTINCTIVE_KINDS: ReadonlySet<LogMessage['kind']> = new Set([
  'follower',
  'candidate',
  'leader',
  'rejects',
  'times-out',
  'loses-quorum',
  'cannot-reach',
  'finds-newer-term',
] as const);

/** A line that stands for omitted lines. */
const OMISSION = /^\W{0,9}(?:\.{3}|…|snip)/i;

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
    const { logger, value } = message;
    const self = namedAuthor(message);
    const known = this.#byLogger.get(logger) ?? new Set();
    this.#byLogger.set(logger, self === undefined ? known : known.add(self));
    for (const { groups } of (value('servers') ?? '').matchAll(MEMBER)) {
      this.#setName(groups?.['address'], groups?.['id']);
    }
    const { address, id } = peerOf(message);
    this.#setName(address, id);
  }

  #setName(address: unknown, id: unknown): void {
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

type Step = Omit<ParsedTraceLine, 'node' | 'at'>;

/** The library's default election timeout. A later win may belong to another election, whose lines are missing. */
const MAX_ELECTION_MS = 1000;

/** Interprets lines about elections. */
class ElectionParser {
  /** True if the servers use pre-vote, which is the default since hashicorp/raft 1.7. */
  readonly #usesPreVote: boolean;
  /** The term for which each server is a candidate, when that was last logged, and whether the term has begun. */
  readonly #terms = new Map<
    NodeId,
    { readonly term: number; readonly at: number; readonly hasBegun: boolean }
  >();

  constructor(usesPreVote: boolean) {
    this.#usesPreVote = usesPreVote;
  }

  /** Forgets the open elections, because lines are missing. */
  forget(): void {
    this.#terms.clear();
  }

  parse(node: NodeId, message: LogMessage): Step | null {
    const { at = 0, kind, text, value } = message;
    const term = parseNonNegativeInteger(value('term'));
    const peer = parseServerName(peerOf(message).id);
    this.#trackElection(node, kind, term, at);
    switch (kind) {
      case 'start':
        return { event: 'start', logged: { act: 'starts' } };
      case 'candidate':
        if (term === undefined) return roleStep(kind, term);
        return this.#usesPreVote
          ? { event: 'other', logged: { act: 'pre-candidate' } }
          : this.#beginTerm(node);
      case 'campaign':
        return this.#beginTerm(node);
      case 'leader': {
        const step = roleStep(kind, this.#terms.get(node)?.term);
        const event = this.#beginTerm(node)?.event ?? 'other';
        this.#terms.delete(node);
        return { ...step, event, changes: { ...step.changes, votedFor: node } };
      }
      case 'follower':
        // The server may have moved to a later term without logging it.
        return roleStep(kind, undefined);
      case 'loses-quorum':
        return { event: 'other', logged: { act: kind }, changes: { role: 'follower' } };
      case 'times-out':
        return { event: 'other', logged: { act: kind } };
      default:
        return peer === undefined || peer === node ? null : stepWithPeer(kind, text, peer, term);
    }
  }

  #trackElection(
    node: NodeId,
    kind: LogMessage['kind'],
    term: number | undefined,
    at: number,
  ): void {
    const known = this.#terms.get(node);
    // A candidate logs its next term before starting it, and logs it again if nobody has replied.
    if (term !== undefined && ['candidate', 'campaign', 'gets-vote', 'won'].includes(kind))
      this.#terms.set(node, { term, at, hasBegun: known?.term === term && known.hasBegun });
    else if (
      ['start', 'follower', 'candidate', 'times-out'].includes(kind) ||
      Math.abs(at - (known?.at ?? at)) > MAX_ELECTION_MS
    )
      this.#terms.delete(node);
  }

  /** Starts the term for which a server is a candidate, unless it has begun. */
  #beginTerm(node: NodeId): Step | null {
    const candidacy = this.#terms.get(node);
    if (candidacy === undefined || candidacy.hasBegun) return null;
    this.#terms.set(node, { ...candidacy, hasBegun: true });
    const step = roleStep('candidate', candidacy.term);
    return { ...step, event: 'timeout', changes: { ...step.changes, votedFor: node } };
  }
}

const roleStep = (role: Role, term: number | undefined): Step => ({
  event: 'other',
  logged: { act: role, term },
  changes: { role, currentTerm: term, votedFor: undefined },
});

function stepWithPeer(
  act: LogMessage['kind'],
  text: string,
  peer: NodeId,
  term: number | undefined,
): Step | null {
  const isPreVote = text.includes('pre-vote');
  switch (act) {
    case 'asks':
      return { event: 'send', peer, logged: { act, isPreVote } };
    case 'gets-vote':
      return { event: 'reply', peer, logged: { act, term } };
    case 'finds-newer-term':
      return { event: 'reply', peer, logged: { act } };
    case 'cannot-reach':
      return { event: 'other', peer, logged: { act } };
    case 'rejects': {
      const reason = REASONS.find(([words]) => text.includes(words))?.[1];
      return { event: 'request', peer, logged: { act, isPreVote, reason } };
    }
    default:
      return null;
  }
}

const REASONS = [
  ['have a leader', 'has-leader'],
  ['our last', 'log-behind'],
  ['node is not', 'not-voter'],
] as const;
