/* hashicorp/raft calls a server by its address in some lines, and by its ID in others. This file gives it one name. */
import type { NodeId } from '../../../core/raft/node.js';
import { binarySearch } from '../../../core/util/binary-search.js';
import type { FileStretch, NumberedMessage } from '../log-line-times.js';
import { parseServerName } from '../parse-json-fields.js';
import type { ServerRenames } from '../rename-servers.js';
import {
  findMembers,
  isVoteForSelf,
  MAX_ELECTION_MS,
  namedAuthorOf,
  namesOtherServer,
  peerOf,
  type LogMessage,
} from './hashicorp-lines.js';

/** A message with the servers that it names, each under its one name. */
export interface IdentifiedMessage extends LogMessage, FileStretch {
  readonly self: NodeId | undefined;
  readonly peer: NodeId | undefined;
}

/** Replaces addresses by IDs, and adds the pairs to `names`, which starts with those that any file states. */
export function identifyServers(
  messages: readonly NumberedMessage<LogMessage & FileStretch>[],
  lines: readonly string[],
  names: Map<NodeId, NodeId>,
): readonly IdentifiedMessage[] {
  const idsByAddress = new Map<NodeId, { readonly line: number; readonly id: NodeId }[]>();
  for (const [i, text] of lines.entries()) {
    for (const [address, id] of findMembers(text)) {
      const ids = idsByAddress.get(address) ?? [];
      if (ids.at(-1)?.id !== id) ids.push({ line: i + 1, id });
      idsByAddress.set(address, ids);
    }
  }
  // An address can pass to another server, so the latest statement before the line counts.
  const resolve = (name: NodeId | undefined, line: number): NodeId | undefined => {
    if (name === undefined) return undefined;
    const ids = idsByAddress.get(name) ?? [];
    const next = binarySearch(0, ids.length, (i) => ids[i]!.line > line);
    return ids[Math.max(0, next - 1)]?.id ?? names.get(name) ?? name;
  };
  const resolveAll = (): readonly IdentifiedMessage[] =>
    messages.map(([line, message]) => ({
      ...message,
      self: resolve(namedAuthorOf(message), line),
      peer: resolve(parseServerName(peerOf(message)), line),
    }));
  const identified = resolveAll();
  const learned = findCandidateIds(identified, new Set(names.values()));
  for (const [address, id] of learned) names.set(address, id);
  return learned.size === 0 ? identified : resolveAll();
}

/** Pairs a candidate's address with the ID in "voting for self", if no other candidate can have written that line. */
function findCandidateIds(
  messages: readonly IdentifiedMessage[],
  knownIds: ReadonlySet<NodeId>,
): ServerRenames {
  const authors = new Set(messages.flatMap((one) => (isVoteForSelf(one) ? [] : one.self)));
  const waiting = new Map<string, Set<NodeId>>();
  const pairs = findWinnerIds(messages).filter(
    ([address, id]) => !knownIds.has(address) && !authors.has(id),
  );
  for (const message of messages) {
    const { self, kind, logger, section, value } = message;
    if (self === undefined) continue;
    const election = `${logger} ${section} ${value('term')}`;
    const candidates = waiting.get(election) ?? new Set<NodeId>();
    if (kind === 'candidate' && !knownIds.has(self)) waiting.set(election, candidates.add(self));
    if (!isVoteForSelf(message) || candidates.size !== 1) continue;
    if (!authors.has(self)) pairs.push([[...candidates][0]!, self]);
    waiting.delete(election);
  }
  return withoutConflicts(pairs);
}

/** For sections that begin in the middle of an election, pairs the winner's address with the ID that voted for itself. */
function findWinnerIds(messages: readonly IdentifiedMessage[]): readonly Pair[] {
  const named = messages.filter(({ self }) => self !== undefined);
  return named.flatMap((vote, i): readonly Pair[] => {
    const win = named[i + 1];
    const isFirst = named[i - 1]?.section !== vote.section;
    if (!isFirst || !isVoteForSelf(vote) || win?.kind !== 'leader') return [];
    const isSameElection =
      win.section === vote.section &&
      win.logger === vote.logger &&
      (win.at ?? 0) - (vote.at ?? 0) <= MAX_ELECTION_MS;
    return isSameElection ? [[win.self!, vote.self!]] : [];
  });
}

/**
 * Recognizes the own votes of candidates whose IDs no line states. The tally includes the own vote, so a vote for which
 * it has no other room is taken as that one. Adds the IDs to `names`, but never renames an author on such evidence.
 */
export function withOwnVotes(
  messages: readonly IdentifiedMessage[],
  authors: readonly (NodeId | undefined)[],
  names: Map<NodeId, NodeId>,
): readonly IdentifiedMessage[] {
  const voters = messages.filter(({ kind }) => kind === 'gets-vote').map(({ peer }) => peer);
  const knownIds = new Set([...names.values(), ...voters]);
  const allAuthors = new Set(authors);
  const distinct = new Set(
    messages.flatMap((one, i) => (namesOtherServer(one) ? `${authors[i]} ${one.peer}` : [])),
  );
  const votersByElection = new Map<string, Set<NodeId>>();
  const pairs: Pair[] = [];
  const resolved = messages.map((message, i) => {
    const [{ kind, peer, value }, author] = [message, authors[i]];
    if (kind !== 'gets-vote' || !peer || !author || knownIds.has(author)) return message;
    const election = `${author} ${value('term')}`;
    const counted = votersByElection.get(election) ?? new Set([author]);
    const isOther = counted.has(peer) || allAuthors.has(peer) || distinct.has(`${author} ${peer}`);
    if (isOther || counted.size < Number(value('tally') ?? Infinity)) {
      votersByElection.set(election, counted.add(peer));
      return message;
    }
    pairs.push([peer, author]);
    return { ...message, peer: author };
  });
  for (const [id, author] of withoutConflicts(pairs)) names.set(id, author);
  return resolved;
}

type Pair = readonly [NodeId, NodeId];

/** Keeps the pairs whose names occur in no different pair. */
function withoutConflicts(pairs: readonly Pair[]): ServerRenames {
  const partners = new Map<NodeId, Set<NodeId>>();
  for (const [a, b] of pairs) {
    partners.set(a, (partners.get(a) ?? new Set<NodeId>()).add(b));
    partners.set(b, (partners.get(b) ?? new Set<NodeId>()).add(a));
  }
  return new Map(pairs.filter((pair) => pair.every((name) => partners.get(name)?.size === 1)));
}
