import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { hasFixedMembers } from '../../../core/raft/node.js';
import type { World } from '../../../core/simulation/world.js';

const MEMBERS = ['outsider', 'members'] as const;

const SHAPES = {
  'no-op': ['noOp'],
  'fast-backup': [],
  'pre-vote': ['preVote'],
  'check-quorum': ['crown'],
  transfer: ['timeoutNow'],
  'read-index': [],
  'lease-reads': ['crown'],
  snapshots: ['snapshot', 'install'],
  sessions: ['numbered', 'skipped'],
  learners: ['learner', ...MEMBERS],
  'joint-consensus': [...MEMBERS, 'majorities'],
  'single-server': MEMBERS,
} as const satisfies Record<CapabilityName, readonly string[]>;

export type Shape = (typeof SHAPES)[CapabilityName][number];

/**
 * The capability symbols that a cluster can show. A recorded run may not list its capabilities, so its nodes are
 * checked too.
 */
export function shapesIn({ capabilities, servers }: World): readonly Shape[] {
  return [
    ...new Set<Shape>([
      ...capabilities.flatMap((name) => SHAPES[name]),
      ...(servers.some(({ node }) => node.log.start > 0) ? SHAPES.snapshots : []),
      ...(servers.every(({ node }) => hasFixedMembers(node)) ? [] : MEMBERS),
    ]),
  ];
}
