import { greatest, groups } from 'd3-array';
import { isRefusedVote, startsElection } from '../../core/history/news.js';
import { isPreCandidate, lastLogTerm, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES, isCandidateUpToDate } from '../../core/raft/rules.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { findServer, rulesOf, type World } from '../../core/simulation/world.js';
import { findReceivedExchange } from '../explain/find-exchange-of-event.js';

/** Why a voter refuses its vote. With `vote-unused` and `term-not-stale`, the reason of correct Raft does not apply. */
type VoteRefusal = FactOfKind<'vote-refused'>['reason'] | 'vote-unused' | 'term-not-stale';

/** Why a vote that was granted does not help the candidate. */
type VoteLoss = 'not-counted' | 'ends-candidacy' | 'too-late';

/** What usually happens when these voters are asked for their votes. */
export interface VoteObstacle {
  readonly cause: VoteRefusal | VoteLoss;
  readonly isPreVote: boolean;
  readonly voters: readonly NodeId[];
  /** The candidates that each voter treats in this way, apart from itself. Null if no one list fits all voters. */
  readonly candidates: readonly NodeId[] | null;
}

/** The last entry in the logs of some servers. The index is 0 if the logs are empty. */
export interface SharedLogEnd {
  readonly nodes: readonly NodeId[];
  readonly index: number;
  readonly term: number;
}

interface VotePair {
  readonly voter: NodeId;
  readonly candidate: NodeId;
}

/** Why a cluster elects no leader. */
export type ElectionBlockage =
  | { readonly kind: 'no-election' }
  | {
      /** A candidate has a majority, which its rules do not accept. */
      readonly kind: 'too-few-votes';
      readonly candidate: NodeId;
      readonly isPreVote: boolean;
      readonly votes: number;
      readonly needed: number;
    }
  | {
      readonly kind: 'no-winner';
      readonly obstacles: readonly VoteObstacle[];
      /** The logs that the voters compare, if that makes them refuse. */
      readonly logs: readonly SharedLogEnd[];
      /** One of those comparisons that correct Raft decides in favour of the candidate. */
      readonly misjudged: VotePair | null;
      /** True if no election raises the candidate's term. */
      readonly keepsTerm: boolean;
      /** True if no election timeout is longer than the fastest round trip. */
      readonly isTimeoutTooShort: boolean;
    };

/** What became of one request for a vote. */
interface VoteAnswer extends VotePair {
  readonly cause: VoteObstacle['cause'] | 'counted';
  readonly isPreVote: boolean;
}

/** Finds why nobody is elected in consecutive worlds that have no leader. */
export function findElectionBlockage(worlds: readonly World[]): ElectionBlockage {
  const starts = worlds.flatMap(({ event }) => event.facts.filter(startsElection));
  if (starts.length === 0) return { kind: 'no-election' };
  const unaccepted = findUnacceptedMajority(worlds);
  if (unaccepted !== null) return unaccepted;
  const answers = usualAnswers(worlds.slice(1).flatMap((world, i) => answerIn(worlds[i]!, world)));
  const compared = answers.filter(({ cause }) => cause === 'log-behind');
  const end = worlds.at(-1)!;
  const elections = starts.filter((fact) => fact.kind === 'election-started');
  return {
    kind: 'no-winner',
    obstacles: groups(answers, ({ cause, isPreVote }) => `${cause} ${isPreVote}`).flatMap(
      ([, same]) => toObstacle(same),
    ),
    logs: logEndsOf(end, compared),
    misjudged: compared.find((pair) => isUpToDateInCorrectRaft(end, pair)) ?? null,
    keepsTerm: elections.length > 0 && elections.every(({ term, before }) => term <= before),
    isTimeoutTooShort: starts.every(({ waited }) => waited <= 2 * end.settings.latency[0]),
  };
}

const votesOf = ({ candidacy }: RaftNode): readonly NodeId[] => [...new Set(candidacy?.granted)];

/** Returns the candidate with the most votes, if correct Raft would accept them as a majority. */
function findUnacceptedMajority(worlds: readonly World[]): ElectionBlockage | null {
  const [best] = worlds
    .flatMap(({ servers }) => servers.map(({ node }) => node))
    .filter((node) => node.candidacy !== null && hasQuorum(voterSetsOf(node), votesOf(node)))
    .toSorted((a, b) => votesOf(b).length - votesOf(a).length);
  if (best === undefined) return null;
  const rules = rulesOf(worlds[0]!);
  return {
    kind: 'too-few-votes',
    candidate: best.id,
    isPreVote: isPreCandidate(best),
    votes: votesOf(best).length,
    needed: Math.max(...voterSetsOf(best, rules).map(({ length }) => rules.majority(length))),
  };
}

const nodeIn = (world: World, id: NodeId): RaftNode => findServer(world, id)!.node;

/** Returns the refusal in an event, or what the candidate does with a granted vote. */
function answerIn(before: World, after: World): readonly VoteAnswer[] {
  const exchange = findReceivedExchange(before, after);
  if (exchange?.path !== '/request_vote' && exchange?.path !== '/pre_vote') return [];
  const { from: candidate, to: voter, path, request, reply } = exchange;
  const isPreVote = path === '/pre_vote';
  const answer = (cause: VoteAnswer['cause']) => [{ candidate, voter, isPreVote, cause }];
  const refusal = after.event.facts.find(isRefusedVote);
  if (refusal !== undefined) return answer(causeOfRefusal(refusal, nodeIn(after, voter)));
  if (exchange.phase !== 'reply' || reply?.body?.voteGranted !== true) return [];
  const asking = nodeIn(before, candidate);
  if (asking.candidacy?.term !== request.term || isPreCandidate(asking) !== isPreVote)
    return answer('too-late');
  const { candidacy } = nodeIn(after, candidate);
  if (candidacy === null) return answer('ends-candidacy');
  // A pre-vote that completes a majority starts the election, whose list of votes is new.
  const isCounted = candidacy.granted.includes(voter) || after.event.facts.some(startsElection);
  return answer(isCounted ? 'counted' : 'not-counted');
}

function causeOfRefusal(
  fact: FactOfKind<'vote-refused' | 'pre-vote-refused'>,
  { votedFor }: RaftNode,
): VoteRefusal {
  if (fact.reason === 'already-voted' && FIGURE_2_RULES.mayVoteFor(votedFor, fact.candidate))
    return 'vote-unused';
  const isCurrent =
    fact.kind === 'vote-refused' && fact.reason === 'stale-term' && fact.term >= fact.currentTerm;
  return isCurrent ? 'term-not-stale' : fact.reason;
}

/** Returns the most frequent answer of each voter to each candidate, because elections also fail by chance. */
function usualAnswers(answers: readonly VoteAnswer[]): readonly VoteAnswer[] {
  const decisive = groups(answers, ({ candidate }) => candidate).flatMap(([, same]) =>
    withoutIdleAnswers(same),
  );
  return groups(
    decisive,
    ({ voter, candidate }) => `${voter} ${candidate}`,
    ({ cause }) => cause,
  ).map(([, byCause]) => greatest(byCause, ([, same]) => same.length)![1][0]!);
}

/**
 * Leaves out the answers to one candidate that explain nothing: pre-votes if it goes on to an election, and votes that
 * are late because an earlier one ends its candidacy.
 */
function withoutIdleAnswers(answers: readonly VoteAnswer[]): readonly VoteAnswer[] {
  const stopsAtPreVote = answers.every(({ isPreVote }) => isPreVote);
  const isStoppedByReply = answers.some(({ cause }) => cause === 'ends-candidacy');
  return answers.filter(
    ({ isPreVote, cause }) =>
      isPreVote === stopsAtPreVote && !(isStoppedByReply && cause === 'too-late'),
  );
}

/** Merges answers that have the same cause. Votes that are counted are no obstacle. */
function toObstacle(answers: readonly VoteAnswer[]): readonly VoteObstacle[] {
  const { cause, isPreVote } = answers[0]!;
  if (cause === 'counted') return [];
  const voters = [...new Set(answers.map(({ voter }) => voter))].toSorted();
  const candidates = [...new Set(answers.map(({ candidate }) => candidate))].toSorted();
  const isMutual = String(voters) === String(candidates);
  const isForAll = answers.length === voters.length * (candidates.length - Number(isMutual));
  return [{ cause, isPreVote, voters, candidates: isForAll ? candidates : null }];
}

function logEndsOf({ servers }: World, pairs: readonly VotePair[]): readonly SharedLogEnd[] {
  const ends = servers
    .filter(({ id }) => pairs.some(({ voter, candidate }) => id === voter || id === candidate))
    .map(({ id, node: { log } }) => ({ id, index: log.length, term: lastLogTerm(log) }));
  return groups(ends, ({ index, term }) => `${term} ${index}`).map(([, same]) => ({
    nodes: same.map(({ id }) => id),
    index: same[0]!.index,
    term: same[0]!.term,
  }));
}

function isUpToDateInCorrectRaft(world: World, { voter, candidate }: VotePair): boolean {
  const { currentTerm: term, log } = nodeIn(world, candidate);
  const logEnd = { lastLogIndex: log.length, lastLogTerm: lastLogTerm(log) };
  const request = { term, candidateId: candidate, ...logEnd };
  return isCandidateUpToDate(request, nodeIn(world, voter), FIGURE_2_RULES);
}
