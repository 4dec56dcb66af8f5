import { EMPTY_CONFIGURATION } from '../raft/configuration.js';
import type { Origin, World } from './world.js';

/** The `members` that a cluster began with, as a part of its origin. */
export function initialMembersOf({ servers }: World): Pick<Origin, 'members'> {
  const members = servers.filter(({ node }) => node.firstConfiguration !== EMPTY_CONFIGURATION);
  return members.length === servers.length ? {} : { members: members.map(({ id }) => id) };
}
