import type {
  LostElection,
  RunOutcome,
  SplitElection,
} from '../../../core/history/record/outcome-types.js';
import { lacksMajority } from '../../../core/history/record/run-record.js';
import { findSplitAmong } from '../../../core/history/record/term-outcomes.js';
import type { TermVotes } from '../../../core/history/vote-history.js';
import { termAt, type Log, type NodeId } from '../../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../../core/raft/quorum.js';
import { hasVotedFor } from '../../../core/simulation/initial-leader.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import {
  frozenCandidatePhrases,
  lossReasonPhrases,
  splitCountPhrase,
} from '../../../i18n/describe/election-outcomes.js';
import { phrase, type Phrase } from '../../../i18n/phrases.js';
import { isPendingRequest } from '../../../core/simulation/exchange.js';
import { failureStands } from '../../../core/history/record/standing-failures.js';

/** A win that the run does not contain. `leader` is null if the servers no longer show who won. */
export interface UnseenWin {
  readonly leader: NodeId | null;
}

/** Finds proof in a world that a term had a leader: the leader itself, or an entry that only it could have created. */
export function findUnseenWin({ servers }: World, term: number): UnseenWin | null {
  const nodes = servers.map(({ node }) => node);
  const inTerm = nodes.filter(({ currentTerm }) => currentTerm === term);
  const acting = inTerm.find(({ leadership }) => leadership !== null);
  if (acting !== undefined) return { leader: acting.id };
  if (!nodes.some(({ log }) => hasEntryFrom(log, term))) return null;
  const elected = inTerm.find((candidate) =>
    hasQuorum(
      voterSetsOf(candidate),
      nodes.filter((voter) => hasVotedFor(voter, candidate)).map(({ id }) => id),
    ),
  );
  return { leader: elected?.id ?? null };
}

function hasEntryFrom(log: Log, term: number): boolean {
  for (let index = log.length; index >= Math.max(1, log.start); index--) {
    const found = termAt(log, index) ?? 0;
    if (found <= term) return found === term;
  }
  return false;
}

/** The state of a term without a winner, and the outcomes that its label does not explain. */
export interface UnwonTerm {
  readonly label: 'split' | 'unreachable' | 'unanswered' | 'open' | 'stalled' | 'over';
  readonly split: SplitElection | null;
  readonly losses: readonly LostElection[];
  /** The candidates whose elections are undecided because they are frozen. */
  readonly frozen?: readonly NodeId[];
}

/** Explains a term from its outcomes. A failure is left out while a repair lets its candidate win after all. */
export function explainUnwonTerm(
  votes: TermVotes,
  outcomes: readonly RunOutcome[],
  world: World,
): UnwonTerm {
  const { term, ballots } = votes;
  // A candidate can still win after another server has reached a later term.
  const isCampaigning = (id: NodeId): boolean => {
    const server = findServer(world, id);
    const isRunning = server?.status === 'up' || server?.status === 'paused';
    return isRunning && !server.unrecorded && server.node.candidacy?.term === term;
  };
  const losses = outcomes
    .filter((one) => one.kind === 'lost-election')
    .filter((loss) => loss.absent.length === 0 || failureStands(loss, votes, world))
    // A candidate that has lost its disk can stand in the same term again.
    .filter(({ reason, candidate }) => reason !== 'crashed' || !isCampaigning(candidate));
  const split = findSplitAmong(outcomes, votes);
  if (split !== null && failureStands(split, votes, world))
    return { label: 'split', split, losses };
  const isLatest = world.servers.every(({ node }) => node.currentTerm <= term);
  const undecided = ballots.filter(
    ({ candidate }) => !losses.some((loss) => loss.candidate === candidate),
  );
  const hasRequestInFlight = (id: NodeId): boolean =>
    world.exchanges.some(
      (one) =>
        one.from === id &&
        isPendingRequest(one) &&
        one.path === '/request_vote' &&
        one.request.term === term,
    );
  const isOpen =
    (isLatest && losses.length === 0) ||
    undecided.some(({ candidate }) => isCampaigning(candidate) || hasRequestInFlight(candidate));
  const frozen = [...new Set(undecided.map(({ candidate }) => candidate))].filter(
    (id) => isCampaigning(id) && findServer(world, id)?.status === 'paused',
  );
  if (isOpen) return { label: 'open', split: null, losses, frozen };
  const mayRecover = losses.some(
    ({ candidate, absent }) => absent.length > 0 && isCampaigning(candidate),
  );
  const all = [
    ...losses,
    ...lossesAfterSplit(outcomes).filter((one) =>
      losses.every(({ candidate }) => candidate !== one.candidate),
    ),
  ];
  if (all.length === 0 || !all.every(lacksMajority))
    return { label: mayRecover ? 'stalled' : 'over', split: null, losses: all };
  return losses.every(({ reason }) => reason === 'no-majority')
    ? { label: 'unreachable', split: null, losses: [] }
    : { label: 'unanswered', split: null, losses };
}

/** Explains the candidates of a split vote that an absent server's vote has ended, too late for any of them to win. */
function lossesAfterSplit(outcomes: readonly RunOutcome[]): readonly LostElection[] {
  const split = outcomes.findLast((one) => one.kind === 'split-election');
  if (split === undefined) return [];
  const { at, event, start, term } = split;
  return split.candidates.map((candidate) => ({
    kind: 'lost-election',
    reason: 'too-few-votes',
    at,
    event,
    start,
    candidate,
    term,
    isPreVote: false,
    isRepeat: false,
    refusals: [],
    absent: [],
  }));
}

/** Returns the sentences below a term's row. */
export const unwonTermPhrases = ({ split, losses, frozen = [] }: UnwonTerm): readonly Phrase[] => [
  ...(split === null ? [] : [splitCountPhrase(split)]),
  ...(split?.absent.length ? [phrase('lost-without', split)] : []),
  ...losses.flatMap<Phrase>(lossReasonPhrases),
  ...frozenCandidatePhrases(frozen),
];
