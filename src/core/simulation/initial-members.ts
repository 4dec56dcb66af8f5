import { EMPTY_CONFIGURATION } from '../raft/configuration.js';
import type { Origin, World } from './world.js';

/**
 * Returns the cluster's initial voters as the `members` field of an `Origin`. The field is omitted if all servers were
 * voters.
 */
export function initialMembersOf({ servers }: World): Pick<Origin, 'members'> {
  const members = servers.filter(({ node }) => node.firstConfiguration !== EMPTY_CONFIGURATION);
  return members.length === servers.length ? {} : { members: members.map(({ id }) => id) };
}
