/* Checks what each step of lessons 7 to 10 says, and its right answer, against the servers' states or the log solver. */
import { beforeAll, describe, expect, it } from 'vitest';
import { estimateLessonMinutes } from '../../src/app/features/course/lesson/lesson-duration.js';
import { questionsOf } from '../../src/app/features/course/progress/lesson-id.js';
import { progressKeyOf } from '../../src/app/features/course/progress/load-progress.js';
import { loadBuiltInLessons } from '../../src/app/features/course/progress/syllabus.js';
import { termColorClass, termHueClass } from '../../src/app/ui/formatting.js';
import { answerLogQuestion } from '../../src/teaching/log-questions/solver/answer-log-question.js';
import { FIGURE_MARKS } from '../../src/teaching/scenarios/figure-marks.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { textInFirstLanguage } from '../../src/teaching/scenarios/localized-text.js';
import { isOlder } from './introduction/rules.js';
import { doneValuesIn, playLesson, viewsOf, type Scene } from './introduction/story.js';

const NAMES = ['five-logs', 'disk', 'own-term', 'figure-2'] as const;
const HOUR = ['30-minutes', ...NAMES] as const;

const played = new Map<string, ReturnType<typeof playLesson>>();
beforeAll(async () => {
  for (const name of HOUR) played.set(name, playLesson((await LESSON_LOADERS[name]()).default));
});

const scenesOf = (name: string): readonly Scene[] => played.get(name)!.scenes;
const stepsOf = (name: string) => scenesOf(name).map(({ step }) => step);

type Logs = readonly (readonly number[])[];

const roles = (s: Scene): string => String(s.all().map(({ is }) => is));
const values = (s: Scene): string => String(s.all().map(({ log }) => log));
const termsBefore = (s: Scene): Logs => viewsOf(s.worlds[0]!).map(({ terms }) => terms);
const done = (s: Scene): string => String(doneValuesIn(s.worlds));
const requests = (s: Scene, to: string, path: string) =>
  s.requestsTo(to).filter((one) => one.path === path);
/** The index that each request to a server checked, and whether the server accepted it. */
const checks = (s: Scene, to: string): string =>
  String(
    requests(s, to, '/append_entries').map(
      ({ request, isAccepted }) => `${Number(request['prevLogIndex'])} ${isAccepted}`,
    ),
  );
/** The servers that granted a vote in the step. */
const voters = (s: Scene): string =>
  String(
    s
      .all()
      .flatMap(({ id }) =>
        requests(s, id, '/request_vote').some(({ isAccepted }) => isAccepted) ? id : [],
      ),
  );
const winners = (logs: Logs): string =>
  String(
    logs.flatMap((log, i) =>
      logs.filter((other) => !isOlder(log, other)).length > logs.length / 2 ? `S${i + 1}` : [],
    ),
  );
const nodeAfter = (s: Scene, position: number) => s.worlds.at(-1)!.servers[position - 1]!.node;

/** True if the logs can occur among five servers. The other logs are empty, so their servers can vote for anyone. */
const canOccur = (...logs: Logs): boolean =>
  answerLogQuestion({ logs: Array.from({ length: 5 }, (_, i) => logs[i] ?? []) }).possible;

/** The indexes of the safe entries in a figure whose first server is the leader. */
function safeIndexes(s: Scene): string {
  const answer = answerLogQuestion({ logs: s.figure(), leader: 0 });
  if (!answer.possible) return 'impossible';
  return String(answer.entries.flatMap(({ index, safety }) => (safety === 'safe' ? index : [])));
}

/** For each step: its right answer or its button, what to observe, and what the step's texts say about that. */
// oxfmt-ignore
const STEPS: Record<(typeof NAMES)[number], readonly (readonly [string, (s: Scene) => unknown[], unknown[]])[]> = {
  'five-logs': [
    ['S2, S3 or S4', (s) => [new Set(termsBefore(s).map(String)).size, winners(termsBefore(s)), s.after('S2').is, s.worlds.at(-1)!.cuts.length], [5, 'S2,S3,S4', 'leader 5', 12]],
    ['Twice', (s) => [checks(s, 'S3'), s.before('S2').terms, s.after('S3').terms], ['3 false,2 false', [1, 2, 4], [1, 3, 3]]],
    ['Neither', (s) => [checks(s, 'S3'), values(s), s.run.some((world) => world.events < s.worlds.at(-1)!.events && viewsOf(world).some(({ commit }) => commit > 1))], ['1 true', '1 1 1 1,1 2 4,1 2 4,1 2,1', false]],
    ['Only S1', (s) => [termsBefore(s).map((log) => log.some((term, i) => term !== s.before('S2').terms[i])), values(s), s.after('S2').commit], [[true, false, false, false, false], '1 2 4,1 2 4,1 2 4,1 2 4,1 2 4', 0]],
    ['Keep the entry it has', (s) => [requests(s, 'S3', '/append_entries').filter(({ request, isAccepted }) => isAccepted && JSON.stringify(request).includes('d = 5')).length, s.after('S3').log, s.all().map(({ commit }) => commit)], [2, '1 2 4 5', [4, 4, 4, 4, 4]]],
    ['S3', (s) => s.figure().map((log) => canOccur(log)), [true, true, false, true]],
    ['No, entry 1 doesn’t match', (s) => [canOccur(...s.figure()), ...s.figure().map((log) => canOccur(log))], [false, true, true]],
    ['S4', (s) => s.figure().slice(0, 4).map((log) => canOccur(log, s.figure()[4]!)), [true, true, true, false]],
  ],
  disk: [
    ['Crash and restart S3', (s) => [s.before('S3').vote, s.after('S3').vote, roles(s), s.before('S2').term], ['S1', null, 'leader 1,candidate 1,follower 1', 0]],
    ['Yes, it has forgotten its vote', (s) => [voters(s), roles(s)], ['S3', 'leader 1,leader 1,follower 1']],
    ['Two writes are committed at one index', (s) => [done(s), values(s), s.after('S1').commit, s.after('S2').commit], ['1,2', '1,2,1', 1, 1]],
    ['Write x = 1', (s) => [done(s), values(s), roles(s)], ['1', '1,,', 'leader 1,follower 1,follower 1']],
    ['Yes, and then x = 1 is gone', (s) => [voters(s), roles(s), values(s), isOlder(s.after('S2').terms, s.after('S1').terms)], ['S3', 'down 1,leader 2,follower 2', '1,,', true]],
    // The question is about a rule, and the two runs before it show what breaks without that rule.
    ['As a new member with a new name', (s) => [s.after('S3').log], ['']],
    ['Crash and restart S3', (s) => [s.before('S3').term, s.before('S2').commit, roles(s), values(s)], [2, 1, 'leader 1,leader 2,follower 0', ',2,2']],
    ['Store it in place of x = 2', (s) => [done(s), values(s), s.after('S1').commit, s.after('S2').commit], ['3', '3,2,3', 1, 1]],
    // The leader has said "done" before the follower knows of the commit.
    ['Before it replies to the leader', (s) => [s.after('S1').commit, s.after('S3').commit], [1, 0]],
  ],
  'own-term': [
    ['Write x = 2', (s) => [s.before('S1').is, values(s)], ['leader 2', '1 2,1 2,1,1,1']],
    ['S3 and S4', (s) => [voters(s), s.after('S5').is, values(s)], ['S3,S4', 'leader 3', '1 2,1 2,1,1,1 3']],
    ['Repair the links', (s) => [s.after('S1').is, values(s)], ['leader 4', '1 2,1 2,1 2,1,1 3']],
    ['Yes, a server without it can win', (s) => [s.after('S5').is, values(s), String(doneValuesIn(s.run))], ['leader 5', '1 2,1 3,1 3,1 3,1 3', '1']],
    ['Its last entry is from a later term', (s) => [s.figure(), winners(s.figure())], [[[1, 2], [1, 2], [1, 2], [1], [1, 3]], 'S1,S2,S3,S5']],
    ['S1 copies a new entry to S2 and S3', (s) => [winners(termsBefore(s)), winners(termsBefore(s).with(3, [1, 2])), winners(s.all().map(({ terms }) => terms)), s.before('S1').commit, s.after('S1').commit], ['S1,S2,S3,S5', 'S1,S2,S3,S4,S5', 'S1,S2,S3', 1, 3]],
    ['Two', (s) => [voters(s), s.after('S5').votes, s.after('S5').is, values(s)], ['S4', 2, 'candidate 5', '1 2 4,1 2 4,1 2 4,1,1 3']],
    ['Change the links', (s) => [s.worlds[0]!.servers[0]!.node.leadership!.matchIndex, voters(s), roles(s), values(s)], [{ S2: 2, S3: 1, S4: 1, S5: 1 }, 'S3,S4', 'leader 1,leader 2,follower 2,follower 2,follower 1', '6 7,6 7,6,6,6']],
    ['Commit x = 7', (s) => [done(s), nodeAfter(s, 1).leadership!.matchIndex, roles(s), s.after('S2').log], ['7', { S2: 2, S3: 1, S4: 1, S5: 2 }, 'leader 1,leader 2,follower 2,follower 2,follower 1', '6 7']],
    ['S1 could not have committed it', (s) => [s.figure().map(({ length }) => length), s.figure().map((log) => !isOlder(s.figure()[2]!, log))], [[2, 2, 1, 1, 1], [false, false, true, true, true]]],
    ['The first two', (s) => [safeIndexes(s), winners(s.figure())], ['1,2', 'S1,S2,S5']],
    ['The first four', (s) => [safeIndexes(s), winners(s.figure())], ['1,2,3,4', 'S1,S2,S4']],
  ],
  'figure-2': [
    ['An AppendEntries without entries', (s) => [s.after('S1').is, s.worlds.at(-1)!.exchanges.flatMap((one) => (one.path === '/append_entries' ? one.request.entries.length : []))], ['leader 1', [0, 0]]],
    ['Still 0', (s) => [1, 3].flatMap((position) => [nodeAfter(s, position).commitIndex, nodeAfter(s, position).lastApplied]), [1, 1, 0, 0]],
    ['Write x = 2, then crash S1', (s) => [values(s), roles(s), requests(s, 'S3', '/request_vote').map(({ request, isAccepted }) => [request['lastLogIndex'], request['lastLogTerm'], isAccepted])], ['1 2,1,1 2', 'down 1,candidate 2,follower 2', [[1, 1, false]]]],
    ['At index 3', (s) => [nodeAfter(s, 3).leadership!.nextIndex['S2'], nodeAfter(s, 3).leadership!.matchIndex['S2']], [3, 0]],
    ['3 and 2', (s) => [checks(s, 'S2'), nodeAfter(s, 3).leadership!.nextIndex['S2'], nodeAfter(s, 3).leadership!.matchIndex['S2']], ['2 false,1 true', 3, 2]],
    ['It is 4', (s) => [answerLogQuestion({ logs: s.figure(), leader: 0, currentTerms: 8 }).possible, s.figure()[0]!.length, s.figure()[0]!.findLastIndex((term, i) => term === s.figure()[1]![i]) + 2], [true, 5, 4]],
    ['It will be 2', (s) => [s.all().map(({ terms }) => terms.length), nodeAfter(s, 1).leadership!.matchIndex, s.after('S1').commit, winners(s.all().map(({ terms }) => terms))], [[4, 4, 2, 3, 1], { S2: 4, S3: 2, S4: 1, S5: 1 }, 2, 'S1,S2,S4']],
  ],
};

describe.each(NAMES)('In the lesson "%s"', (name) => {
  it('each step has the right answer or the button that was checked', () => {
    const keys = stepsOf(name).map(
      (step) => step.answers?.find(({ right }) => right)?.say ?? step.do,
    );
    expect(keys.map((key) => textInFirstLanguage(key!))).toEqual(STEPS[name].map(([key]) => key));
  });

  it.each(STEPS[name].map((row, i) => [i + 1, ...row] as const))(
    'step %i, “%s”, says what its run or its logs show',
    (number, _, observe, said) => {
      expect(observe(scenesOf(name)[number - 1]!)).toEqual(said);
    },
  );

  it('the first step asks a question before any rule, and no step begins with more than 40 words', () => {
    const says = stepsOf(name).map(({ say = '' }) => textInFirstLanguage(say));
    expect(says[0]).toContain('?');
    expect(says.filter((say) => say.split(' ').length > 40)).toEqual([]);
  });
});

describe('A table of logs in a built-in lesson', () => {
  it('marks every server that its feedback names, and only entries that it has', async () => {
    const tables = (await loadBuiltInLessons()).flatMap((lesson) =>
      questionsOf(lesson)
        .filter(({ figure }) => figure.length > 0)
        .map((question) => ({ ...question, key: progressKeyOf(lesson) })),
    );
    expect(tables).toHaveLength(13);
    const problems = tables.flatMap(({ key, id, figure, answers }) =>
      answers.flatMap((chosen) => {
        const shown = answers.filter((one) => one === chosen || one.right);
        const marks = shown.flatMap((one) =>
          Object.entries(FIGURE_MARKS[key]?.[id]?.[one.id] ?? {}),
        );
        const named = textInFirstLanguage(chosen.reply).match(/S\d/g) ?? [];
        const lengths = new Map(figure.map(({ name, log }) => [name, log.length]));
        return [
          ...(marks.length === 0 ? ['no marks'] : []),
          ...named.filter((name) => !marks.some(([row]) => row === name)),
          ...marks.filter(([row, indexes]) => Math.max(...indexes) > (lengths.get(row) ?? -1)),
        ].map((problem) => `${key} ${id} ${chosen.id}: ${String(problem)}`);
      }),
    );
    expect(problems).toEqual([]);
  });

  it('marks, in step 11 of lesson 9, the entries that are not safe and those who would elect S5', () => {
    const scene = scenesOf('own-term')[10]!;
    const { S1, ...others } = FIGURE_MARKS['own-term@2']![11]![1]!;
    const logs = scene.figure();
    expect(S1).toEqual([1, 2, 3, 4, 5].filter((index) => !safeIndexes(scene).includes(`${index}`)));
    expect(Object.keys(others)).toEqual(
      logs.flatMap((log, i) => (isOlder(logs[4]!, log) ? [] : `S${i + 1}`)),
    );
  });
});

describe('The second half hour', () => {
  it('takes at most 33 minutes', () => {
    const minutes = NAMES.map((name) => estimateLessonMinutes(played.get(name)!.lesson));
    expect(minutes.reduce((sum, one) => sum + one)).toBeLessThanOrEqual(33);
  });

  it('has only two answers in at most a third of its questions', () => {
    const sizes = NAMES.flatMap(stepsOf).flatMap(({ answers }) => answers?.length ?? []);
    expect(sizes.filter((size) => size === 2).length / sizes.length).toBeLessThanOrEqual(1 / 3);
  });

  it('uses Replication only in its last lesson', () => {
    expect(NAMES.filter((name) => stepsOf(name).some(({ picture }) => picture?.view))).toEqual([
      'figure-2',
    ]);
  });
});

it.each(HOUR)('Each term in the lesson "%s" has its own colour, without a band', (name) => {
  const terms = new Set(
    scenesOf(name).flatMap((s) =>
      s.step.figure ? s.figure().flat() : s.all().map(({ term }) => term),
    ),
  );
  expect(new Set([...terms].map(termHueClass)).size).toBe(terms.size);
  expect([...terms].map(termColorClass)).toEqual([...terms].map(termHueClass));
});
