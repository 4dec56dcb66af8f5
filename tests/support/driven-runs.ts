import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../src/core/raft/capabilities.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { Dice } from '../../src/teaching/model-check/dice.js';
import { entryLimitFor } from './entry-limit.js';

/**
 * Returns a cluster of two to five servers for the random driver. Unless its capabilities are given, successive seeds
 * take turns: no capability, each capability alone, and then as many random combinations.
 */
export function randomCluster(seed: number, wanted?: readonly CapabilityName[]): Origin {
  // The driver uses the seed itself, and its moves should not depend on the cluster's size.
  const dice = new Dice(~seed);
  const nodes = dice.pick([2, 3, 3, 3, 4, 5]);
  const capabilities = withRequiredCapabilities(wanted ?? capabilitiesFor(seed, dice));
  const canGrow = capabilities.some((name) =>
    ['learners', 'joint-consensus', 'single-server'].includes(name),
  );
  const members = Array.from({ length: 1 + dice.below(nodes - 1) }, (_, i) => `S${i + 1}`);
  return {
    seed,
    nodes,
    capabilities,
    ...(canGrow && dice.chance(0.5) && { members }),
    settings: {
      ...entryLimitFor(seed),
      ...(capabilities.includes('snapshots') && { snapshotAfter: dice.below(5) }),
    },
  };
}

function capabilitiesFor(seed: number, dice: Dice): readonly CapabilityName[] {
  const simpleChoices = [[], ...CAPABILITY_NAMES.map((name) => [name])];
  const names =
    simpleChoices[Math.abs(seed) % (2 * simpleChoices.length)] ??
    CAPABILITY_NAMES.filter(() => dice.chance(0.35));
  return areCapabilitiesCompatible(names) ? names : capabilitiesFor(seed, dice);
}
