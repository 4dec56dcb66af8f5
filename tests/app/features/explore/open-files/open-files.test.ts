import { Buffer } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import { RecordedRun } from '../../../../../src/external/trace-replay/recorded-run.js';
import { collectViolationEvidence } from '../../../../../src/teaching/explain/violations/violation-evidence.js';
import { buildViolationProof } from '../../../../../src/teaching/explain/violations/violation-proof.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import * as lazyLesson from '../../../../../src/app/features/course/lesson/lazy.js';
import { openUserFiles } from '../../../../../src/app/features/explore/open-files/open-files.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const trace = readFileSync('tests/external/judge/samples/half.ndjson', 'utf8');
const run = '{ "raftarium": 1, "seed": 5 }';
const lesson = readFileSync('src/teaching/scenarios/lessons/one-two.json', 'utf8');

/** A page that received a file, and its error message. */
async function openFile(name: string, bytes: string | Uint8Array<ArrayBuffer>) {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const isOpen = await openUserFiles(raftarium, [new File([bytes], name)]);
  return { raftarium, isOpen, problems: raftarium.store.getState().problems };
}

const ENCODINGS = {
  'in UTF-16, as PowerShell saves it': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'compressed with gzip': (text: string) => gzipSync(text),
};

describe.each(Object.entries(ENCODINGS))('A file %s', (_, encode) => {
  const encoded = (text: string) => new Uint8Array(encode(text));

  it('opens as a trace', async () => {
    const { isOpen, raftarium } = await openFile('run.ndjson', encoded(trace));
    expect([isOpen, raftarium.run() instanceof RecordedRun]).toEqual([true, true]);
  });

  it('opens as a saved run', async () => {
    const { raftarium } = await openFile('run.json', encoded(run));
    expect(raftarium.run().origin.seed).toBe(5);
  });

  it('opens as a lesson', { tags: 'slow' }, async () => {
    const withLesson = await openFile('lesson.json', encoded(lesson));
    expect(withLesson.raftarium.store.getState().runDescription?.lesson?.parts).not.toHaveLength(0);
  });
});

it.each([
  ['{"level":"info","msg":"up"}\n{"level":"info","msg":"down"}', 'unknown'],
  ['{ "name": "a-package" }', 'unknown'],
  ['Dear diary', 'unknown'],
  ['', 'empty'],
  [new Uint8Array([0x1f, 0x8b, 8, 0, 1, 2, 3]), 'packed'],
] as const)('Opening %j fails with the reason %s', async (bytes, why) => {
  const { isOpen, problems } = await openFile('x', bytes);
  expect([isOpen, problems]).toEqual([false, [{ kind: 'no-trace', file: 'x', why }]]);
});

it('Opening a run with a JSON syntax error reports its line and column', async () => {
  const { problems } = await openFile('x', '{\n  "raftarium": 1\n  "seed": 5\n}');
  expect(problems).toEqual([{ kind: 'no-json', line: 3, column: 3, mistake: 'missing-comma' }]);
});

it('A violation before the last server of a recording appears belongs to the first moment', async () => {
  const lateStart = '{"t":1000,"node":5,"boot":6,"ev":"start"}';
  const { raftarium } = await openFile('run.ndjson', `${trace}${lateStart}`);
  const { world, safety } = raftarium.playhead().moment;
  expect(world.events).toBe(0);
  expect(safety.violations).toMatchObject([{ property: 'election-safety', event: 0, at: 0 }]);
  expect(collectViolationEvidence(raftarium.run(), 0, safety.violations[0]!)).toEqual([]);
});

it('A violation of Log Matching in a recording has a proof', async () => {
  const lines = ['SET x = 1', 'SET x = 2'].map((command, node) => {
    const state = { currentTerm: 1, role: 'follower', votedFor: -1, log: [{ term: 1, command }] };
    return JSON.stringify({ t: 0, node, ev: 'start', state });
  });
  const { raftarium } = await openFile('run.ndjson', lines.join('\n'));
  const { moment } = raftarium.playhead();
  const violation = moment.safety.violations.find(({ property }) => property === 'log-matching');
  expect(buildViolationProof(moment, violation!)).toMatchObject({ kind: 'entries', index: 1 });
});

it.each(['__proto__', 'constructor'])('A lesson named %s opens', async (name) => {
  const { isOpen } = await openFile('x', JSON.stringify({ ...JSON.parse(lesson), lesson: name }));
  expect(isOpen).toBe(true);
});

it('A lesson that loads late does not replace a run opened in the meantime', async () => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const { loadLesson } = lazyLesson;
  const spy = vi.spyOn(lazyLesson, 'loadLesson').mockImplementationOnce(() => {
    raftarium.startNewRun({ seed: 5 });
    return loadLesson();
  });
  await openUserFiles(raftarium, [new File([lesson], 'lesson.json')]);
  spy.mockRestore();
  expect(raftarium.run().origin.seed).toBe(5);
});

it.each([
  ['data: {', 501, 500e6],
  ['{"node"', 101, 100e6],
])('refuses files that begin with %s and have %i MB together', async (beginning, count, most) => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const file = new File([beginning.padEnd(1e6)], 'run');
  await openUserFiles(raftarium, Array<File>(count).fill(file));
  expect(raftarium.store.getState().problems).toEqual([{ kind: 'too-large', most }]);
});
