// @module-tag slow
import { describe, expect, it } from 'vitest';
import { buildEventCausalChain } from '../../../src/teaching/explain/causes/causal-chain.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { epochNowMs } from '../../../src/node/transport/clock-and-timer.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import { parseStepEvent } from '../../../src/external/live/parse-node-responses.js';
import { ETCD_CAPABILITIES } from '../../../src/core/raft/capabilities.js';
import { configurationOf } from '../../../src/core/raft/node.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { InProcessCluster } from '../../node/http/in-process-cluster.js';
import { readEvents } from '../../support/event-stream-reader.js';
import { liveFactsOfKind } from '../../support/live-runs.js';

describe('Real processes with capabilities', () => {
  it('produce a live run with their snapshots, sessions, members and times', async () => {
    const capabilities = [
      ...ETCD_CAPABILITIES.filter((name) => name !== 'single-server'),
      'joint-consensus',
      'sessions',
    ];
    const nodes = await InProcessCluster.startWithLeader(
      capabilities.join(),
      '--snapshot-after',
      '3',
    );
    const addresses = await nodes.startJoining('S4');
    const readers = await Promise.all(
      nodes.endpoints.map(({ url }) => readEvents(url, '?after=0')),
    );
    await nodes.sendCommand('S1', 'ADD x 1', { client: 'C1', sequence: 1 });
    await nodes.sendCommand('S2', 'ADD x 1', { client: 'C1', sequence: 1 });
    await nodes.sendCommand('S2', 'GET x');
    await nodes.sendCommand('S3', 'GET x', { read: 'local' });
    await nodes.client('S1').post('/members', { voters: ['S1', 'S2', 'S3', 'S4'], addresses });
    await nodes.client('S1').post('/transfer', { to: 'S4' });
    const states = await Promise.all(
      nodes.endpoints.map(({ id }) =>
        nodes.waitForState(id, ({ lastApplied, log }) => lastApplied === 7 && log.length < 3),
      ),
    );
    await pollUntil(
      'all events',
      () => readers.every(({ events }, i) => events.length >= (states[i]?.seq ?? 0)) || null,
    );
    const steps = readers.flatMap(({ events }) => events);
    expect(steps.map((step) => parseStepEvent(JSON.stringify(step)))).toEqual(steps);

    const run = new LiveRun(['S1', 'S2', 'S3'], DEFAULT_SETTINGS);
    run.addNode('S4');
    for (const state of states) run.recordConnection(state.id, { ...state, now: 0 }, 0);
    for (const step of steps) run.enqueue({ kind: 'step', step }, step.at);
    for (const later of [5000, 5001]) run.processEvents(epochNowMs() + later);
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
    expect(liveFactsOfKind(run, 'client-asked')).toMatchObject([
      { sequence: 1 },
      { client: 'C1' },
      {},
      { read: 'local' },
    ]);
    const causes = Array.from(run.tip.feed, ({ event, fact }) =>
      buildEventCausalChain(run, 0, event, fact.kind),
    );
    expect(causes.some((trail) => (trail?.steps.length ?? 0) > 2)).toBe(true);
    const kinds = [
      'snapshot-installed',
      'duplicate-skipped',
      'caught-up',
      'read-confirmed',
      'transfer-started',
    ];
    expect(kinds.filter((kind) => liveFactsOfKind(run, kind).length === 0)).toEqual([]);
  });
});
