import { majorityOutlookOf } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { findAllLeaders, findLeader } from '../../core/simulation/world.js';
import { listOpenWrites } from '../../core/history/record/run-record.js';
import { followsCorrectRules } from '../explain/entry-status.js';

/** `leader` leads the latest `term`, and the running servers in `deposed` still act as leaders of earlier terms. */
export interface RivalLeaders {
  readonly leader: NodeId;
  readonly term: number;
  readonly deposed: readonly NodeId[];
  /** True if it is certain that `leader`, and none of the others, can get a majority for a new write. */
  readonly isOnlyAble: boolean;
  /** A write that one of the others has stored, and cannot commit. */
  readonly stuckWrite: {
    readonly node: NodeId;
    readonly command: string;
    readonly index: number;
  } | null;
}

export function findRivalLeaders(moment: Moment): RivalLeaders | null {
  const { world, record } = moment;
  const newest = findLeader(world);
  if (newest === null) return null;
  const term = newest.node.currentTerm;
  const others = findAllLeaders(world).filter(
    ({ status, node }) => status === 'up' && node.currentTerm < term,
  );
  if (others.length === 0) return null;
  const isAble = ({ id, node }: RaftServer): boolean =>
    majorityOutlookOf(world, id, { index: node.log.length + 1 }) === 'possible';
  const isOnlyAble =
    !moment.isObserved && followsCorrectRules(moment) && isAble(newest) && !others.some(isAble);
  const write = listOpenWrites(record).findLast(
    (one) =>
      one.stuckBy !== null &&
      others.some(({ id, node }) => id === one.leader && node.currentTerm === one.term),
  );
  return {
    leader: newest.id,
    term,
    deposed: others.map(({ id }) => id),
    isOnlyAble,
    stuckWrite: isOnlyAble && write ? { ...write, node: write.leader } : null,
  };
}
