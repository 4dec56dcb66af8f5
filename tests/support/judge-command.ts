import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { runJudgeCommand } from '../../src/node/cli/judge-command.js';

/** Writes files into a folder that is deleted after the test, and returns that folder. */
export function writeFolder(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'raftarium-judge-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

export interface JudgeResult {
  readonly status: number;
  readonly lines: readonly string[];
  readonly errors: readonly string[];
}

export async function runJudge(...args: readonly string[]): Promise<JudgeResult> {
  const lines: string[] = [];
  const errors: string[] = [];
  const status = await runJudgeCommand(args, {
    out: (line) => lines.push(line),
    err: (line) => errors.push(line),
  });
  return { status, lines, errors };
}

export const runJudgeOnText = (text: string, ...flags: readonly string[]): Promise<JudgeResult> =>
  runJudge(join(writeFolder({ 'run.ndjson': text }), 'run.ndjson'), ...flags);
