import type { NodeId } from '../../../core/raft/node.js';
import { roleOrStatusOf, type RaftServer } from '../../../core/server/raft-server.js';
import { MAX_CAPTIONED_SERVERS, type StageGeometry } from './geometry.js';
import type { NodeDecoration } from './node-disc.js';

/** A caption is absent, has only the role, has only the time left, or has the role and a countdown or a note. */
export type CaptionDetail = 'none' | 'role' | 'time' | 'full';

/** The servers that have a reason for a longer caption. */
export interface CaptionReasons {
  /** The user or the author asks for their whole caption. */
  readonly inFocus: readonly (NodeId | null)[];
  readonly competing: readonly NodeId[];
  readonly highlighted: readonly NodeId[];
}

/**
 * Chooses how much a server's caption says. In a cluster of four or more, the leader and the competing timers have a
 * countdown, and a plain follower has no caption.
 */
export function chooseCaptionDetail(
  server: RaftServer,
  { spots }: StageGeometry,
  { inFocus, competing, highlighted }: CaptionReasons,
  { roleName, roleDetail, note }: NodeDecoration = {},
): CaptionDetail {
  // A server that is not running has no countdown, but may have a note that says why.
  if (server.status !== 'up' || note !== undefined) return 'full';
  const role = roleOrStatusOf(server);
  const isPlain = role === 'follower' && !roleName && !roleDetail;
  const isWhole = spots.length <= MAX_CAPTIONED_SERVERS || inFocus.includes(server.id);
  if (competing.includes(server.id)) return isPlain && !isWhole ? 'time' : 'full';
  if (isWhole || role === 'leader') return 'full';
  return isPlain && !highlighted.includes(server.id) ? 'none' : 'role';
}
