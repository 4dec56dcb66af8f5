import { formatAssignment, normalizeName, type Assignment } from './exercise-assignment.js';
import { createRandomInteger } from './exercise-draws.js';
import { drawWithGenerator1 } from './exercise-generator-1.js';
import { drawWithGenerator2 } from './exercise-generator-2.js';
import type { ExerciseTask } from './exercise-task.js';
import { highestTermOf } from '../term-logs.js';

const GENERATORS = { 1: drawWithGenerator1, 2: drawWithGenerator2 };

/** The same assignment and name always give the same tasks. */
export function generateExercise(assignment: Assignment, student: string): ExerciseTask[] {
  const { kinds, tasksPerKind, generator } = assignment;
  const roll = createRandomInteger(`${formatAssignment(assignment)} ${normalizeName(student)}`);
  return kinds.flatMap((kind) =>
    Array.from({ length: tasksPerKind }, (_, position) => {
      const logs = GENERATORS[generator](roll, assignment, kind, position);
      return { kind, logs, term: highestTermOf(logs), ticked: [] };
    }),
  );
}
