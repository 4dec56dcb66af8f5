import { describe, expect, it } from 'vitest';
import { createFirstMoment } from '../../../src/core/history/moment.js';
import type { SimulationSettings } from '../../../src/core/simulation/settings.js';
import { findSettingCausingElections } from '../../../src/teaching/episodes/election-cause.js';
import { playFor } from '../../support/moments.js';

describe('Elections that fail because all servers time out together', () => {
  const together = playFor(
    createFirstMoment({ seed: 1, settings: { electionTimeout: [150, 150], latency: [10, 10] } }),
    320,
  );

  it.each<[Partial<SimulationSettings>, string | undefined]>([
    [{}, 'equal-timeouts'],
    [{ latency: [75, 75] }, 'equal-timeouts'],
    [{ latency: [76, 76] }, 'slow-votes'],
    [{ electionTimeout: [150, 160] }, 'close-timeouts'],
    [{ electionTimeout: [150, 161] }, undefined],
    [{ electionTimeout: [150, 161], loss: 0.5 }, 'lossy-network'],
  ])('are, with %j, put down to %s', (changes, kind) => {
    const world = { ...together.world, settings: { ...together.world.settings, ...changes } };
    expect(findSettingCausingElections({ ...together, world })?.kind).toBe(kind);
  });
});
