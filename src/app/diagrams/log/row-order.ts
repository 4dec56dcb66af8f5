import {
  displayedConfiguration,
  membershipRoleOf,
} from '../../../teaching/explain/members/voter-change.js';
import { configurationOf, hasFixedMembers } from '../../../core/raft/node.js';
import type { Server } from '../../../core/server/server.js';
import { findLeader, type World } from '../../../core/simulation/world.js';

const MEMBER_KINDS = ['voter', 'learner', 'outsider'] as const;

interface OrderedRow {
  readonly server: Server;
  readonly memberKind: (typeof MEMBER_KINDS)[number];
}

/** The rows of the log: voters, then learners, then outsiders that have entries. */
export function orderLogRows(world: World): readonly OrderedRow[] {
  const { servers } = world;
  if (servers.every(({ node }) => hasFixedMembers(node))) {
    return servers.map((server) => ({ server, memberKind: 'voter' }));
  }
  const members = displayedConfiguration(world);
  // Of two leaders in one term, neither has the better claim to say who votes.
  const term = findLeader(world)?.node.currentTerm;
  const voters = new Set(
    servers.flatMap(({ node }) =>
      node.leadership && node.currentTerm === term ? configurationOf(node).voters.flat() : [],
    ),
  );
  return MEMBER_KINDS.flatMap((memberKind) =>
    servers
      .filter(({ id }) => (voters.has(id) ? 'voter' : membershipRoleOf(members, id)) === memberKind)
      .filter(({ node }) => memberKind !== 'outsider' || node.log.length > 0)
      .map((server) => ({ server, memberKind })),
  );
}
