// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { LATEST_GENERATOR_VERSION } from '../../../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../../../src/teaching/log-questions/exercises/exercise-generator.js';
import { correctOptions } from '../../../../src/teaching/log-questions/exercises/exercise-task.js';
import { toTerms, toText } from '../solver/brute-force.js';
import { ORACLE } from './answer-oracle.js';
import {
  entriesOf,
  scoreTicking,
  scoreYesOrNo,
  toBits,
  type KeyedLogs,
  type Logs,
} from './shortcuts.js';

/* Prints the figures in docs/measurements.md. The assignment is fixed, because another sample could exceed a limit. */

const OPTIONS = {
  occur: () => ['yes'],
  elect: (logs: Logs) => logs.map((_, i) => `S${i + 1}`),
  safe: (logs: Logs) => entriesOf(logs).map((entry) => `${entry.length}:${toTerms(entry).at(-1)}`),
};

const SCORERS = {
  occur: scoreYesOrNo,
  elect: (tasks: readonly KeyedLogs[]) => scoreTicking(tasks, (logs) => logs),
  safe: (tasks: readonly KeyedLogs[]) => scoreTicking(tasks, entriesOf),
};

describe.each([
  { kind: 'elect', servers: 5, students: 150, limit: 0.45 },
  { kind: 'occur', servers: 5, students: 150, limit: 0.65 },
  { kind: 'safe', servers: 5, students: 50, limit: 0.75 },
  { kind: 'elect', servers: 3, students: 100, limit: 0.75 },
  { kind: 'occur', servers: 3, students: 100, limit: 0.9 },
  { kind: 'safe', servers: 3, students: 50, limit: 0.75 },
] as const)('the question $kind with $servers logs', ({ kind, servers, students, limit }) => {
  let tasks: readonly KeyedLogs[];
  beforeAll(() => {
    const assignment = {
      kinds: [kind],
      servers,
      tasksPerKind: 3,
      id: 'si11',
      generator: LATEST_GENERATOR_VERSION,
    } as const;
    tasks = Array.from({ length: students }, (_, i) => generateExercise(assignment, `Student ${i}`))
      .flat()
      .map((task) => {
        const logs = task.logs.map(toText);
        const correct = correctOptions(task)!;
        return { logs, key: toBits(OPTIONS[kind](logs).map((option) => correct.includes(option))) };
      });
  }, 120_000);

  it(`has no shortcut that scores more than ${limit}`, () => {
    const { name, score } = SCORERS[kind](tasks)[0]!;
    process.stdout.write(
      `${kind}, ${servers} logs: ${Math.round(100 * score)}% of ${tasks.length} (${name})\n`,
    );
    expect({ name, isAboveLimit: score > limit }).toEqual({ name, isAboveLimit: false });
  });

  it('has the same answers as an independent search', () => {
    const wrong = tasks.slice(0, 40).filter(({ logs, key }) => toBits(ORACLE[kind](logs)) !== key);
    expect(wrong).toEqual([]);
  });
});
