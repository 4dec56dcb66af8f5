import {
  ETCD_CAPABILITIES,
  CAPABILITY_DEFINITIONS,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../../core/raft/capabilities.js';
import { isSameRange } from '../../../../core/history/script-timing.js';
import { DEFAULT_SETTINGS, type SimulationSettings } from '../../../../core/simulation/settings.js';
import type { World } from '../../../../core/simulation/world.js';

type RaftSetup = Pick<World, 'preset' | 'capabilities'>;

/** Named combinations of a preset and capabilities. A run stores the list of capabilities, never the variant's name. */
export const NAMED_RAFT_VARIANTS = {
  minimal: { preset: 'memory-only', capabilities: [] },
  'figure-2': { preset: 'figure-2', capabilities: [] },
  etcd: { preset: 'figure-2', capabilities: ETCD_CAPABILITIES },
} as const satisfies Record<string, RaftSetup>;

export type RaftVariant = keyof typeof NAMED_RAFT_VARIANTS | 'own';

type RaftTiming = Pick<SimulationSettings, 'heartbeatInterval' | 'electionTimeout'>;

/** etcd's `--heartbeat-interval` and `--election-timeout`. It draws each timeout from up to twice the latter. */
const ETCD_TIMING: RaftTiming = { heartbeatInterval: 100, electionTimeout: [1000, 2000] };

/** The timing with which a variant starts. */
export function defaultTimingOf(variant: RaftVariant): RaftTiming {
  const { heartbeatInterval, electionTimeout } =
    variant === 'etcd' ? ETCD_TIMING : DEFAULT_SETTINGS;
  return { heartbeatInterval, electionTimeout };
}

export const hasEtcdTiming = ({ heartbeatInterval, electionTimeout }: RaftTiming): boolean =>
  heartbeatInterval === ETCD_TIMING.heartbeatInterval &&
  isSameRange(electionTimeout, ETCD_TIMING.electionTimeout);

/**
 * Returns the setup after the user has chosen a variant. Choosing etcd always sets its timing. The other variants
 * replace that timing with their own, but keep any that the user has typed.
 */
export function chooseRaftVariant(
  name: keyof typeof NAMED_RAFT_VARIANTS,
  settings: SimulationSettings,
): RaftSetup & Pick<World, 'settings'> {
  const setsTiming = name === 'etcd' || hasEtcdTiming(settings);
  return {
    ...NAMED_RAFT_VARIANTS[name],
    settings: setsTiming ? { ...settings, ...defaultTimingOf(name) } : settings,
  };
}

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
