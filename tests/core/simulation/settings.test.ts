import { describe, expect, it } from 'vitest';
import {
  DEFAULT_SETTINGS,
  findInvalidSetting,
  type SimulationSettings,
} from '../../../src/core/simulation/settings.js';

const check = (changes: Partial<SimulationSettings>) =>
  findInvalidSetting({ ...DEFAULT_SETTINGS, ...changes });

describe('settings', () => {
  it('are valid by default', () => {
    expect(findInvalidSetting(DEFAULT_SETTINGS)).toBeNull();
  });

  it('by default keep round trip < heartbeat interval < election timeout (§5.6)', () => {
    const { heartbeatInterval, electionTimeout, latency } = DEFAULT_SETTINGS;
    expect(electionTimeout[0]).toBeGreaterThan(heartbeatInterval);
    expect(heartbeatInterval).toBeGreaterThan(2 * latency[1]);
  });

  it.each<readonly [keyof SimulationSettings, Partial<SimulationSettings>]>([
    ['heartbeatInterval', { heartbeatInterval: 9 }],
    ['heartbeatInterval', { heartbeatInterval: 10_001 }],
    ['heartbeatInterval', { heartbeatInterval: 50.5 }],
    ['heartbeatInterval', { heartbeatInterval: Number.NaN }],
    ['electionTimeout', { electionTimeout: [9, 300] }],
    ['electionTimeout', { electionTimeout: [150, 60_001] }],
    ['electionTimeout', { electionTimeout: [300, 150] }],
    ['electionTimeout', { electionTimeout: [150, 299.5] }],
    ['latency', { latency: [0, 10] }],
    ['latency', { latency: [5, 501] }],
    ['latency', { latency: [20, 5] }],
    ['loss', { loss: -0.1 }],
    ['loss', { loss: 0.95 }],
    ['loss', { loss: Number.NaN }],
  ])('are rejected for an invalid %s: %j', (name, changes) => {
    expect(check(changes)).toBe(name);
  });

  it.each<Partial<SimulationSettings>>([
    { heartbeatInterval: 10 },
    { heartbeatInterval: 10_000 },
    { electionTimeout: [10, 60_000] },
    { electionTimeout: [200, 200] },
    { latency: [1, 500] },
    { loss: 0 },
    { loss: 0.9 },
  ])('are accepted at their limits: %j', (changes) => {
    expect(check(changes)).toBeNull();
  });
});
