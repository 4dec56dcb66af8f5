import { describe, expect, it } from 'vitest';
import { runSetupOfRepro } from '../../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import type { TimedCommand } from '../../../src/core/simulation/command.js';
import { parseTrace } from '../../../src/external/traces/parse-trace.js';
import type { TraceStep } from '../../../src/external/traces/trace.js';
import {
  formatCcfTrace,
  formatStudentLog,
  formatEtcdTrace,
  formatHashicorpJson,
  formatHashicorpText,
} from '../../support/foreign-traces.js';
import { SimulatedProcesses } from '../../support/simulated-processes.js';
import {
  judgeTexts,
  parseTraceTexts,
  summarizeFindings,
  formatOwnTrace,
  simulateWorlds,
} from '../../support/traces.js';

const requestAt = (at: number): TimedCommand => ({
  at,
  command: { do: 'request', to: 'leader', command: 'SET x = 1' },
});
const agenda = [
  requestAt(400),
  requestAt(450),
  { at: 700, command: { do: 'kill', node: 'S1' } },
  requestAt(1300),
] as const;

/** An election, requests, a crash, another election. */
const steps = parseTraceTexts(formatOwnTrace(simulateWorlds({ seed: 2, agenda }, 2000)))
  .recordings[0]!.steps;

const WRITERS = {
  etcd: formatEtcdTrace,
  ccf: formatCcfTrace,
  'hashicorp as text': formatHashicorpText,
  'hashicorp as JSON': formatHashicorpJson,
  course: formatStudentLog,
};

/** The leader of each term, in order. */
const leadersByTerm = (all: readonly TraceStep[]) => {
  const names = all.flatMap(({ node, state: { role, currentTerm } }) =>
    role === 'leader' ? `${node.replace('node-', 'S')} ${currentTerm}` : [],
  );
  return [...new Set(names)];
};

describe.each(Object.entries(WRITERS))('a run in the format of %s', (name, write) => {
  const trace = parseTraceTexts(write(steps));

  it('is recognized by its content', () => {
    expect(trace.sources).toEqual([name.split(' ')[0]]);
    expect(trace.unread).toEqual([]);
  });

  it('shows who led which term', () => {
    expect(leadersByTerm(trace.recordings[0]!.steps)).toEqual(leadersByTerm(steps));
  });

  it('has no findings', () => {
    expect(summarizeFindings(judgeTexts(write(steps)))).toEqual([]);
  });
});

/** The steps of a run in which every node has a bug. */
const stepsWithBug = (bug: 'votes-for-anyone' | 'always-truncates' | 'half-is-majority') =>
  parseTraceTexts(formatOwnTrace(simulateWorlds(runSetupOfRepro(bug, BUG_REPROS[bug]), 1500)))
    .recordings[0]!.steps;

describe('a wrong step', () => {
  it.each([
    ['votes-for-anyone', 'S3 request-vote-2'],
    ['always-truncates', 'S2 append-entries-3'],
    ['half-is-majority', 'S1 candidates-2'],
  ] as const)('is found in a trace of etcd-raft: %s', (bug, found) => {
    expect(summarizeFindings(judgeTexts(formatEtcdTrace(stepsWithBug(bug))))[0]).toMatch(
      new RegExp(`^\\d+ ${found}$`),
    );
  });

  it('is found through its violation when the log has only roles and terms', () => {
    const [finding] = judgeTexts(formatHashicorpText(stepsWithBug('half-is-majority'))).findings;
    expect(finding?.divergence).toMatchObject({
      kind: 'promise-broken',
      violation: { property: 'election-safety' },
    });
  });
});

describe('saved events', () => {
  it('are parsed into a trace with the same leaders and no findings', () => {
    const processes = new SimulatedProcesses({ seed: 2, agenda }).advanceBy(2000);
    const events = processes.arrivals.flatMap(({ heard }) =>
      heard.kind === 'step' ? heard.step : [],
    );
    const text = events
      .map((step) => `id: ${step.seq}\ndata: ${JSON.stringify(step)}\n`)
      .join('\n');
    const trace = parseTraceTexts(text);
    expect(trace.sources).toEqual(['events']);
    expect(leadersByTerm(trace.recordings[0]!.steps)).toEqual(leadersByTerm(steps));
    expect(judgeTexts(text).findings).toEqual([]);
  });

  it('ignore a request with an unknown path, even if its fields are those of an RPC', () => {
    const processes = new SimulatedProcesses({ seed: 2, agenda }).advanceBy(2000);
    const events = processes.arrivals.flatMap(({ heard }) =>
      heard.kind === 'step' ? `data: ${JSON.stringify(heard.step)}\n` : [],
    );
    const text = events.join('\n').replaceAll('"/request_vote"', '"/another"');
    const paths = parseTraceTexts(text).recordings.flatMap((one) =>
      one.steps.map(({ request }) => request?.path),
    );
    expect(new Set(paths)).toEqual(new Set([undefined, '/append_entries']));
  });
});

describe('a text log', () => {
  it('can use unusual wording when a pattern is given', () => {
    const text = formatStudentLog(steps, 'I am the king now');
    const patterns = { leader: /\bking\b/ };
    const reading = parseTrace([{ name: 'a', text }], { patterns });
    if (!reading.ok) throw new Error('unread');
    expect(leadersByTerm(parseTraceTexts(text).recordings[0]!.steps)).toEqual([]);
    expect(leadersByTerm(reading.trace.recordings[0]!.steps)).toEqual(leadersByTerm(steps));
  });
});
