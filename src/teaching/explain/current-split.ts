import { canReplyTo } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import type { SplitElection } from '../../core/history/outcomes/outcome-types.js';
import { findSplitOfTerm } from '../../core/history/outcomes/term-outcomes.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';

/**
 * Returns the split vote that the cluster is waiting out. It lasts until a server that can reach a majority starts
 * another election, or until a voter whose absence mattered is back.
 */
export function findCurrentSplit(moment: Moment): SplitElection | null {
  const { world } = moment;
  if (world.servers.every(({ node }) => node.candidacy === null)) return null;
  const connected = world.servers.filter(({ id }) => isConnectedToMajority(world, id));
  const term = Math.max(...connected.map(({ node }) => node.candidacy?.term ?? node.currentTerm));
  const campaigning = connected.filter(({ node }) => node.candidacy?.term === term);
  const split = campaigning.length === 0 ? null : findSplitOfTerm(moment, term);
  if (split === null || split.event > world.events) return null;
  const isBack = world.servers.some(
    (server) =>
      split.absent.includes(server.id) &&
      campaigning.some(({ id }) => canReplyTo(world, server, id)),
  );
  // A server that has lost its disk can vote again.
  const hasForgotten = world.servers.some(
    ({ id, node }) =>
      split.candidates.includes(id) && node.currentTerm <= term && node.votedFor !== id,
  );
  return isBack || hasForgotten ? null : split;
}
