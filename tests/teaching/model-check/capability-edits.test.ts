import { describe, expect, it } from 'vitest';
import { type LineEdits } from '../../../src/core/edits/editable-lines.js';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import {
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../../src/core/raft/capabilities.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import type { Counterexample } from '../../../src/teaching/model-check/confirm-in-simulation.js';
import { racesFor } from '../../../src/teaching/model-check/driver/drive-race.js';
import {
  playScriptedRun,
  playRace,
  playRandomRun,
  toCounterexample,
} from '../../../src/teaching/model-check/search-simulation.js';
import { createOracleJudge, playOracleRun, type OracleFinding } from './oracle-runs.js';
import { capabilitiesNeededByEdits } from '../../../src/core/edits/edit-requirements.js';

const clusterFor = (edits: LineEdits, nodes = 3, more: readonly CapabilityName[] = []) => ({
  edits,
  nodes,
  capabilities: withRequiredCapabilities([...capabilitiesNeededByEdits(edits), ...more]),
});

/** Plays the races of a cluster, or ordinary random runs if it has none. */
function findInRuns(cluster: ReturnType<typeof clusterFor>, count: number): Counterexample | null {
  const races = racesFor(cluster.capabilities);
  for (let seed = 1; seed <= count; seed++) {
    const [start, race] = [{ ...cluster, seed }, races[seed % races.length]];
    const broken = runGeneratorToEnd(
      toCounterexample(race ? playRace(start, race) : playRandomRun(start)),
    );
    if (broken !== null) return broken;
  }
  return null;
}

describe('runs with an edited capability', { timeout: 60_000 }, () => {
  it.each<[LineEdits, number, OracleFinding]>([
    [{ 'keeps-entries': 'false' }, 3, 'leader-completeness'],
    [{ 'keeps-entries': 'true' }, 3, 'log-matching'],
    [{ 'ready-to-change': 'committedTerm > 0' }, 4, 'leader-completeness'],
    [{ 'ready-to-change': 'committedTerm > 1' }, 4, 'leader-completeness'],
    [{ 'ready-to-change': 'committedTerm < currentTerm' }, 4, 'leader-completeness'],
    [{ 'ready-to-change': 'committedTerm = currentTerm - 1' }, 4, 'leader-completeness'],
    [{ 'knows-committed': 'committedTerm > 1' }, 3, 'fresh-reads'],
    [{ lease: '1.2 * electionTimeout' }, 3, 'fresh-reads'],
    [{ lease: 'electionTimeout + 1' }, 3, 'fresh-reads'],
    [{ lease: 'electionTimeout' }, 3, 'fresh-reads'],
    [{ 'lease-in-transfer': 'true' }, 3, 'fresh-reads'],
    [{ duplicate: 'sequence = lastSequence' }, 3, 'exactly-once'],
    [{ 'records-session': 'sequence < 0' }, 3, 'exactly-once'],
  ])(
    'break %j with %i servers, as a replay and a second judge confirm',
    { tags: 'slow' },
    (edits, nodes, property) => {
      const { origin, steps } = findInRuns(clusterFor(edits, nodes), 300)!;
      const judge = createOracleJudge();
      const findings: (OracleFinding | null)[] = [];
      let moment = createFirstMoment(origin);
      while (moment.world.events < steps.at(-1)!.event) {
        const before = moment.world;
        moment = nextMoment(moment);
        findings.push(judge(before, moment.world));
      }
      expect(moment.safety.violations[0]?.property).toBe(property);
      expect(findings).toContain(property);
      expect(
        runGeneratorToEnd(playScriptedRun({ ...origin, edits: {} }, moment.world.time)).finding,
      ).toBeNull();
    },
  );

  it.each<LineEdits>([
    { lease: '0.84 * electionTimeout' },
    { lease: '1.2 * electionTimeout', 'election-timeout': '2 * random' },
    { duplicate: 'sequence ≤ lastSequence + 1' },
  ])('do not accuse the safe edit %j', { tags: 'slow' }, (edits) => {
    expect(findInRuns(clusterFor(edits), 300)).toBeNull();
  });

  it('do not accuse a safe edit when a restarted server replays a long log', () => {
    const writes = Array.from({ length: 12 }, (_, i) => ({
      at: 1000 + 50 * i,
      command: {
        do: 'request',
        to: 'leader',
        command: 'ADD x 1',
        client: 'C1',
        sequence: i + 1,
      } as const,
    }));
    const reboots = ['S1', 'S2'].flatMap((node, i) =>
      (['kill', 'restart'] as const).map((what) => ({
        at: 2000 + 1000 * i,
        command: { do: what, node },
      })),
    );
    const origin = {
      ...clusterFor({ duplicate: 'true' }),
      seed: 1,
      agenda: [...writes, ...reboots],
    };
    expect(runGeneratorToEnd(playScriptedRun(origin, 4000)).finding).toBeNull();
  });

  it.each([3, 4, 5])('never accuse correct Raft with %i servers', { tags: 'slow' }, (nodes) => {
    const all = CAPABILITY_NAMES.filter((name) => name !== 'joint-consensus');
    for (const names of [all, ['joint-consensus', 'snapshots', 'lease-reads']] as const) {
      const cluster = clusterFor({}, nodes, names);
      expect(findInRuns(cluster, 200)).toBeNull();
      for (let seed = 1; seed <= 20; seed++)
        expect(playOracleRun({ ...cluster, seed }).finding).toBeNull();
    }
  });
});
