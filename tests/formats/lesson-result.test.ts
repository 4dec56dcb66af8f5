import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../src/formats/run-file.js';
import { scenarioToJson } from '../../src/teaching/scenarios/scenario-document.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { encodeRunLink } from '../../src/formats/run-link.js';
import { parseResultLine } from '../../src/formats/parse-result-line.js';
import { replayChallengeSolution } from '../../src/formats/challenge-solution.js';
import { formatResultLine, type LessonResult } from '../../src/formats/lesson-result.js';
import { findResultLines, oldLineOf } from '../support/result-lines.js';
import { toRunDocument, openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { CHALLENGE_SOLUTIONS } from '../support/challenge-solutions.js';

const countSolutionSteps = async (result: LessonResult): Promise<number | null> =>
  (await replayChallengeSolution(result))?.steps ?? null;

const result: LessonResult = {
  about: 'majority',
  studentName: '王小明',
  choices: [
    { id: 0, chosen: 1, correct: [1] },
    { id: 1, chosen: null, correct: [2] },
    { id: 2, chosen: 0, correct: [0] },
  ],
  minutes: 7,
  run: null,
};

const NAME = 'two-leaders';

/** The result of someone who solved the challenge or left out the last step, optionally with another seed. */
async function submitChallenge({
  isDone = true,
  editsRules = false,
  seed = null as number | null,
}): Promise<LessonResult> {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const { runDescription: _, ...task } = loadScenario(NAME);
  const origin = { ...task.run.origin, ...(seed !== null && { seed }) };
  const runDescription = { name: NAME, title: null, watch: null, expect: [] } as const;
  openRunDocument(raftarium, { ...task, run: { ...task.run, origin }, runDescription });
  const { steps, by } = CHALLENGE_SOLUTIONS[NAME];
  if (editsRules) raftarium.dispatch({ do: 'edit', edits: { vote: 'true' } });
  for (const [at, command] of isDone ? steps : steps.slice(0, -1)) {
    raftarium.seekBy(Math.max(0, at - raftarium.playhead().time));
    raftarium.dispatch(command);
  }
  raftarium.seekBy(by - raftarium.playhead().time);
  return { ...result, about: NAME, run: await encodeRunLink(toRunDocument(raftarium)) };
}

/** Wraps and quotes a line as e-mail does. */
const asQuoted = (line: string): string => line.replaceAll(/.{60}/g, '$&\n> ');

describe('A result', () => {
  it('opens with the reason when its attempt does not count', async () => {
    const solution = await replayChallengeSolution(await submitChallenge({ editsRules: true }));
    expect(solution).toMatchObject({ steps: null, voidedBy: 'rules' });
  });

  it('is restored from its line, and rejected when the line is changed or cut off', () => {
    const line = formatResultLine(result);
    expect(line).toMatch(/^[\w.-]{60,200}$/);
    expect(parseResultLine(` ${line}\n`)).toEqual(result);
    for (let i = 0; i < line.length; i++) {
      const other = line[i] === 'A' ? 'B' : 'A';
      expect(parseResultLine(line.slice(0, i) + other + line.slice(i + 1))).toBeNull();
      expect(parseResultLine(line.slice(0, i))).toBeNull();
    }
  });

  it('is found once in an e-mail that wraps, quotes or repeats it', () => {
    const [one, two] = [
      formatResultLine(result),
      formatResultLine({ ...result, studentName: 'Bo' }),
    ];
    const wrapped = one.replaceAll(/(.{40})/g, '$1\n> ');
    const mail = `Dear Ms Lang,\n\nhere it is: ${wrapped}\nRegards, Ada\n\n${two} ${two}`;
    expect(findResultLines(mail).map(({ line }) => line)).toEqual([one, two]);
  });

  it('keeps its times, its version, large ids and all its texts', () => {
    const id = 1_800_000_000_000;
    const own: LessonResult = {
      ...result,
      choices: [
        { id, chosen: id + 1, correct: [id + 2], ask: 'Who?', answer: 'S1', correctAnswer: 'S2' },
        { id: id + 3, chosen: null, correct: [0, 1], ask: 'And?', correctAnswer: 'S3' },
      ],
      written: [{ id: id + 4, ask: 'Why?', text: 'x\n'.repeat(2000) }],
      title: 'Mine',
      version: '2',
      hasLastingIds: true,
      attempt: id,
      finishedAt: id + 1,
      copiedAt: id + 2,
      restarts: 1,
      participation: { answered: 2, questions: 3 },
    };
    expect(parseResultLine(formatResultLine(own))).toEqual(own);
  });

  it('is found despite soft line breaks, and when two lines run together', () => {
    const [one, two] = [
      formatResultLine(result),
      formatResultLine({ ...result, studentName: 'Bo' }),
    ];
    const text = `${one.replaceAll(/(.{70})/g, '$1=\r\n')}\n${one.slice(0, 50)}${two}`;
    const intact = findResultLines(text).filter((found) => found.result !== null);
    expect(intact.map(({ line }) => line)).toEqual([one, two]);
  });

  it.each([
    ['a line', (studentName: string) => formatResultLine({ ...result, studentName })],
    [
      'an old line',
      (studentName: string) =>
        oldLineOf({ studentName, word: 'cs101', firstAnswers: [1, 0], correctAnswers: [1, 1] }),
    ],
  ])('is reported with its line number and student when %s is damaged', (_, lineFor) => {
    const names = ['O\'Neil, Mary "Mo"', '王小明', 'Zoë \\'];
    const lines = names.map(lineFor);
    const damage: readonly ((line: string) => string)[] = [
      (line) => line.slice(6),
      (line) => line.slice(7),
      (line) => line.slice(0, -9),
      (line) => line.slice(0, 70) + line.slice(73),
    ];
    for (const [i, studentName] of names.entries()) {
      for (const change of damage) {
        const text = lines.map((line, j) => (i === j ? change(line) : line)).join('\n');
        const found = findResultLines(text);
        expect(found).toHaveLength(3);
        expect(found[i]).toMatchObject({ at: i + 1, result: null, studentName });
        expect(found.filter((one) => one.result !== null)).toHaveLength(2);
      }
    }
    for (const [first, second] of damage.flatMap((a) => damage.map((b) => [a, b] as const))) {
      const neighbours = [first(lines[0]!), second(lines[1]!), first(lines[2]!)];
      expect(findResultLines(neighbours.join('\n')).map(({ studentName }) => studentName)).toEqual(
        names,
      );
    }
    const wrapped = lines.map((line) => line.slice(6).replaceAll(/.{50}/g, '$&\n> '));
    expect(findResultLines(wrapped.join('\n\n')).map(({ at }) => at)).toHaveLength(3);
  });

  it('is reported apart from another cut line that follows it directly', () => {
    const choices = Array.from({ length: 12 }, (_, id) => ({ id, chosen: 1, correct: [1] }));
    const [ann, bo] = ['Ann', 'Bo'].map((studentName) =>
      formatResultLine({ ...result, choices, studentName }),
    ) as [string, string];
    for (const end of [27, 40, 70, 100, 150])
      for (const text of [
        ann.slice(0, end) + bo.slice(0, 100),
        `${ann.slice(0, end)}\n${bo.slice(8)}`,
        `${ann.slice(0, end)}\n${bo.slice(8, 70)}`,
        `${asQuoted(ann.slice(0, end))}\n> ${asQuoted(bo.slice(8, 158))}`,
      ])
        expect([text, findResultLines(text).map(({ studentName }) => studentName)]).toEqual([
          text,
          ['Ann', 'Bo'],
        ]);
  });

  it('is not found in a web address or another long word', () => {
    const address =
      'https://moodle.example/mod/assign/view.php?id=4711&sesskey=a8Fk2LmQ0zX7tYb3RvN1';
    expect(findResultLines(`Dear all,\n${address}\n${'long'.repeat(12)}`)).toEqual([]);
  });

  it(
    'of a challenge counts only if replaying its run reaches the goal',
    { tags: 'slow' },
    async () => {
      expect(await countSolutionSteps(await submitChallenge({}))).toBe(
        CHALLENGE_SOLUTIONS[NAME].steps.length,
      );
      // The run's own expectations and the author of the line don't matter.
      expect(await countSolutionSteps(await submitChallenge({ isDone: false }))).toBeNull();
      expect(await countSolutionSteps(await submitChallenge({ seed: 2 }))).toBeNull();
      expect(
        await countSolutionSteps({ ...(await submitChallenge({})), about: 'term-ten' }),
      ).toBeNull();
      expect(await countSolutionSteps(result)).toBeNull();
    },
  );

  it('of a challenge counts neither abandoned steps nor those after the goal', async () => {
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    const runDescription = { name: NAME, title: null, watch: null, expect: [] } as const;
    openRunDocument(raftarium, { ...loadScenario(NAME), runDescription });
    const seekTo = (time: number) => raftarium.seekBy(time - raftarium.playhead().time);
    const { steps, by } = CHALLENGE_SOLUTIONS[NAME];
    seekTo(by);
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    for (const [at, command] of steps) {
      seekTo(at);
      raftarium.dispatch(command);
    }
    seekTo(by);
    raftarium.dispatch({ do: 'heal-all' });
    const run = await encodeRunLink(toRunDocument(raftarium));
    const solution = await replayChallengeSolution({ about: NAME, run });
    expect(solution?.steps).toBe(steps.length);
    expect(solution?.moves).not.toContain('kill');
  });

  it('of a challenge from a file counts only if its run reaches the goal', async () => {
    const task = loadScenario(NAME);
    const read = parseScenario({
      ...(scenarioToJson({
        ...task,
        runDescription: { ...task.runDescription!, name: null, title: 'Two at once' },
      }) as object),
      raftarium: 2,
      challenge: { goal: 'Get two leaders at the same time.' },
      from: task.from,
    });
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    expect(parseScenario(scenarioToJson(read.value))).toEqual(read);
    const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    expect(openRunDocument(raftarium, read.value)).toEqual([]);
    const submit = async () => ({
      ...result,
      about: 'Two at once',
      run: await encodeRunLink(toRunDocument(raftarium)),
    });
    expect(await replayChallengeSolution(await submit())).toMatchObject({ steps: null });
    const { steps, by } = CHALLENGE_SOLUTIONS[NAME];
    for (const [at, command] of steps) {
      raftarium.seekBy(Math.max(0, at - raftarium.playhead().time));
      raftarium.dispatch(command);
    }
    raftarium.seekBy(by - raftarium.playhead().time);
    const solved = await submit();
    expect(await replayChallengeSolution(solved)).toMatchObject({ steps: steps.length });
    expect(await replayChallengeSolution({ ...solved, about: 'Another one' })).toBeNull();
  });
});

it('A challenge from a file needs a title and a goal', () => {
  const file = { raftarium: 2, seed: 1, title: 'Own', challenge: { goal: 'Do it.' } };
  expect(parseScenario(file)).toMatchObject({ problems: [{ path: 'expect', expected: 'goal' }] });
  const expectations = [{ next: true, leader: 'any', term: 3 }];
  const { title: _, ...untitled } = { ...file, expect: expectations };
  expect(parseScenario(untitled)).toMatchObject({ problems: [{ path: 'title' }] });
});
