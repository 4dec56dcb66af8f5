import { NO_MEMBERS } from '../raft/configuration.js';
import type { Origin, World } from './world.js';

/** The `members` that a cluster began with, as a part of its origin. */
export function firstMembersOf({ servers }: World): Pick<Origin, 'members'> {
  const first = servers.filter(({ node }) => node.firstConfiguration !== NO_MEMBERS);
  return first.length === servers.length ? {} : { members: first.map(({ id }) => id) };
}
