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
  const isRecounted = failure.kind === 'split-election' && mayChangeVotes(failure, running, world);
  return !isRecounted && !running.some((server) => canWin(server, failure, votes, world));
}

/** True if a voter is back whose absence caused a split vote, or a candidate has lost its disk and can vote again. */
function mayChangeVotes(
  { term, candidates, absent }: SplitElection,
  running: readonly RaftServer[],
  world: World,
): boolean {
  const isBack = (voter: RaftServer): boolean =>
    absent.includes(voter.id) &&
    running.some(({ id, status }) => status === 'up' && canReplyTo(world, voter, id));
  const hasForgotten = ({ id, node }: RaftServer): boolean =>
    candidates.includes(id) && node.currentTerm <= term && node.votedFor !== id;
  return world.servers.some((server) => isBack(server) || hasForgotten(server));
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
