/*
 * Decides whether a failed election is still failed. For example, a split vote among four of five servers stands until
 * the fifth restarts, because its vote can then elect a candidate after all. Every view asks this file.
 */
import { isPreCandidate } from '../../raft/node.js';
import type { World } from '../../simulation/world.js';
import type { RaftServer } from '../../server/raft-server.js';
import { majorityOutlookOf, canReplyTo } from '../majority-outlook.js';
import type { TermVotes } from '../vote-history.js';
import type { LostElection, SplitElection } from './outcome-types.js';
import { candidatesOf } from './term-outcomes.js';

/** True unless a candidate of the failed election can win it after all. `votes` are those of its term. */
export function failureStands(
  failure: SplitElection | LostElection,
  votes: TermVotes | null | undefined,
  world: World,
): boolean {
  const running = world.servers.filter(
    ({ id, node }) => candidatesOf(failure).includes(id) && node.candidacy?.term === failure.term,
  );
  // A split vote is counted anew as soon as a voter is back whose absence was its reason.
  const isVoterBack =
    failure.kind === 'split-election' &&
    world.servers.some(
      (voter) =>
        failure.absent.includes(voter.id) &&
        running.some(({ id, status }) => status === 'up' && canReplyTo(world, voter, id)),
    );
  return !isVoterBack && !running.some((server) => canWin(server, failure, votes, world));
}

function canWin(
  server: RaftServer,
  failure: SplitElection | LostElection,
  votes: TermVotes | null | undefined,
  world: World,
): boolean {
  const [{ id }, { term }] = [server, failure];
  if (server.unrecorded) return false;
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
