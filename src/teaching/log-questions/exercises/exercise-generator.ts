import { formatAssignment, normalizeName, type Assignment } from './exercise-assignment.js';
import { createSeededIntegerGenerator } from './exercise-draws.js';
import { generateTaskLogsV1 } from './exercise-generator-1.js';
import { generateTaskLogsV2 } from './exercise-generator-2.js';
import { generateTaskLogsV3 } from './exercise-generator-3.js';
import type { ExerciseTask } from './exercise-task.js';
import { highestTermOf } from '../term-logs.js';

const GENERATORS = { 1: generateTaskLogsV1, 2: generateTaskLogsV2, 3: generateTaskLogsV3 };

/** The same assignment and name always give the same tasks. */
export function generateExercise(assignment: Assignment, student: string): ExerciseTask[] {
  const { kinds, tasksPerKind, generator } = assignment;
  const roll = createSeededIntegerGenerator(
    `${formatAssignment(assignment)} ${normalizeName(student)}`,
  );
  const tasks: ExerciseTask[] = [];
  for (const kind of kinds) {
    for (let position = 0; position < tasksPerKind; position++) {
      const earlier = tasks.map((task) => task.logs);
      const logs = GENERATORS[generator](roll, assignment, kind, position, earlier);
      tasks.push({ kind, logs, term: highestTermOf(logs), ticked: [] });
    }
  }
  return tasks;
}
