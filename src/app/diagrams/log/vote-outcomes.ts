import type { LostElection, RunOutcome } from '../../../core/history/outcomes/outcome-types.js';
import { findUnwonTermCause } from '../../../core/history/split-vote.js';
import type { TermVotes } from '../../../core/history/vote-history.js';
import { termAt, type Log, type NodeId } from '../../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../../core/raft/quorum.js';
import { hasVotedFor } from '../../../core/simulation/initial-leader.js';
import { findServer, rulesOf, type World } from '../../../core/simulation/world.js';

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

/** Selects the outcomes of a term's elections. Those of an earlier cluster are older than the term's first ballot. */
export function outcomesOfTerm(
  outcomes: readonly RunOutcome[],
  { term, ballots }: TermVotes,
): readonly RunOutcome[] {
  const since = Math.min(...ballots.map(({ at }) => at));
  return outcomes.filter(
    (one) =>
      'term' in one &&
      one.term === term &&
      one.at >= since &&
      !(one.kind === 'lost-election' && one.isPreVote),
  );
}

/** The state of a term without a winner, and the losses that its label does not explain. */
export interface UnwonTerm {
  readonly label: 'split' | 'unreachable' | 'open' | 'over';
  readonly losses: readonly LostElection[];
}

/** Explains a term from its outcomes. Folded elections have none, so the ballots decide their label. */
export function explainUnwonTerm(
  votes: TermVotes,
  outcomes: readonly RunOutcome[],
  world: World,
): UnwonTerm {
  const { servers } = world;
  const cause = outcomes.some(({ kind }) => kind === 'split-election')
    ? 'split'
    : findUnwonTermCause(votes, servers.length, rulesOf(world).majority(servers.length));
  const losses = outcomes.filter((one) => one.kind === 'lost-election');
  if (cause !== null) {
    const refused = losses.filter(
      (one) => one.refusals.length > 0 && one.reason !== 'already-voted',
    );
    return { label: cause, losses: refused };
  }
  const isLatest = servers.every(({ node }) => node.currentTerm <= votes.term);
  // A candidate can still win after another server has reached a later term.
  const isCampaigning = (id: NodeId): boolean => {
    const server = findServer(world, id);
    const isRunning = server?.status === 'up' || server?.status === 'paused';
    return isRunning && !server.unrecorded && server.node.candidacy?.term === votes.term;
  };
  const isOpen = votes.ballots.some(
    ({ candidate }) =>
      !losses.some((loss) => loss.candidate === candidate) &&
      (isLatest || isCampaigning(candidate)),
  );
  return { label: isOpen ? 'open' : 'over', losses };
}
