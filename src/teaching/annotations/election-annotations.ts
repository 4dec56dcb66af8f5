import type { Moment } from '../../core/history/moment.js';
import { nodesConfirmingRead } from '../../core/raft/follower-contact.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { isPreCandidate, termAt, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { voterSetsOf } from '../../core/raft/quorum.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findCurrentSplit } from '../explain/current-split.js';
import type {
  CompareAnnotation,
  LogEnd,
  Annotation,
  TallyAnnotation,
  WorldsAroundEvent,
} from './annotation-types.js';

export type VoteDecision = FactOfKind<
  'vote-granted' | 'vote-refused' | 'pre-vote-granted' | 'pre-vote-refused'
>;

/** The two log ends that a voter has compared; null if a recording or a real server does not show them. */
function comparedLogEnds(
  fact: VoteDecision,
  { after, exchange }: WorldsAroundEvent,
): { readonly own: LogEnd; readonly candidate: LogEnd } | null {
  if ('ownLastLogIndex' in fact) {
    if (fact.ownLastLogTerm < 0 || fact.lastLogTerm < 0) return null;
    return {
      own: { index: fact.ownLastLogIndex, term: fact.ownLastLogTerm },
      candidate: { index: fact.lastLogIndex, term: fact.lastLogTerm },
    };
  }
  const log = findServer(after, fact.node)?.node.log;
  const request = exchange?.request ?? {};
  if (log === undefined || !('lastLogTerm' in request && 'lastLogIndex' in request)) return null;
  const own = { index: log.length, term: termAt(log, log.length) };
  const candidate = { index: Number(request.lastLogIndex), term: Number(request.lastLogTerm) };
  return own.term >= 0 && candidate.term >= 0 ? { own, candidate } : null;
}

/** True if a server's log has an entry with this index and term. Index 0 matches only an empty log. */
export function hasEntry(world: World, id: NodeId, { index, term }: LogEnd): boolean {
  const log = findServer(world, id)?.node.log;
  if (log === undefined || index < log.start || index > log.length) return false;
  return index === 0 ? log.length === 0 : termAt(log, index) === term;
}

/**
 * Annotates a failed comparison of a server's term with a message's term. It points at the sender's term only if the
 * sender is still in that term.
 */
export function annotateTermMismatch(
  after: World,
  node: NodeId,
  sender: NodeId,
  term: number,
): CompareAnnotation {
  const isStillInTerm = findServer(after, sender)?.node.currentTerm === term;
  const other = isStillInTerm ? ({ node: sender, column: 'term' } as const) : null;
  return { kind: 'compare', node, column: 'term', other, passes: false };
}

export function voteDecisionAnnotations(
  fact: VoteDecision,
  change: WorldsAroundEvent,
): readonly Annotation[] {
  const { after } = change;
  const { node, candidate } = fact;
  const reason = 'reason' in fact ? fact.reason : null;
  if (reason === 'stale-term') return [annotateTermMismatch(after, node, candidate, fact.term)];
  if (reason === 'already-voted')
    return [{ kind: 'compare', node, column: 'vote', other: null, passes: false }];
  const ends = reason === null || reason === 'log-behind' ? comparedLogEnds(fact, change) : null;
  if (ends === null) return [];
  const other = hasEntry(after, candidate, ends.candidate)
    ? { node: candidate, column: ends.candidate.index }
    : null;
  return [
    {
      kind: 'compare',
      node,
      column: ends.own.index,
      other,
      passes: reason === null,
      logEnds: ends,
    },
  ];
}

export function tallyOf(
  node: RaftNode | undefined,
  result: TallyAnnotation['result'],
): readonly TallyAnnotation[] {
  if (node?.candidacy == null) return [];
  const { term, granted, refused } = node.candidacy;
  const [voters, isPreVote] = [voterSetsOf(node), isPreCandidate(node)];
  return [{ kind: 'tally', node: node.id, term, voters, granted, refused, isPreVote, result }];
}

/** Returns the vote tally of `candidate`, or the tallies of all candidates if the vote is split. */
export function ongoingElectionTallies(
  moment: Moment,
  candidate: NodeId | null,
): readonly TallyAnnotation[] {
  const split = findCurrentSplit(moment);
  return moment.world.servers.flatMap(({ id, node }) => {
    if (split?.candidates.includes(id) && node.candidacy?.term === split.term)
      return tallyOf(node, 'split');
    return id === candidate ? tallyOf(node, 'open') : [];
  });
}

/**
 * Annotates the servers that confirmed the leadership for a read: the leader, and the followers heard from since the
 * read arrived.
 */
export function readQuorumAnnotations(
  { node, command, heard }: FactOfKind<'read-confirmed'>,
  { before, after }: WorldsAroundEvent,
): readonly Annotation[] {
  const read = findServer(before, node)?.node.leadership?.beyond?.reads.find(
    (pending) => pending.command === command,
  );
  const leader = findServer(after, node)?.node;
  const counted = read && leader ? nodesConfirmingRead(leader, read) : [node];
  return counted.length === heard
    ? [{ kind: 'count', node, column: 'term', counted, isEnough: true }]
    : [];
}

/**
 * Returns the tally that won an election. A leader no longer stores it, so it is rebuilt from the previous state and
 * this event's vote.
 */
export function winningTally(
  { node, term, votes }: FactOfKind<'became-leader'>,
  { before, after }: WorldsAroundEvent,
): readonly TallyAnnotation[] {
  const leader = findServer(after, node)?.node;
  if (leader === undefined) return [];
  const candidate = findServer(before, node)?.node ?? leader;
  const { candidacy } = candidate;
  const earlier = candidacy?.term === term ? candidacy : { granted: [node], refused: [] };
  const lastVote = after.event.facts.flatMap((fact) =>
    fact.kind === 'vote-counted' || fact.kind === 'pre-vote-counted' ? [fact.voter] : [],
  );
  const granted = [...new Set([...earlier.granted, ...lastVote])];
  const voters = voterSetsOf(candidate);
  // Show no tally if the rebuilt count differs from the leader's. A recording may lack votes, and a bug may count a
  // vote twice.
  if (granted.filter((id) => voters.at(-1)?.includes(id)).length !== votes) return [];
  const { refused } = earlier;
  return [
    { kind: 'tally', node, term, voters, granted, refused, isPreVote: false, result: 'elected' },
  ];
}
