import { describe, expect, it } from 'vitest';
import { openRunDocument } from '../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { findDiskProblems } from '../../../src/core/safety/disk-problems.js';
import { formatRunFile, parseRunFile } from '../../../src/formats/run-file.js';
import { fileProblemWords, formatFileWarnings } from '../../../src/i18n/catalogs/file-problems.js';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import type { ScenarioDocument } from '../../../src/teaching/scenarios/scenario-document.js';
import { SCENARIO_NAMES } from '../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

function documentWith(disks: readonly object[], cluster: object = {}): ScenarioDocument {
  const text = JSON.stringify({ raftarium: 2, seed: 1, cluster: { ...cluster, disks } });
  const parsed = parseRunFile(text, text.length);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

const problemsIn = (disks: readonly object[], cluster?: object) =>
  findDiskProblems(documentWith(disks, cluster).run.origin);

const entry = (term: number, command = 'SET x = 1') => ({ term, command });

describe('disks that correct Raft cannot produce', () => {
  it.each([
    [[{ log: [1, 3, 2] }, { currentTerm: 3 }], { kind: 'falling-term', node: 'S1', index: 3 }],
    [[{ currentTerm: 2 }, { log: [entry(2)] }], { kind: 'current-term-too-low', node: 'S2' }],
    [
      [{ log: [1, 3] }, { log: [1] }, { log: [1] }],
      { kind: 'term-without-majority', node: 'S1', index: 2, term: 3 },
    ],
    [
      [{ log: [1, 1, 2] }, { log: [1, 2] }],
      { kind: 'logs-differ', node: 'S2', other: 'S1', index: 2, term: 2 },
    ],
    [[{ log: [1] }, { currentTerm: 1, log: [entry(1)] }], { kind: 'logs-differ', index: 1 }],
    [
      [{ log: [1, 1], committed: 2 }, { log: [1] }],
      { kind: 'committed-without-majority', node: 'S1', index: 2 },
    ],
  ])('%j has the problem %j', (disks, problem) => {
    expect(problemsIn(disks)).toMatchObject([problem]);
  });

  it('does not count half of the servers as a majority', () => {
    const disks = [{ log: [1], committed: 1 }, { log: [1] }, { currentTerm: 1 }];
    expect(problemsIn(disks, { nodes: 4 })).toMatchObject([{ kind: 'committed-without-majority' }]);
  });

  it('counts majorities among the initial members', () => {
    const cluster = { capabilities: ['joint-consensus'], members: ['S1'] };
    expect(problemsIn([{ log: [1], committed: 1 }], cluster)).toEqual([]);
  });

  it('does not count a copy on a server that is no member', () => {
    const cluster = { capabilities: ['joint-consensus'], members: ['S1', 'S2'] };
    const disks = [{ log: [1], committed: 1 }, { currentTerm: 1 }, { log: [1] }];
    expect(problemsIn(disks, cluster)).toMatchObject([{ kind: 'committed-without-majority' }]);
  });

  it('do not include a single empty disk', () => {
    expect(problemsIn([{ currentTerm: 1 }])).toEqual([]);
  });

  it('include logs that differ only in an earlier term', () => {
    const disks = [1, 2].map((term) => ({ currentTerm: 3, log: [entry(term), entry(3)] }));
    expect(problemsIn(disks)).toMatchObject([{ kind: 'logs-differ', index: 1 }]);
  });

  it('open with a warning that locates the problem, until the cluster is replaced', () => {
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const document = documentWith([{ currentTerm: 3 }, { log: [1, 3, 2] }]);
    expect(openRunDocument(raftarium, document)).toEqual([]);
    const { loadNotes, moment } = raftarium.store.getState();
    for (const words of Object.values(fileProblemWords))
      expect(formatFileWarnings(loadNotes!, words).join()).toContain('cluster.disks[1].log[2]');
    expect(moment.safety.hasImpossibleDisks).toBe(true);
    raftarium.dispatch({ do: 'cluster', nodes: 3, preset: 'figure-2' });
    expect(raftarium.playhead().moment.safety.hasImpossibleDisks).toBe(false);
  });

  it('occur in no scenario and in no run of the bug lab', () => {
    const origins = [
      ...SCENARIO_NAMES.map((name) => [name, loadScenario(name).run.origin] as const),
      ...Object.entries(BUG_REPROS).map(
        ([name, repro]) => [name, runSetupOfRepro(null, repro)] as const,
      ),
    ];
    const found = origins.flatMap(([name, origin]) =>
      findDiskProblems(origin).map((problem) => `${name}: ${JSON.stringify(problem)}`),
    );
    expect(found).toEqual([]);
  });
});

it('A log that is given by its terms is saved with whole entries', () => {
  const saved: unknown = JSON.parse(formatRunFile(documentWith([{ log: [1, 2] }, { log: [1] }])));
  expect(saved).toMatchObject({
    cluster: {
      disks: [
        { currentTerm: 2, log: [entry(1, 'SET k1 = 1'), entry(2, 'SET k2 = 2')] },
        { currentTerm: 1, log: [entry(1, 'SET k1 = 1')] },
      ],
    },
  });
});
