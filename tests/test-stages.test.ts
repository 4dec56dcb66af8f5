import { expect, it } from 'vitest';
import { runStages } from '../scripts/test-stages.mjs';

const QUICK = ['typecheck', 'lint', 'test'];
const SLOW = ['test:slow', 'test:browser'];

/** Runs the stages with stand-ins for the scripts, of which one ends with the given exit code. */
function runWith(failingScript: string | null, exitCode: number | null = 1) {
  const started: string[] = [];
  const { stages, scriptsNotRun } = runStages((script) => {
    started.push(script);
    return script === failingScript ? exitCode : 0;
  });
  expect(stages.map(({ name }) => name)).toEqual(started);
  const failed = stages.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name);
  return { started, failed, scriptsNotRun };
}

it('runs every stage when all pass', () => {
  expect(runWith(null)).toEqual({ started: [...QUICK, ...SLOW], failed: [], scriptsNotRun: [] });
});

it.each(QUICK)('runs only the quick stages when "%s" fails', (script) => {
  expect(runWith(script)).toEqual({ started: QUICK, failed: [script], scriptsNotRun: SLOW });
});

it('counts a stage as failed when a signal ends it', () => {
  expect(runWith('test', null)).toEqual({ started: QUICK, failed: ['test'], scriptsNotRun: SLOW });
});

it('runs the browser tests when the slow tests fail', () => {
  expect(runWith('test:slow')).toEqual({
    started: [...QUICK, ...SLOW],
    failed: ['test:slow'],
    scriptsNotRun: [],
  });
});
