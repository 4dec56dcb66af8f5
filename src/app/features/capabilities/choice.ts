import {
  AS_ETCD,
  capabilities,
  complete,
  type CapabilityName,
} from '../../../core/raft/capabilities.js';
import type { World } from '../../../core/simulation/world.js';

type Raft = Pick<World, 'preset' | 'capabilities'>;

/** A run stores the list of capabilities, never the variant's name. */
export const KINDS = {
  minimal: { preset: 'memory-only', capabilities: [] },
  'figure-2': { preset: 'figure-2', capabilities: [] },
  etcd: { preset: 'figure-2', capabilities: AS_ETCD },
} as const satisfies Record<string, Raft>;

export type Kind = keyof typeof KINDS | 'own';

export function kindOf({ preset, capabilities: on }: Raft): Kind {
  if (preset === 'memory-only') return 'minimal';
  if (on.length === 0) return 'figure-2';
  return complete(on).join() === complete(AS_ETCD).join() ? 'etcd' : 'own';
}

/**
 * Turns one capability on or off. Turning it on adds its requirements and removes conflicts; turning it off removes the
 * capabilities that depend on it.
 */
export function flipped(
  on: readonly CapabilityName[],
  name: CapabilityName,
): readonly CapabilityName[] {
  const without = (gone?: CapabilityName) =>
    on.filter((one) => complete([one]).every((needed) => needed !== gone));
  return on.includes(name)
    ? without(name)
    : complete([...without(capabilities[name].excludes), name]);
}
