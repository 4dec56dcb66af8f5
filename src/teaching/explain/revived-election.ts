import { isFaultOrRepair } from '../../core/history/fault-facts.js';
import { canReplyTo } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import { outcomesOfTerm } from '../../core/history/record/term-outcomes.js';
import { lastLogTerm, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import type { World } from '../../core/simulation/world.js';
import { followsCorrectRules } from './entry-status.js';

/** A failed election that a candidate may win after all, because a fault has ended. */
export interface RevivedElection {
  readonly candidate: NodeId;
  readonly term: number;
  /** The servers that can give it their votes again. */
  readonly regained: readonly NodeId[];
}

const logEndOf = ({ log }: RaftNode): { index: number; term: number } => ({
  index: log.length,
  term: lastLogTerm(log),
});

function wouldVoteFor(voter: RaftNode, candidate: RaftNode): boolean {
  const isFree =
    voter.currentTerm < candidate.currentTerm ||
    (voter.currentTerm === candidate.currentTerm &&
      (voter.votedFor ?? candidate.id) === candidate.id);
  return isFree && FIGURE_2_RULES.isUpToDate(logEndOf(candidate), logEndOf(voter));
}

/** Lists the servers whose votes a candidate has counted, or can still get in a world. */
const supportersOf = (candidate: RaftNode, world: World): readonly NodeId[] =>
  world.servers
    .filter(
      (server) =>
        candidate.candidacy?.granted.includes(server.id) === true ||
        (canReplyTo(world, server, candidate.id) &&
          candidate.candidacy?.refused.includes(server.id) === false &&
          wouldVoteFor(server.node, candidate)),
    )
    .map(({ id }) => id);

/** Lists the failed elections that a moment's event has reopened by ending a fault. */
export function listRevivedElections(before: World, moment: Moment): readonly RevivedElection[] {
  const { world } = moment;
  if (!world.event.facts.some(isFaultOrRepair) || !followsCorrectRules(moment)) return [];
  return world.servers.flatMap(({ id: candidate, status, node }) => {
    const term = node.currentTerm;
    if (status !== 'up' || node.candidacy?.term !== term) return [];
    const hasFailed = outcomesOfTerm(moment, term).some(
      (outcome) =>
        outcome.kind !== 'won-election' &&
        (outcome.kind === 'lost-election'
          ? outcome.candidate === candidate
          : outcome.candidates.includes(candidate)),
    );
    const [then, now] = [supportersOf(node, before), supportersOf(node, world)];
    const wins = (voters: readonly NodeId[]): boolean =>
      hasQuorum(voterSetsOf(node), voters, FIGURE_2_RULES);
    if (!hasFailed || wins(then) || !wins(now)) return [];
    return { candidate, term, regained: now.filter((id) => !then.includes(id)) };
  });
}
