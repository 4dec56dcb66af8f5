import { describe, expect, it } from 'vitest';
import { trailOf } from '../../../src/teaching/explain/causal-chain.js';
import { until } from '../../../src/node/http/cluster.js';
import { now } from '../../../src/node/http/clock.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import { readObservation } from '../../../src/external/live/parse-events.js';
import { AS_ETCD } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { defaultSettings } from '../../../src/core/simulation/settings.js';
import { Nodes } from '../../node/http/nodes.js';
import { readEvents } from '../../support/events.js';
import { seen } from '../../support/watching.js';

describe('Real processes with capabilities', () => {
  it('produce a live run with their snapshots, sessions, members and times', async () => {
    const capabilities = [...AS_ETCD, 'sessions'];
    const nodes = await Nodes.led(capabilities.join(), '--snapshot-after', '3');
    const addresses = await nodes.join('S4');
    const readers = await Promise.all(nodes.places.map(({ url }) => readEvents(url, '?after=0')));
    await nodes.ask('S1', 'ADD x 1', { client: 'C1', sequence: 1 });
    await nodes.ask('S2', 'ADD x 1', { client: 'C1', sequence: 1 });
    await nodes.ask('S2', 'GET x');
    await nodes.ask('S3', 'GET x', { read: 'local' });
    await nodes.at('S1').post('/members', { voters: ['S1', 'S2', 'S3', 'S4'], addresses });
    await nodes.at('S1').post('/transfer', { to: 'S4' });
    const states = await Promise.all(
      nodes.places.map(({ id }) =>
        nodes.when(id, ({ lastApplied, log }) => lastApplied === 7 && log.length < 3),
      ),
    );
    await until(
      'all events',
      () => readers.every(({ events }, i) => events.length >= (states[i]?.seq ?? 0)) || null,
    );
    const steps = readers.flatMap(({ events }) => events);
    expect(steps.map((step) => readObservation(JSON.stringify(step)))).toEqual(steps);

    const run = new LiveRun(['S1', 'S2', 'S3'], defaultSettings);
    run.add('S4');
    for (const state of states) run.reach(state.id, { ...state, now: 0 }, 0);
    for (const step of steps) run.hear({ kind: 'step', step }, step.at);
    for (const later of [5000, 5001]) run.grow(now() + later);
    const { world, safety } = run.tip;
    expect([world.preset, new Set(world.capabilities)]).toEqual([
      'figure-2',
      new Set(capabilities),
    ]);
    expect(safety.violations).toEqual([]);
    expect(states).toMatchObject(
      world.servers.map(({ node, machine, sessions }) => ({
        lastIncludedIndex: node.log.start,
        log: [...node.log],
        configuration: configurationOf(node),
        machine,
        sessions,
      })),
    );
    expect(world.servers[3]?.node.leadership?.beyond?.since).toBeLessThanOrEqual(world.time);
    expect(seen(run, 'client-asked')).toMatchObject([
      { sequence: 1 },
      { client: 'C1' },
      {},
      { read: 'local' },
    ]);
    const causes = Array.from(run.tip.feed, ({ event, fact }) => trailOf(run, 0, event, fact.kind));
    expect(causes.some((trail) => (trail?.steps.length ?? 0) > 2)).toBe(true);
    const kinds = [
      'snapshot-installed',
      'duplicate-skipped',
      'caught-up',
      'read-confirmed',
      'transfer-started',
    ];
    expect(kinds.filter((kind) => seen(run, kind).length === 0)).toEqual([]);
  });
});
