/*
 * Decides whether a failed election is still failed. For example, a split vote among four of five servers stands until
 * the fifth restarts, because its vote can then elect a candidate after all. Every view asks this file.
 */
import { isPreCandidate, type NodeId } from '../../raft/node.js';
import { findServer, type World } from '../../simulation/world.js';
import { majorityOutlookOf } from '../majority-outlook.js';
import type { TermVotes } from '../vote-history.js';
import type { LostElection, SplitElection } from './outcome-types.js';
import { candidatesOf } from './term-outcomes.js';

/** True unless a candidate of the failed election can win it after all. `votes` are those of its term. */
export const failureStands = (
  failure: SplitElection | LostElection,
  votes: TermVotes | null | undefined,
  world: World,
): boolean => !candidatesOf(failure).some((id) => canWin(id, failure, votes, world));

function canWin(
  id: NodeId,
  failure: SplitElection | LostElection,
  votes: TermVotes | null | undefined,
  world: World,
): boolean {
  const { term } = failure;
  const server = findServer(world, id);
  if (server?.node.candidacy?.term !== term || server.status === 'down' || server.unrecorded)
    return false;
  const isPreVote = failure.kind === 'lost-election' && failure.isPreVote;
  if (isPreVote !== isPreCandidate(server.node)) return false;
  const refusers = isPreVote
    ? failure.refusals
    : (votes?.ballots ?? []).filter(
        ({ candidate, state }) => candidate === id && state === 'refused',
      );
  const pledged = world.servers.filter(
    ({ node }) => !isPreVote && node.currentTerm === term && (node.votedFor ?? id) !== id,
  );
  const refusedBy = [...refusers.map(({ voter }) => voter), ...pledged.map((one) => one.id)];
  return majorityOutlookOf(world, id, { refusedBy }) === 'possible';
}
