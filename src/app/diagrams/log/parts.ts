import { membersIn, partIn } from '../../../teaching/explain/members/change.js';
import { configurationOf, hasFixedMembers } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import { leaderOf, type World } from '../../../core/simulation/world.js';

const PARTS = ['voter', 'learner', 'outsider'] as const;

interface Placed {
  readonly server: Server;
  readonly part: (typeof PARTS)[number];
}

/** The rows of the log: voters, then learners, then outsiders that have entries. */
export function rowsOf(world: World): readonly Placed[] {
  const { servers } = world;
  if (servers.every(({ node }) => hasFixedMembers(node))) {
    return servers.map((server) => ({ server, part: 'voter' }));
  }
  const members = membersIn(world);
  // Of two leaders in one term, neither has the better claim to say who votes.
  const term = leaderOf(world)?.node.currentTerm;
  const voters = new Set(
    servers.flatMap(({ node }) =>
      node.leadership && node.currentTerm === term ? configurationOf(node).voters.flat() : [],
    ),
  );
  return PARTS.flatMap((part) =>
    servers
      .filter(({ id }) => (voters.has(id) ? 'voter' : partIn(members, id)) === part)
      .filter(({ node }) => part !== 'outsider' || node.log.length > 0)
      .map((server) => ({ server, part })),
  );
}
