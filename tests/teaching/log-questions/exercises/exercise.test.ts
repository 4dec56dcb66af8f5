import { describe, expect, it } from 'vitest';
import { answerLogQuestion } from '../../../../src/teaching/log-questions/solver/answer-log-question.js';
import {
  formatAssignment,
  LATEST_GENERATOR_VERSION,
  parseAssignment,
  SERVER_COUNTS,
  type Assignment,
} from '../../../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../../../src/teaching/log-questions/exercises/exercise-generator.js';
import { rulesBehindWrongAnswer } from '../../../../src/teaching/log-questions/exercises/exercise-rules-of-thumb.js';
import {
  correctOptions,
  isTaskSolved,
  TASK_KINDS,
  taskOptions,
  type ExerciseTask,
} from '../../../../src/teaching/log-questions/exercises/exercise-task.js';
import { toText } from '../solver/brute-force.js';

const ASSIGNMENT: Assignment = {
  kinds: TASK_KINDS,
  servers: 5,
  tasksPerKind: 2,
  id: 'k3f9',
  generator: 2,
};

const formatLogs = ({ logs }: ExerciseTask) => logs.map(toText).join('|');

function holdersOf({ logs }: ExerciseTask, option: string) {
  const [index = 0, term] = option.split(':').map(Number);
  return logs.filter((log) => log[index - 1] === term);
}

describe.each(SERVER_COUNTS)('exercises for %i servers', { tags: 'slow' }, (servers) => {
  const exercises = Array.from({ length: 12 }, (_, i) =>
    generateExercise(
      { ...ASSIGNMENT, servers, generator: LATEST_GENERATOR_VERSION },
      `Student ${i}`,
    ),
  );
  const tasks = exercises.flat();

  it('have the chosen kinds and size', () => {
    for (const exercise of exercises)
      expect(exercise.map(({ kind, logs }) => `${kind} ${logs.length}`)).toEqual(
        TASK_KINDS.flatMap((kind) => [`${kind} ${servers}`, `${kind} ${servers}`]),
      );
  });

  it('differ from student to student', () => {
    expect(new Set(exercises.map((one) => one.map(formatLogs).join())).size).toBe(exercises.length);
  });

  it('mix logs that can occur with logs that cannot', () => {
    const answers = tasks.filter(({ kind }) => kind === 'occur').flatMap(correctOptions);
    expect(new Set(answers)).toEqual(new Set(['yes', 'no']));
  });

  it('always have at least one correct option', () => {
    for (const task of tasks) {
      expect(correctOptions(task)).not.toEqual([]);
      expect(taskOptions(task)).toEqual(expect.arrayContaining(correctOptions(task) ?? ['']));
    }
  });

  it('call an entry safe exactly if all electable servers have it, as without partial sends', () => {
    for (const task of tasks.filter(({ kind }) => kind === 'safe')) {
      const winners = correctOptions({ ...task, kind: 'elect' }) ?? [];
      const logs = task.logs.filter((_, i) => winners.includes(`S${i + 1}`));
      const shared = taskOptions(task).filter(
        (option) => holdersOf({ ...task, logs }, option).length === logs.length,
      );
      expect(new Set(correctOptions(task))).toEqual(new Set(shared));
    }
  });

  it('have impossible logs that no higher currentTerm would explain', () => {
    for (const task of tasks.filter((one) => correctOptions(one)?.[0] === 'no'))
      expect(answerLogQuestion({ logs: task.logs })).toMatchObject({
        possible: false,
        isCertain: true,
      });
  });
});

it(
  'gives no student the same logs twice, even with other row orders or term numbers',
  { tags: 'slow' },
  () => {
    // Three logs have the fewest shapes, so they would repeat most often.
    const assignment: Assignment = {
      ...ASSIGNMENT,
      servers: 3,
      tasksPerKind: 3,
      generator: LATEST_GENERATOR_VERSION,
    };
    for (let student = 0; student < 60; student++) {
      const shapes = generateExercise(assignment, `Student ${student}`).map(({ logs }) => {
        const rankOf = (term: number) => new Set(logs.flat().filter((other) => other < term)).size;
        return logs
          .map((log) => toText(log.map(rankOf)))
          .toSorted()
          .join();
      });
      expect(shapes).toEqual([...new Set(shapes)]);
    }
  },
);

describe('the seed', { tags: 'slow' }, () => {
  it('ignores case, spacing, Unicode form and invisible characters in a name', () => {
    expect(generateExercise(ASSIGNMENT, ' ZOE\u0308\u200B  Ｌi ')).toEqual(
      generateExercise(ASSIGNMENT, 'Zoë Li'),
    );
  });

  it('changes with the assignment', () => {
    expect(generateExercise({ ...ASSIGNMENT, id: 'k3f8' }, 'Ann')).not.toEqual(
      generateExercise(ASSIGNMENT, 'Ann'),
    );
  });

  it.each([1, 2, 3] as const)('always gives the same logs with generator %i', (generator) => {
    const samples = SERVER_COUNTS.flatMap((servers) =>
      ['Ann', '李雷'].map((name) =>
        generateExercise({ ...ASSIGNMENT, servers, generator }, name)
          .map(formatLogs)
          .join(' '),
      ),
    );
    expect(samples).toMatchSnapshot();
  });
});

describe('an assignment’s code', () => {
  it('round-trips through formatting and parsing', () => {
    expect(formatAssignment(ASSIGNMENT)).toBe('occur.elect.safe-5-2-k3f9-v2');
    expect(parseAssignment('occur.elect.safe-5-2-k3f9-v2')).toEqual(ASSIGNMENT);
  });

  it('defaults to generator 1 if it has no version', () => {
    expect(parseAssignment('occur.elect.safe-5-2-k3f9')).toEqual({ ...ASSIGNMENT, generator: 1 });
  });

  it.each([
    '',
    'safe-5-2',
    'safe-5-2-k3f',
    'safe-4-2-k3f9',
    'safe-5-99-k3f9',
    'safe.x-5-2-k3f9',
    'safe-5-2-k3f9-v1',
    'safe-5-2-k3f9-v9',
    'safe-5-2-k3f9-',
  ])('is refused if it is "%s"', (code) => expect(parseAssignment(code)).toBeNull());
});

describe('the rule of thumb behind an answer', () => {
  it.each([
    ['safe', '124|12|12|1|13', ['1:1', '2:2'], ['majority-is-safe']],
    ['safe', '124|12|12|1|13', ['1:1', '2:3'], []],
    ['safe', '124|12|12|1|13', ['1:1'], []],
    ['safe', '1|133|133', ['1:1'], ['safe-needs-all']],
    ['safe', '1|133|133', ['1:1', '2:3'], []],
    ['elect', '13|122|12', ['S2'], ['longest-wins', 'votes-by-entries']],
    ['elect', '13|122|12', ['S1'], ['only-latest-term-wins']],
    ['elect', '13|122|12', ['S3', 'S2', 'S1'], ['votes-by-length', 'votes-by-term']],
    ['elect', '13|122|12', ['S2', 'S3'], ['majority-entries-win']],
    ['elect', '13|122|12', ['S3'], []],
    ['occur', '124|12|13', ['no'], ['majority-binds-leaders']],
    ['occur', '12|12|1', ['no'], []],
    ['occur', '12|13|14', ['yes'], ['log-matching-suffices']],
    ['occur', '123|113|1', ['yes'], []],
  ] as const)('to %s for %s with %j is %j', (kind, text, ticked, rules) => {
    const logs = text.split('|').map((log) => log.split('').map(Number));
    const term = Math.max(...logs.flat());
    expect(rulesBehindWrongAnswer({ kind, logs, term, ticked })).toEqual(rules);
  });
});

describe('grading', () => {
  const logs = [
    [1, 2, 4],
    [1, 2],
    [1, 3],
  ];

  it.each([
    ['occur', ['yes'], true],
    ['occur', ['no'], false],
    ['elect', ['S3', 'S1'], true],
    ['elect', ['S1'], false],
    ['elect', ['S1', 'S1'], false],
    ['elect', ['S1', 'S2', 'S3'], false],
    ['safe', ['1:1'], true],
    ['safe', ['1:1', '2:2'], false],
  ] as const)('grades %s with %j as %s', (kind, ticked, isRight) => {
    expect(isTaskSolved({ kind, logs, term: 4, ticked })).toBe(isRight);
  });
});
