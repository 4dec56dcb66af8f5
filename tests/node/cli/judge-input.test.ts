import { symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import { fileProblemWords } from '../../../src/i18n/catalogs/file-problems.js';
import { runJudge, runJudgeOnText, writeFolder } from '../../support/judge-command.js';
import {
  FIRST_TEST,
  SECOND_TEST,
  start,
  toRecording,
  vote,
} from '../../support/recording-lines.js';

const clean = toRecording(...FIRST_TEST);
const twoLeaders = ['S1', 'S2']
  .map((id) => `000100 LEAD ${id} Won T1, converting to leader\n`)
  .join('');

describe('raftarium judge with a folder', () => {
  it.each([
    ['raft-run.txt', twoLeaders],
    ['.hidden', twoLeaders],
    ['packed', gzipSync(twoLeaders)],
    ['utf-16', Buffer.from(`\uFEFF${twoLeaders}`, 'utf16le')],
    ['after-much-output', `${'ok'.repeat(150_000)}\n${twoLeaders}`],
  ])('finds the error in the file %s', async (name, content) => {
    const { status, lines } = await runJudge(writeFolder({ 'a.ndjson': clean, [name]: content }));
    expect([status, lines[1]]).toEqual([1, expect.stringContaining(name)]);
  });

  it('skips and names the files that are not recordings, regardless of their names', async () => {
    const folder = writeFolder({ run: clean, 'build.log': 'compiled', core: new Uint8Array(9) });
    expect(await runJudge(folder)).toMatchObject({
      status: 0,
      errors: [expect.stringMatching(/build\.log and .*core/)],
    });
  });

  it.each([
    ['has only damaged lines', JSON.stringify(vote(2, 3, 1)).slice(0, -9)],
    ['has its steps behind an unknown prefix', clean.replaceAll(/^/gm, 'step: ')],
    ['cannot be unpacked', gzipSync(twoLeaders).subarray(0, 20)],
  ])('exits with 2 if a file %s', async (_, broken) => {
    const { status, errors } = await runJudge(writeFolder({ 'a.ndjson': clean, broken }));
    expect([status, errors]).toEqual([2, [expect.stringContaining('broken: ')]]);
  });

  // The files are sparse, so they take neither time nor space.
  it('refuses recordings that are too large together, but not a large file of another kind', async () => {
    const folder = writeFolder({ a: clean, b: `${clean}\n`, c: `${clean}\n`, video: '' });
    truncateSync(join(folder, 'video'), 600e6);
    expect(await runJudge(folder, '--split')).toMatchObject({ status: 0 });
    for (const name of ['b', 'c']) truncateSync(join(folder, name), 250e6);
    expect(await runJudge(folder)).toMatchObject({
      status: 2,
      errors: [expect.stringContaining('at most 500 MB')],
    });
  });
});

/** One file for each server, named by `pathOf`. The times start at 0. */
const filesByServer = (lines: readonly object[], pathOf: (node: number) => string) => {
  const timed = lines.map((line, t) => ({ ...(line as { node: number }), t }));
  const textOf = (id: number) => toRecording(...timed.filter(({ node }) => node === id));
  return Object.fromEntries([1, 2, 3].map((node) => [pathOf(node), textOf(node)]));
};

const log = (leader: string, follower: string) =>
  `000100 LEAD ${leader} Won T1, converting to leader\n000100 TERM ${follower} T1, converting to follower`;

describe('raftarium judge with subfolders', () => {
  it('finds a double vote in a subfolder', async () => {
    const doubleVote = toRecording(...start(1, 2, 3), vote(3, 1, 1), vote(3, 2, 1));
    const { status, lines } = await runJudge(writeFolder({ a: clean, 'b/c/run': doubleVote }));
    expect([status, lines[1]]).toEqual([1, expect.stringContaining(join('b', 'c', 'run'))]);
  });

  it.each([
    ['each server', (node: number) => `${node}/run`],
    ['each machine', (node: number) => `${node === 2 ? 'a' : 'b'}/${node}`],
  ])('reads a folder for %s as one cluster', async (_, pathOf) => {
    const { status, lines } = await runJudge(
      writeFolder(filesByServer(FIRST_TEST, pathOf)),
      '--json',
    );
    expect([status, lines.join().includes('splits')]).toEqual([0, false]);
  });

  it('does not interleave the folders of two runs', async () => {
    const folder = writeFolder({
      ...filesByServer(FIRST_TEST, (node) => `first/${node}/run`),
      ...filesByServer(SECOND_TEST, (node) => `second/${node}/run`),
    });
    expect(await runJudge(folder)).toMatchObject({ status: 2 });
    expect(await runJudge(folder, '--split')).toMatchObject({ status: 0 });
  });

  it('does not take the leaders of two folders for leaders of one cluster', async () => {
    const folder = writeFolder({ 'a/log': log('S1', 'S2'), 'b/log': log('S3', 'S4') });
    expect(await runJudge(folder)).toMatchObject({ status: 2 });
  });

  it('skips and names node_modules', async () => {
    expect(
      await runJudge(writeFolder({ run: clean, 'node_modules/log': twoLeaders })),
    ).toMatchObject({
      status: 0,
      errors: [expect.stringContaining('node_modules')],
    });
  });

  it.skipIf(process.platform === 'win32')(
    'reads a file once if links lead to it again',
    async () => {
      const folder = writeFolder({ 'runs/1/run': clean });
      symlinkSync(folder, join(folder, 'runs', 'loop'));
      symlinkSync(join(folder, 'runs', '1', 'run'), join(folder, 'latest'));
      const { lines } = await runJudge(folder, '--json');
      expect(JSON.parse(lines.join())).toMatchObject({ steps: 9, checked: true });
    },
  );
});

describe('the limits of a recording', () => {
  const { crowded } = fileProblemWords.en.unreadable;

  it('allow 300 servers, and suggest checking `node` for more', async () => {
    expect(judge(toRecording(...start(...range(300)))).steps).toBe(300);
    const text = toRecording(...start(...range(301)));
    expect(() => judge(text)).toThrow(crowded);
    expect(await runJudgeOnText(text)).toMatchObject({
      status: 2,
      errors: [expect.stringMatching(/300 servers.*"node"/)],
    });
  });

  it('count the servers that are only mentioned', () => {
    const text = toRecording({ node: 1, ev: 'start', state: { voters: range(301) } });
    expect(() => judge(text)).toThrow(crowded);
  });

  it('apply to all texts together in the module', () => {
    const file = { name: 'a', text: ' '.repeat(1e6) };
    expect(() => judge(range(501).map(() => file))).toThrow('at most 500 million characters');
  });
});

it('does not list a violation without a recorded cause as its own consequence', async () => {
  const { lines } = await runJudgeOnText(twoLeaders);
  expect(lines.filter((line) => /Election Safety:|Consequences/.test(line))).toEqual([
    expect.stringContaining('Election Safety:'),
  ]);
});
