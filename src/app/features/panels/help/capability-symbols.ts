import type { CapabilityName } from '../../../../core/raft/capabilities.js';
import { hasFixedMembers } from '../../../../core/raft/node.js';
import type { World } from '../../../../core/simulation/world.js';

const MEMBERSHIP_SYMBOLS = ['outsider', 'members'] as const;

const SYMBOLS_BY_CAPABILITY = {
  'no-op': ['noOp'],
  'fast-backup': [],
  'pre-vote': ['preVote'],
  'check-quorum': ['crown'],
  transfer: ['timeoutNow'],
  'read-index': [],
  'lease-reads': ['crown'],
  snapshots: ['snapshot', 'install'],
  sessions: ['numbered', 'skipped'],
  learners: ['learner', ...MEMBERSHIP_SYMBOLS],
  'joint-consensus': [...MEMBERSHIP_SYMBOLS, 'majorities'],
  'single-server': MEMBERSHIP_SYMBOLS,
} as const satisfies Record<CapabilityName, readonly string[]>;

export type CapabilitySymbol = (typeof SYMBOLS_BY_CAPABILITY)[CapabilityName][number];

/**
 * The capability symbols that a cluster can show. A recorded run may not list its capabilities, so its nodes are
 * checked too.
 */
export function capabilitySymbolsIn({ capabilities, servers }: World): readonly CapabilitySymbol[] {
  return [
    ...new Set<CapabilitySymbol>([
      ...capabilities.flatMap((name) => SYMBOLS_BY_CAPABILITY[name]),
      ...(servers.some(({ node }) => node.log.start > 0) ? SYMBOLS_BY_CAPABILITY.snapshots : []),
      ...(servers.every(({ node }) => hasFixedMembers(node)) ? [] : MEMBERSHIP_SYMBOLS),
    ]),
  ];
}
