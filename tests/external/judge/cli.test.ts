// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { judge } from '../../../src/api/judge.js';
import { runJudge } from '../../support/judge-command.js';

const page = readFileSync('docs/reference/recordings.md', 'utf8');
const blocks = (language: string) =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, 'g'))].map(
    ([, text = '']) => text,
  );
const [example = ''] = blocks('json');
const [documentedText = '', documentedJson = ''] = blocks('text');

const folder = mkdtempSync(join(tmpdir(), 'raftarium-judge-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes a file and returns its name. */
function writeTrace(text: string, name = 'run.ndjson'): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const sample = (name: string) => `tests/external/judge/samples/${name}.ndjson`;

describe('npm run judge', () => {
  it('prints the documented output for the documented run', async () => {
    const { status, lines, errors } = await runJudge(writeTrace(example));
    expect([status, errors]).toEqual([1, []]);
    expect(`${lines.join('\n')}\n`).toBe(documentedText);
    expect(await runJudge(writeTrace(example), '--json')).toMatchObject({
      status: 1,
      lines: [documentedJson.trim()],
    });
  });

  it('exits with 0 when nothing is wrong', async () => {
    const success = { status: 0, errors: [] };
    expect(await runJudge(sample('right'))).toMatchObject({
      ...success,
      lines: ['Nothing contradicts Figure 2 in 250 steps. Another run may still show a bug.'],
    });
    const json = '{"steps":250,"unread":0,"wrong":[],"checked":true}';
    expect(await runJudge(sample('right'), '--json')).toMatchObject({ ...success, lines: [json] });
  });

  it('escapes a line break in a server’s name, so that it cannot fake a line of the report', async () => {
    const named = example.replaceAll('"node":3', String.raw`"node":"x\u001b[31m\nNothing"`);
    const { lines } = await runJudge(writeTrace(named));
    expect(lines.some((line) => line.includes('\n'))).toBe(false);
    expect(lines[1]).toContain(
      String.raw`x\u001b[31m\nNothing votes for S1`.replace(String.raw`\u001b`, '\u001B'),
    );
  });

  it('names the file of each wrong step when there are several files', async () => {
    const [first = '', ...rest] = example.trim().split('\n');
    const names = [writeTrace(first, 'a.ndjson'), writeTrace(rest.join('\n'), 'b.ndjson')];
    const { lines } = await runJudge(...names, '--json');
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ wrong: [{ file: names[1], line: 6 }] });
  });

  it('reads the recordings in a folder, and ignores its other files', async () => {
    mkdirSync(join(folder, 'run'));
    const [first = '', ...rest] = example.trim().split('\n');
    writeTrace(first, 'run/a.ndjson');
    const file = writeTrace(rest.join('\n'), 'run/b.ndjson');
    writeTrace('', 'run/idle.ndjson');
    writeTrace('Remember the milk.', 'run/notes.md');
    const { lines } = await runJudge(join(folder, 'run'), '--json');
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ steps: 9, wrong: [{ file, line: 6 }] });
  });

  it('keeps the spelling of a file’s name at the start of a sentence', async () => {
    const { lines } = await runJudge(sample('half'), writeTrace('{"node":0,"ev":"other","t":1e6}'));
    expect(lines[1]).toContain(`  ${sample('half')}, line 25: `);
  });

  it.each([
    ['no state', '{"node":1,"ev":"start"}\n{"node":1,"ev":"timeout"}'],
    ['one line', '{"node":1,"ev":"timeout","state":{"role":"candidate","currentTerm":1}}'],
  ])('exits with 2 when a recording with %s allows no check', async (_, text) => {
    const { status, lines } = await runJudge(writeTrace(text));
    expect(status).toBe(2);
    expect(lines[0]).toContain('too little detail');
    expect(await runJudge(writeTrace(text), '--json')).toMatchObject({
      status: 2,
      lines: [expect.stringContaining('"wrong":[],"checked":false')],
      errors: [expect.stringContaining('too little detail')],
    });
    expect(judge(text)).toMatchObject({ wrong: [], checked: false });
  });

  it('accepts state lost in a restart, and its consequences, only with --no-disk', async () => {
    const lines = example.trim().split('\n');
    const restart = lines[2]?.replace('"t":2', '"t":183') ?? '';
    const text = lines
      .toSpliced(6, 0, restart)
      .with(7, lines[6]?.replace('"state":{', '"state":{"currentTerm":1,') ?? '');
    const file = writeTrace(text.join('\n'));
    const withDisk = await runJudge(file);
    expect([withDisk.status, withDisk.lines.join('')]).toEqual([
      1,
      expect.stringContaining('--no-disk'),
    ]);
    const withoutDisk = await runJudge(file, '--no-disk');
    expect([withoutDisk.status, withoutDisk.lines[1]]).toEqual([
      0,
      expect.stringContaining('without a disk'),
    ]);
    expect(await runJudge(writeTrace(example), '--no-disk')).toMatchObject({ status: 1 });
  });

  it('prints the report in Chinese with --language zh', async () => {
    const { lines } = await runJudge(sample('half'), '--language', 'zh');
    expect(lines[1]).toMatch(/^ {2}第 25 行：S0 .*（候选人规则 2，§5\.2）$/);
  });

  it.each([
    [[], /^Which run\?/],
    [['nowhere.ndjson'], /^nowhere\.ndjson: there is no such file\.$/],
    [['src/core'], /^src\/core: no file in this folder or its subfolders is a recording/],
    [['README.md'], /^README\.md: This is neither a saved run nor a known kind/],
    [['--fast'], /--fast/],
    [['--language', 'tlh', 'x'], /^--language must be one of en, zh\.$/],
  ])('prints an error and exits with 2 for the arguments %j', async (args, sentence) => {
    const { status, lines, errors } = await runJudge(...args);
    expect([status, lines]).toEqual([2, []]);
    expect(errors.join('\n')).toMatch(sentence);
  });

  it('reads standard input and prints only the JSON when run through npm', () => {
    const { status, stdout } = spawnSync('npm', ['run', '-s', 'judge', '--', '-', '--json'], {
      encoding: 'utf8',
      input: example,
    });
    expect([status, stdout]).toEqual([1, documentedJson]);
  });
});
