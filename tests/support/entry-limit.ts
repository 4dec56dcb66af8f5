import type { SimulationSettings } from '../../src/core/simulation/settings.js';

/** Limits requests to one, two or three entries for three seeds in seven. It draws no random number. */
export function entryLimitFor(seed: number): Pick<SimulationSettings, 'entriesPerRequest'> {
  const entriesPerRequest = [1, 2, 3][Math.abs(seed) % 7];
  return entriesPerRequest === undefined ? {} : { entriesPerRequest };
}
