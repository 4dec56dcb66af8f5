import { describe, expect, it } from 'vitest';
import { originOf } from '../../../src/teaching/bug-lab/repro-builders.js';
import { runs } from '../../../src/teaching/bug-lab/repros.js';
import type { Timed } from '../../../src/core/simulation/command.js';
import { readTrace } from '../../../src/external/traces/reading.js';
import type { Step } from '../../../src/external/traces/trace.js';
import {
  inCcf,
  inCourseLog,
  inEtcd,
  inHashicorpJson,
  inHashicorpText,
} from '../../support/foreign-traces.js';
import { Processes } from '../../support/processes.js';
import { judged, readAll, told, traceOf, worldsOf } from '../../support/traces.js';

const ask = (at: number): Timed => ({
  at,
  command: { do: 'request', to: 'leader', command: 'SET x = 1' },
});
const agenda = [
  ask(400),
  ask(450),
  { at: 700, command: { do: 'kill', node: 'S1' } },
  ask(1300),
] as const;

/** An election, requests, a crash, another election. */
const steps = readAll(traceOf(worldsOf({ seed: 2, agenda }, 2000))).recordings[0]!.steps;

const WRITERS = {
  etcd: inEtcd,
  ccf: inCcf,
  'hashicorp as text': inHashicorpText,
  'hashicorp as JSON': inHashicorpJson,
  course: inCourseLog,
};

/** The leader of each term, in order. */
const reigns = (all: readonly Step[]) => {
  const names = all.flatMap(({ node, state: { role, currentTerm } }) =>
    role === 'leader' ? `${node.replace('node-', 'S')} ${currentTerm}` : [],
  );
  return [...new Set(names)];
};

describe.each(Object.entries(WRITERS))('a run in the format of %s', (name, write) => {
  const trace = readAll(write(steps));

  it('is recognized by its content', () => {
    expect(trace.sources).toEqual([name.split(' ')[0]]);
    expect(trace.unread).toEqual([]);
  });

  it('shows who led which term', () => {
    expect(reigns(trace.recordings[0]!.steps)).toEqual(reigns(steps));
  });

  it('has no findings', () => {
    expect(told(judged(write(steps)))).toEqual([]);
  });
});

/** The steps of a run in which every node has a bug. */
const wrong = (mistake: 'votes-for-anyone' | 'always-truncates' | 'half-is-majority') =>
  readAll(traceOf(worldsOf(originOf(mistake, runs[mistake]), 1500))).recordings[0]!.steps;

describe('a wrong step', () => {
  it.each([
    ['votes-for-anyone', 'S3 request-vote-2'],
    ['always-truncates', 'S2 append-entries-3'],
    ['half-is-majority', 'S1 candidates-2'],
  ] as const)('is found in a trace of etcd-raft: %s', (mistake, found) => {
    expect(told(judged(inEtcd(wrong(mistake))))[0]).toMatch(new RegExp(`^\\d+ ${found}$`));
  });

  it('is found through its violation when the log has only roles and terms', () => {
    const [finding] = judged(inHashicorpText(wrong('half-is-majority'))).findings;
    expect(finding?.what).toMatchObject({
      kind: 'promise-broken',
      harm: { promise: 'election-safety' },
    });
  });
});

describe('saved events', () => {
  it('are parsed into a trace with the same leaders and no findings', () => {
    const processes = new Processes({ seed: 2, agenda }).pass(2000);
    const told = processes.arrivals.flatMap(({ heard }) =>
      heard.kind === 'step' ? heard.step : [],
    );
    const text = told.map((step) => `id: ${step.seq}\ndata: ${JSON.stringify(step)}\n`).join('\n');
    const trace = readAll(text);
    expect(trace.sources).toEqual(['events']);
    expect(reigns(trace.recordings[0]!.steps)).toEqual(reigns(steps));
    expect(judged(text).findings).toEqual([]);
  });

  it('ignore a request with an unknown path, even if its fields are those of an RPC', () => {
    const processes = new Processes({ seed: 2, agenda }).pass(2000);
    const told = processes.arrivals.flatMap(({ heard }) =>
      heard.kind === 'step' ? `data: ${JSON.stringify(heard.step)}\n` : [],
    );
    const text = told.join('\n').replaceAll('"/request_vote"', '"/another"');
    const paths = readAll(text).recordings.flatMap((one) =>
      one.steps.map(({ request }) => request?.path),
    );
    expect(new Set(paths)).toEqual(new Set([undefined, '/append_entries']));
  });
});

describe('a text log', () => {
  it('can use unusual wording when a pattern is given', () => {
    const text = inCourseLog(steps, 'I am the king now');
    const patterns = { leader: /\bking\b/ };
    const reading = readTrace([{ name: 'a', text }], { patterns });
    if (!reading.ok) throw new Error('unread');
    expect(reigns(readAll(text).recordings[0]!.steps)).toEqual([]);
    expect(reigns(reading.trace.recordings[0]!.steps)).toEqual(reigns(steps));
  });
});
