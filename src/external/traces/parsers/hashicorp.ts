import type { NodeId, Role } from '../../../core/raft/node.js';
import { createDamageDetector } from '../damaged-lines.js';
import type { ParsedTraceLine } from '../trace-builder.js';
import type { TraceFormat } from '../trace-format.js';
import { withTimes, type NumberedMessage } from '../log-line-times.js';
import { hasOmissionBetween, isAboutRaft } from '../log-line-topics.js';
import { findAuthors } from './hashicorp-authors.js';
import { identifyServers, withOwnVotes, type IdentifiedMessage } from './hashicorp-identities.js';
import {
  findMembers,
  MAX_ELECTION_MS,
  parseHashicorpLine,
  termOf,
  type LogMessage,
} from './hashicorp-lines.js';
import { findLoneWins } from './hashicorp-wins.js';

/** The log of hashicorp/raft, as text or JSON. It contains roles and votes, but terms only for elections. */
export const hashicorpLogFormat: TraceFormat = {
  name: 'hashicorp',
  layout: /\[[A-Z]+\] |"@message"/,
  matchesLine: (line) => {
    if (!/\[[A-Z]+\] |raft: /.test(line) && !LIBRARY_WORDS.test(line)) return false;
    const message = parseHashicorpLine(line);
    if (message === null || !DISTINCTIVE_KINDS.has(message.kind)) return false;
    const { prefix, text } = message;
    const hasLevel = /\[[A-Z]+\] (?:\S+: ){0,2}$/.test(prefix);
    const hasLogger = prefix.endsWith('raft: ');
    const isRoleChange = text.startsWith('entering');
    return (
      LIBRARY_WORDS.test(line) ||
      (hasLevel && (hasLogger || isRoleChange)) ||
      (prefix.includes('raft: ') && LIBRARY_VALUES.test(line))
    );
  },
  findNames: findMembers,
  *read(lines, builder, _options, originals) {
    const parsed: NumberedMessage<LogMessage>[] = [];
    const damageAt = createDamageDetector(lines, hashicorpLogFormat.matchesLine);
    for (const [i, line] of lines.entries()) {
      yield;
      const damage = damageAt(i);
      const message = damage === null ? parseHashicorpLine(line) : null;
      if (message !== null) parsed.push([i + 1, message]);
      else if (damage !== null) builder.addUnreadableLine(i + 1, damage);
      else if (isAboutRaft(line)) builder.addUnusedLine(i + 1, line);
    }
    const timed = withTimes(parsed, originals, follows);
    const messages = identifyServers(timed, lines, builder.names);
    const authors = withWinners(messages, findAuthors(messages, builder.id));
    const loneWins = findLoneWins(messages, authors);
    const elections = new ElectionParser(usesPreVote(messages, authors));
    for (const [i, message] of withOwnVotes(messages, authors, builder.names).entries()) {
      const [line] = timed[i]!;
      if (hasOmissionBetween(originals, timed[i - 1]?.[0] ?? line, line)) {
        elections.forget();
        builder.markOmission();
      }
      const node = authors[i];
      if (node === undefined || loneWins.get(i) === 'unclear')
        builder.addUnusedLine(line, message.text, { lacksAuthor: true });
      else {
        const step =
          elections.parse(node, message) ?? (loneWins.has(i) ? elections.lead(node) : null);
        if (step !== null) builder.addLine(line, { ...step, node, at: message.at });
        else if (PEER_KINDS.has(message.kind) && !message.peer)
          builder.addUnusedLine(line, message.text);
      }
    }
  },
};

/** Parts of a line that only this library writes, unlike "entering leader state". */
const LIBRARY_WORDS =
  /"@message"|Node at |\{Voter |quorum of nodes|request since (?:we have|our last|node is)/;

/** The library's values, and the wording of its messages that have none. */
const LIBRARY_VALUES =
  /: [a-z-]+=|timeout from "|restarting election|[fF]ailed to | since |newer term/;

/** The messages that mean nothing without the other server's name. */
const PEER_KINDS: ReadonlySet<LogMessage['kind']> = new Set([
  'asks',
  'gets-vote',
  'rejects',
  'cannot-reach',
  'finds-newer-term',
] as const);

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

/** The messages that can come directly after each kind. */
const NEXT_KINDS: Partial<Record<LogMessage['kind'], readonly LogMessage['kind'][]>> = {
  start: ['follower'],
  follower: ['times-out'],
  'times-out': ['candidate'],
  candidate: ['pre-vote', 'campaign', 'asks', 'gets-vote', 'won', 'leader'],
  'gets-vote': ['won'],
  won: ['leader'],
  'cannot-reach': ['loses-quorum'],
  'loses-quorum': ['follower'],
  'finds-newer-term': ['follower'],
};

const follows = (first: LogMessage, second: LogMessage): boolean =>
  NEXT_KINDS[first.kind]?.includes(second.kind) === true;

type Authors = readonly (NodeId | undefined)[];

/** The longest time between a server's win and its line about being the leader. */
const MAX_TAKEOVER_MS = 1000;

/** Adds the authors of "election won", which names no server. The winner's next line is "entering leader state". */
function withWinners(messages: readonly LogMessage[], authors: Authors): Authors {
  const all = [...authors];
  const candidacies = new Map<NodeId, number | undefined>();
  let wins: number[] = [];
  for (const [i, message] of messages.entries()) {
    const { kind, at = 0 } = message;
    const node = authors[i];
    if (node === undefined) {
      if (kind === 'won') wins.push(i);
    } else if (kind === 'candidate') {
      candidacies.set(node, termOf(message));
    } else if (kind === 'leader') {
      const term = candidacies.get(node);
      candidacies.delete(node);
      wins = wins.filter((win) => Math.abs(at - (messages[win]!.at ?? 0)) <= MAX_TAKEOVER_MS);
      const terms = wins.map((win) => termOf(messages[win]!));
      const isClear = new Set(terms).size === 1 && (terms[0] ?? Infinity) >= (term ?? 0);
      const position = isClear ? 0 : terms.indexOf(term);
      if (position >= 0) all[wins.splice(position, 1)[0]!] = node;
    }
  }
  return all;
}

/**
 * True if a line mentions a server's own pre-vote, or a running server is a candidate for the same term twice. The
 * default log level shows nothing else of a pre-vote that gets no replies.
 */
function usesPreVote(messages: readonly LogMessage[], authors: Authors): boolean {
  const candidacies = new Map<NodeId | undefined, LogMessage>();
  return messages.some((message, i) => {
    const { kind, text, at } = message;
    if (kind === 'start') candidacies.clear();
    // Versions that put the term into the sentence have no pre-vote.
    if (kind !== 'candidate' || text.includes('in term')) return text.startsWith('pre-vot');
    const before = candidacies.get(authors[i]);
    candidacies.set(authors[i], message);
    if (before === undefined || authors[i] === undefined) return false;
    const isCopy = at !== undefined && at === before.at;
    return !isCopy && termOf(message) !== undefined && termOf(message) === termOf(before);
  });
}

type Step = Omit<ParsedTraceLine, 'node' | 'at'>;

/** Interprets lines about elections. */
class ElectionParser {
  /** True if the servers use pre-vote, which is the default since hashicorp/raft 1.7. */
  readonly #usesPreVote: boolean;
  /** The term for which each server is a candidate, when that was last logged, and whether it has begun or is won. */
  readonly #terms = new Map<
    NodeId,
    {
      readonly term: number;
      readonly at: number;
      readonly hasBegun: boolean;
      readonly isWon: boolean;
    }
  >();

  constructor(hasPreVote: boolean) {
    this.#usesPreVote = hasPreVote;
  }

  /** Forgets the open elections, because lines are missing. */
  forget(): void {
    this.#terms.clear();
  }

  parse(node: NodeId, message: IdentifiedMessage): Step | null {
    const { at = 0, kind, text, peer } = message;
    const term = termOf(message);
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
      case 'leader':
        return this.lead(node);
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

  /** Makes a server the leader of the term for which it is a candidate. */
  lead(node: NodeId): Step {
    const step = roleStep('leader', this.#terms.get(node)?.term);
    const event = this.#beginTerm(node)?.event ?? 'other';
    this.#terms.delete(node);
    return { ...step, event, changes: { ...step.changes, votedFor: node } };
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
      this.#terms.set(node, {
        term,
        at,
        hasBegun: known?.term === term && known.hasBegun,
        isWon: kind === 'won',
      });
    else if (
      ['start', 'follower', 'candidate', 'times-out'].includes(kind) ||
      (known?.isWon === false && Math.abs(at - known.at) > MAX_ELECTION_MS)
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
