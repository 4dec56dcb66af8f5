import {
  ETCD_CAPABILITIES,
  CAPABILITY_DEFINITIONS,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../core/raft/capabilities.js';
import type { World } from '../../../../core/simulation/world.js';

type RaftSetup = Pick<World, 'preset' | 'capabilities'>;

/** Named combinations of a preset and capabilities. A run stores the list of capabilities, never the variant's name. */
export const NAMED_RAFT_VARIANTS = {
  minimal: { preset: 'memory-only', capabilities: [] },
  'figure-2': { preset: 'figure-2', capabilities: [] },
  etcd: { preset: 'figure-2', capabilities: ETCD_CAPABILITIES },
} as const satisfies Record<string, RaftSetup>;

export type RaftVariant = keyof typeof NAMED_RAFT_VARIANTS | 'own';

const namesOf = (list: readonly CapabilityName[]) => withRequiredCapabilities(list).join();

export function raftVariantOf({ preset, capabilities: enabled }: RaftSetup): RaftVariant {
  if (preset === 'memory-only') return 'minimal';
  if (enabled.length === 0) return 'figure-2';
  return namesOf(enabled) === namesOf(ETCD_CAPABILITIES) ? 'etcd' : 'own';
}

/**
 * Turns one capability on or off. Turning it on adds its requirements and removes conflicts; turning it off removes the
 * capabilities that depend on it. A learner becomes a voter only with joint consensus or single-server changes. That is
 * not among its `needs`, because saved runs and commands with learners alone must stay the same.
 */
export function withCapabilityToggled(
  enabled: readonly CapabilityName[],
  name: CapabilityName,
): readonly CapabilityName[] {
  const without = (removed?: CapabilityName) =>
    enabled.filter((one) => withRequiredCapabilities([one]).every((needed) => needed !== removed));
  if (enabled.includes(name)) {
    const losesVoterChanges = changesVoters(enabled) && !changesVoters(without(name));
    return without(name).filter((one) => !(losesVoterChanges && one === 'learners'));
  }
  return withRequiredCapabilities([
    ...without(CAPABILITY_DEFINITIONS[name].excludes),
    name,
    ...(name === 'learners' && !changesVoters(enabled) ? (['single-server'] as const) : []),
  ]);
}

const changesVoters = (names: readonly CapabilityName[]): boolean =>
  names.includes('joint-consensus') || names.includes('single-server');
