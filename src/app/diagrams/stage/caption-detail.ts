import type { NodeId } from '../../../core/raft/node.js';
import { roleOrStatusOf, type RaftServer } from '../../../core/server/raft-server.js';
import { MAX_CAPTIONED_SERVERS } from './geometry.js';
import type { NodeDecoration } from './node-disc.js';

/** A caption is absent, has only the role, or also has a countdown or a note. */
export type CaptionDetail = 'none' | 'role' | 'full';

/**
 * Chooses how much a server's caption says. In a cluster of four or more, only the servers `inFocus` have a countdown,
 * and a plain follower has no caption.
 */
export function chooseCaptionDetail(
  server: RaftServer,
  clusterSize: number,
  inFocus: readonly (NodeId | null)[],
  { roleName, roleDetail, note }: NodeDecoration = {},
): CaptionDetail {
  if (clusterSize <= MAX_CAPTIONED_SERVERS || inFocus.includes(server.id)) return 'full';
  // A server that is not running has no countdown, but may have a note that says why.
  if (server.status !== 'up' || note !== undefined) return 'full';
  return roleOrStatusOf(server) !== 'follower' || roleName || roleDetail ? 'role' : 'none';
}
