import type { NodeId } from '../../../core/raft/node.js';
import { countOf, fieldsIn, isDamaged, nameOf, textOf } from '../fields.js';
import type { Note, Notebook } from '../trace-builder.js';
import type { Source } from '../source.js';
import { timeIn } from '../times.js';
import type { RecordedRequest } from '../trace.js';

/** The log of hashicorp/raft, as text or JSON. It contains roles and votes, but terms only for elections. */
export const hashicorp: Source = {
  name: 'hashicorp',
  isIts: (line) => {
    const message = messageIn(line);
    return message !== null && /^entering (?:follower|candidate|leader) state/.test(message.text);
  },
  *read(lines, notebook) {
    const messages: (readonly [line: number, message: Message])[] = [];
    for (const [i, line] of lines.entries()) {
      yield;
      const message = messageIn(line);
      if (message !== null) messages.push([i + 1, message]);
      else if (isDamaged(line)) notebook.miss(i + 1);
    }
    const servers = new Servers(notebook);
    for (const [, message] of messages) servers.learn(message);
    const asksFirst = messages.some(([, { text }]) => text.startsWith('pre-vot'));
    const campaigns = new Campaigns(asksFirst);
    for (const [line, message] of messages) {
      const node = servers.nameOf(message);
      const note = node === undefined ? null : campaigns.noteOf(node, message);
      if (note !== null) notebook.note(line, note);
    }
  },
};

/** The message in a line, with its values. */
interface Message {
  /** The name of its logger, which several servers can share. */
  readonly logger: string;
  readonly at: number | undefined;
  readonly text: string;
  readonly value: (key: string) => string | undefined;
}

/** Loggers can have any name or none. If the source location is enabled, it comes before the name. */
const TEXT = new RegExp(
  String.raw`^(?<time>\S+(?: \S+)??)\s+\[[A-Z]+\]\s+(?:\S+\.go:\d+: )?(?:(?<name>\S+): )?` +
    String.raw`(?<text>(?:entering \w+ state|initial configuration|[\w-]+(?:,? [\w-]+)+))(?:: (?<values>.*))?$`,
);

function messageIn(line: string): Message | null {
  const fields = fieldsIn(line);
  if (fields === null) {
    const groups = TEXT.exec(line)?.groups;
    if (groups === undefined) return null;
    const { time = '', name = '', text = '', values = '' } = groups;
    const value = (key: string) =>
      new RegExp(`(?:^|\\s)${key}=(?:"([^"]*)"|(\\S*))`).exec(values)?.slice(1).find(Boolean);
    return { logger: loggerOf(name), at: timeIn(time), text, value };
  }
  const { '@module': module = '', '@message': text, '@timestamp': time } = fields;
  if (typeof module !== 'string' || typeof text !== 'string') return null;
  const value = (key: string) => {
    const given = fields[key];
    return given === undefined || given === '' ? undefined : textOf(given);
  };
  return { logger: loggerOf(module), at: timeIn(String(time)), text, value };
}

/** `node-1.raft` belongs to node-1. */
const loggerOf = (name: string) => name.replace(/\.raft$/, '') || 'raft';

/**
 * Finds the author of a line. Vault, Consul and Nomad use the same logger name on all servers, so a server is
 * identified by its ID or address, as far as the file contains them.
 */
class Servers {
  readonly #notebook: Notebook;
  /** Servers that use each logger, by address or ID. */
  readonly #byLogger = new Map<string, Set<NodeId>>();

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
  }

  learn(message: Message): void {
    const { logger, text, value } = message;
    const self = selfIn(message);
    const known = this.#byLogger.get(logger) ?? new Set();
    this.#byLogger.set(logger, self === undefined ? known : known.add(self));
    for (const { groups } of (value('servers') ?? '').matchAll(MEMBER)) {
      this.#call(groups?.['address'], groups?.['id']);
    }
    if (/^asking for (?:pre-)?vote$/.test(text)) this.#call(value('address'), value('from'));
  }

  #call(address: string | undefined, id: string | undefined): void {
    const [from, to] = [nameOf(address), nameOf(id)];
    if (from !== undefined && to !== undefined && from !== to) this.#notebook.names.set(from, to);
  }

  /** Undefined if several servers use this logger, and the line does not say which one wrote it. */
  nameOf(message: Message): NodeId | undefined {
    const self = selfIn(message);
    if (self !== undefined) return self;
    const { logger } = message;
    const { names } = this.#notebook;
    const known = [...(this.#byLogger.get(logger) ?? [])].map((name) => names.get(name) ?? name);
    const [one, another] = new Set(known);
    if (one !== undefined) return another === undefined ? one : undefined;
    // A name with a number is usually the server's.
    const isFirst = this.#notebook.id === 1 || /\d/.test(logger);
    return isFirst ? (nameOf(logger) ?? logger) : `${logger} ${this.#notebook.id}`;
  }
}

const MEMBER = /ID:(?<id>\S+) Address:(?<address>[^\s}]+)/g;

/** The server that a line names as its author. */
function selfIn({ text, value }: Message): NodeId | undefined {
  if (/^(?:pre-)?voting for self$/.test(text)) return nameOf(value('id'));
  const self = value('node') ?? value('leader') ?? value('follower') ?? '';
  return nameOf(/^Node at (?<address>\S+) \[/.exec(self)?.groups?.['address']);
}

/** Interprets lines about elections. */
class Campaigns {
  /** The default since version 1.7. */
  readonly #asksFirst: boolean;
  /** The latest term for which each server was a candidate, and whether it has begun. */
  readonly #terms = new Map<NodeId, { readonly term: number; readonly hasBegun: boolean }>();

  constructor(asksFirst: boolean) {
    this.#asksFirst = asksFirst;
  }

  noteOf(node: NodeId, { at, text, value }: Message): Note | null {
    const term = countOf(value('term'));
    switch (text) {
      case 'initial configuration':
        return { node, at, event: 'start' };
      case 'entering candidate state': {
        // The term is mentioned before it begins, and again if nobody has replied.
        const isAgain = term === this.#terms.get(node)?.term;
        if (term === undefined || isAgain) return null;
        this.#terms.set(node, { term, hasBegun: false });
        return this.#asksFirst ? null : this.#begin(node, at);
      }
      case 'voting for self':
      case 'pre-vote successful, starting election':
        return this.#begin(node, at);
      case 'entering leader state': {
        const changes = { role: 'leader', currentTerm: this.#terms.get(node)?.term } as const;
        const begins = this.#begin(node, at);
        return begins === null
          ? { node, at, event: 'other', changes }
          : { ...begins, changes: { ...begins.changes, ...changes } };
      }
      case 'entering follower state': {
        // It may have reached a later term without saying which.
        const changes = { role: 'follower', currentTerm: undefined, votedFor: undefined } as const;
        return { node, at, event: 'other', changes };
      }
      case 'vote granted':
        return term === undefined ? null : voteOf(node, at, nameOf(value('from')), term);
      default:
        return null;
    }
  }

  /** Starts the term for which a server is a candidate, unless it has begun. */
  #begin(node: NodeId, at: number | undefined): Note | null {
    const stands = this.#terms.get(node);
    if (stands === undefined || stands.hasBegun) return null;
    const { term } = stands;
    this.#terms.set(node, { term, hasBegun: true });
    const changes = { role: 'candidate', currentTerm: term, votedFor: node } as const;
    return { node, at, event: 'timeout', changes };
  }
}

function voteOf(
  node: NodeId,
  at: number | undefined,
  voter: NodeId | undefined,
  term: number,
): Note | null {
  if (voter === undefined || voter === node) return null;
  const request: RecordedRequest = {
    path: '/request_vote',
    body: { term, candidateId: node, lastLogIndex: 0, lastLogTerm: 0 },
  };
  const reply = { term, voteGranted: true };
  return { node, at, event: 'reply', peer: voter, request, reply };
}
