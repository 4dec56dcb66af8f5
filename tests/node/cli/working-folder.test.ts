// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { buildCli } from '../../support/real-processes.js';
import { createTempFolder } from '../http/in-process-cluster.js';

/** Creates a course's folder and a student's folder inside it. Each has a `server.sh` that prints its owner. */
function createCourse(scripts: Readonly<Record<string, string>> = {}) {
  const course = createTempFolder();
  const student = join(course, 'student');
  mkdirSync(student);
  writeFileSync(join(course, 'package.json'), JSON.stringify({ name: 'course', scripts }));
  writeFileSync(join(course, 'server.sh'), 'echo "the teacher’s server"; exit 3');
  writeFileSync(join(student, 'server.sh'), 'echo "the student’s server"; exit 3');
  writeFileSync(join(student, 'run.txt'), 'This is not a run.');
  return { course, student };
}

function runNpm(cwd: string, ...args: readonly string[]): string {
  const { stdout, stderr } = spawnSync('npm', ['run', '-s', ...args], { cwd, encoding: 'utf8' });
  return stdout + stderr;
}

describe('the folder of relative paths', () => {
  it.each([
    ['check -- sh server.sh', 'the student’s server'],
    ['judge run.txt', 'neither a saved run nor'],
    ['judge --help', 'raftarium judge FILE'],
  ])('is the working directory when another project’s script runs “%s”', async (args, expected) => {
    const { course } = createCourse({ judge: `cd student && node "${await buildCli()}" ${args}` });
    expect(runNpm(course, 'judge')).toContain(expected);
  });

  it('is the folder in which the user ran one of the checkout’s scripts', () => {
    const { student } = createCourse();
    const output = runNpm(student, '--prefix', resolve(), 'check', '--', '--', 'sh', 'server.sh');
    expect(output).toContain('the student’s server');
  });

  it('is the checkout when another project’s script starts the program there', () => {
    const command = 'node scripts/program.mjs src/node/cli/main.ts check -- head -n 1 README.md';
    const { course } = createCourse({ grade: `cd "${resolve()}" && ${command}` });
    const [title = ''] = readFileSync('README.md', 'utf8').split('\n');
    expect(runNpm(course, 'grade')).toContain(title);
  });
});
