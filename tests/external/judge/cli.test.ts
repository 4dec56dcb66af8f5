import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { runJudgeCommand } from '../../../src/node/cli/judge-command.js';

const page = readFileSync('docs/recordings.md', 'utf8');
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

/** The program's output and exit code. */
async function runJudge(...args: readonly string[]) {
  const lines: string[] = [];
  const errors: string[] = [];
  const status = await runJudgeCommand(args, {
    out: (line) => lines.push(line),
    err: (line) => errors.push(line),
  });
  return { status, lines, errors };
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
    const json = '{"steps":250,"unread":0,"wrong":[]}';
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

  it('prints the report in Chinese with --language zh', async () => {
    const { lines } = await runJudge(sample('half'), '--language', 'zh');
    expect(lines[1]).toMatch(/^ {2}第 25 行：S0 .*（候选人规则 2，§5\.2）$/);
  });

  it.each([
    [[], /^Which run\?/],
    [['nowhere.ndjson'], /^nowhere\.ndjson: there is no such file\.$/],
    [['src'], /^src: this is a folder/],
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
