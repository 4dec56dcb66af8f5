import { describe, expect, it } from 'vitest';
import { answerLogQuestion } from '../../../src/teaching/log-questions/answer-log-question.js';
import {
  formatAssignment,
  parseAssignment,
  SERVER_COUNTS,
  type Assignment,
} from '../../../src/teaching/log-questions/exercise-assignment.js';
import {
  generateExercise,
  GENERATOR_VERSION,
} from '../../../src/teaching/log-questions/exercise-generator.js';
import {
  findTemptingRule,
  type TemptingRule,
} from '../../../src/teaching/log-questions/exercise-rules-of-thumb.js';
import {
  correctOptions,
  isTaskSolved,
  TASK_KINDS,
  taskOptions,
  type ExerciseTask,
} from '../../../src/teaching/log-questions/exercise-task.js';

const ASSIGNMENT: Assignment = { kinds: TASK_KINDS, servers: 5, tasksPerKind: 2, id: 'k3f9' };

const formatLogs = ({ logs }: ExerciseTask) => logs.map((log) => log.join('')).join('|');

function holdersOf({ logs }: ExerciseTask, option: string) {
  const [index = 0, term] = option.split(':').map(Number);
  return logs.filter((log) => log[index - 1] === term);
}

const obeysLogMatching = ({ logs }: ExerciseTask) =>
  logs.every((a) =>
    logs.every((b) =>
      a.every((term, i) => term !== b[i] || a.slice(0, i).join() === b.slice(0, i).join()),
    ),
  );

const serversWithHighest = ({ logs }: ExerciseTask, measure: (log: readonly number[]) => number) =>
  logs.flatMap((log, i) => (measure(log) === Math.max(...logs.map(measure)) ? [`S${i + 1}`] : []));

const onMajority = (task: ExerciseTask) =>
  taskOptions({ ...task, kind: 'safe' }).filter(
    (option) => holdersOf(task, option).length > task.logs.length / 2,
  );

/** The answer of a student who believes the rule, written from the sentence on the page. */
const BELIEVERS: Record<TemptingRule, (task: ExerciseTask) => string[]> = {
  'log-matching-suffices': (task) => [obeysLogMatching(task) ? 'yes' : 'no'],
  'majority-binds-leaders': (task) => {
    const holds = onMajority(task).every((option) =>
      task.logs
        .filter((log) => (log.at(-1) ?? 0) > Number(option.split(':')[1]))
        .every((log) => holdersOf(task, option).includes(log)),
    );
    return [holds ? 'yes' : 'no'];
  },
  'longest-wins': (task) => serversWithHighest(task, (log) => log.length),
  'only-latest-term-wins': (task) => serversWithHighest(task, (log) => log.at(-1) ?? 0),
  'majority-is-safe': onMajority,
  'safe-needs-all': (task) =>
    taskOptions(task).filter((option) => holdersOf(task, option).length === task.logs.length),
};

describe.each(SERVER_COUNTS)('exercises for %i servers', (servers) => {
  const exercises = Array.from({ length: 12 }, (_, i) =>
    generateExercise({ ...ASSIGNMENT, servers }, `Student ${i}`),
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

  it('defeat the rule of thumb that the solution names', () => {
    for (const task of tasks) {
      const rule = findTemptingRule(task, correctOptions(task)?.[0] !== 'no');
      expect(rule).toBeDefined();
      const ticked = BELIEVERS[rule!](task);
      expect(isTaskSolved({ ...task, ticked }), `${rule} ${formatLogs(task)}`).toBe(false);
    }
  });

  it('always have something to tick', () => {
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

describe('the seed', () => {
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

  it('gives the same logs until GENERATOR_VERSION is raised', () => {
    const samples = SERVER_COUNTS.flatMap((servers) =>
      ['Ann', '李雷'].map((name) =>
        generateExercise({ ...ASSIGNMENT, servers }, name)
          .map(formatLogs)
          .join(' '),
      ),
    );
    expect(samples).toMatchSnapshot(`version ${GENERATOR_VERSION}`);
  });
});

describe('an assignment’s code', () => {
  it('is read back', () => {
    expect(formatAssignment(ASSIGNMENT)).toBe('occur.elect.safe-5-2-k3f9');
    expect(parseAssignment('occur.elect.safe-5-2-k3f9')).toEqual(ASSIGNMENT);
  });

  it.each(['', 'safe-5-2', 'safe-5-2-k3f', 'safe-4-2-k3f9', 'safe-5-99-k3f9', 'safe.x-5-2-k3f9'])(
    'is refused if it is "%s"',
    (code) => expect(parseAssignment(code)).toBeNull(),
  );
});

describe('marking', () => {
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
  ] as const)('marks %s with %j as %s', (kind, ticked, isRight) => {
    expect(isTaskSolved({ kind, logs, term: 4, ticked })).toBe(isRight);
  });
});
