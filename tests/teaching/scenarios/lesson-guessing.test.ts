import { describe, expect, it } from 'vitest';
import {
  COURSE_EXAM_LOADERS,
  LESSON_LOADERS,
} from '../../../src/teaching/scenarios/lesson-loaders.js';
import {
  CORE_LESSON_NAMES,
  LESSON_NAMES,
  lessonNumberOf,
} from '../../../src/teaching/scenarios/lesson-names.js';
import {
  listLessonQuestions,
  type MultipleChoiceQuestion,
} from '../../../src/teaching/scenarios/lesson-questions.js';
import { textInFirstLanguage } from '../../../src/teaching/scenarios/localized-text.js';
import { stepsOfLesson, type Lesson } from '../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../src/formats/run-file.js';

type Questions = readonly MultipleChoiceQuestion[];

type Loader = () => Promise<{ default: unknown }>;

async function loadLesson(load: Loader): Promise<Lesson> {
  const read = parseScenario((await load()).default);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.runDescription!.lesson!;
}

const loadQuestions = async (load: Loader): Promise<Questions> =>
  listLessonQuestions(await loadLesson(load));

const lessons = await Promise.all(
  LESSON_NAMES.filter((name) => (lessonNumberOf(name) ?? 0) > CORE_LESSON_NAMES.length).map(
    async (name) => ({
      name,
      questions: await loadQuestions(LESSON_LOADERS[name]),
    }),
  ),
);
const story = await loadLesson(LESSON_LOADERS['30-minutes']);
const testA = await loadQuestions(COURSE_EXAM_LOADERS['test-a']);
const testB = await loadQuestions(COURSE_EXAM_LOADERS['test-b']);

/** Rates an answer without understanding it. The guesser picks one of the best rated at random. */
type Strategy = (text: string, position: number, question: number, language: string) => number;

type Strategies = Readonly<Record<string, Strategy>>;

const STRATEGIES: Strategies = {
  first: (_, position) => -position,
  second: (_, position) => Number(position === 1),
  third: (_, position) => Number(position === 2),
  last: (_, position) => position,
  longest: (text) => text.length,
  shortest: (text) => -text.length,
  negative: (text) => Number(/\b(no|not|never|neither)\b|n’t|[不没]/i.test(text)),
  cautious: (text) => -Number(/\b(always|never|every|all|any)\b|总是|永远|所有|全部/i.test(text)),
};

/** The strategies, in either language, whose expected share of right answers is above `limit`. */
function strategiesAbove(
  limit: number,
  questions: Questions,
  strategies: Strategies = STRATEGIES,
): readonly string[] {
  return ['en', 'zh'].flatMap((language) =>
    Object.entries(strategies).flatMap(([name, rate]) => {
      const chances = questions.map(({ answers }, question) => {
        const ratings = answers.map(({ say }, i) =>
          rate((say as Record<string, string>)[language]!, i, question, language),
        );
        const best = answers.filter((_, i) => ratings[i] === Math.max(...ratings));
        return best.filter(({ right }) => right).length / best.length;
      });
      const share = chances.reduce((sum, one) => sum + one, 0) / questions.length;
      return share > limit ? [`${name} (${language}): ${share}`] : [];
    }),
  );
}

describe('The questions of the optional lessons', () => {
  it.each(lessons)('have at least three answers in $name', ({ questions }) => {
    expect(questions.filter(({ answers }) => answers.length < 3)).toEqual([]);
  });

  it.each(lessons)('let guessing score at most two thirds in $name', ({ questions }) => {
    expect(strategiesAbove(0.67, questions)).toEqual([]);
  });

  it('let guessing score at most 45% overall', () => {
    const all = lessons.flatMap(({ questions }) => questions);
    expect(strategiesAbove(0.45, all)).toEqual([]);
  });
});

it('Guessing scores at most half in lessons 7 to 10', async () => {
  const names = CORE_LESSON_NAMES.slice(6);
  const questions = await Promise.all(names.map((name) => loadQuestions(LESSON_LOADERS[name])));
  expect(strategiesAbove(0.5, questions.flat())).toEqual([]);
});

/** Returns 1 for an answer that begins with yes, -1 for no, and 0 for any other answer. */
const verdictOf = (text: string): number =>
  Number(/^(Yes|可能|能|会|提交过)[,，]/.test(text)) -
  Number(/^(No|不可能|不能|不会|没有)[,:，]/.test(text));

const wordsOf = (text: string): Set<string> =>
  new Set(text.toLowerCase().match(/\p{Script=Han}|[a-z\d’]+/gu));

/** The share of English words or Chinese characters that two texts have in common. */
function similarity(first: string, second: string): number {
  const [a, b] = [wordsOf(first), wordsOf(second)];
  return [...a].filter((word) => b.has(word)).length / new Set([...a, ...b]).size;
}

/** The strategies of a student who remembers the right answers of another test, each with its opposite. */
function rememberedFrom(seen: Questions): Strategies {
  const positions = seen.map(({ answers }) => answers.findIndex(({ right }) => right));
  const keys = seen.map(({ answers }, i) => answers[positions[i]!]!.say as Record<string, string>);
  const repeating: Strategies = {
    'same position': (_, position, i) => Number(position === positions[i]),
    'next position': (_, position, i) => Number(position === (positions[i]! + 1) % 3),
    'mirrored position': (_, position, i) => Number(position === 2 - positions[i]!),
    'same verdict': (text, _, i, language) => verdictOf(text) * verdictOf(keys[i]![language]!),
    'same words': (text, _, i, language) => similarity(text, keys[i]![language]!),
    'words of any key': (text, _, _i, language) =>
      Math.max(...keys.map((key) => similarity(text, key[language]!))),
  };
  return Object.fromEntries(
    Object.entries(repeating).flatMap(([name, rate]): [string, Strategy][] => [
      [name, rate],
      [`opposite of ${name}`, (...answer) => -rate(...answer)],
    ]),
  );
}

describe('In the course tests, where chance scores 4.7 of 14', () => {
  it('guessing scores at most 45% in B', () => {
    const strategies: Strategies = {
      ...STRATEGIES,
      yes: verdictOf,
      no: (text) => -verdictOf(text),
    };
    expect(strategiesAbove(0.45, testB, strategies)).toEqual([]);
  });

  it('remembering the answers of A scores at most 45% in B', () => {
    expect(strategiesAbove(0.45, testB, rememberedFrom(testA))).toEqual([]);
  });

  it('remembering the answers of B scores at most half in A', () => {
    expect(strategiesAbove(0.5, testA, rememberedFrom(testB))).toEqual([]);
  });
});

/** The "Yes" or "No" with which an answer begins, if any. */
const replyOf = ({ say }: Questions[number]['answers'][number]): string | undefined =>
  /^“?(Yes|No),/.exec(textInFirstLanguage(say))?.[1];

describe('In the introduction', () => {
  const questions = listLessonQuestions(story);

  it('guessing scores at most half', () => {
    expect(strategiesAbove(0.5, questions)).toEqual([]);
  });

  it('the right answer is never the only Yes among Noes, or the only No among Yeses', () => {
    const standOut = questions.filter(({ answers }) => {
      const key = replyOf(answers.find(({ right }) => right)!);
      const others = answers.filter(({ right }) => !right).map(replyOf);
      const opposite = key === 'Yes' ? 'No' : 'Yes';
      return key !== undefined && others.length > 1 && others.every((one) => one === opposite);
    });
    expect(standOut.map(({ ask }) => ask)).toEqual([]);
  });

  it.each(['Yes', 'No'])(
    '%s is right in at most three of five choices between the two',
    (reply) => {
      const keys = questions
        .filter(({ answers }) => answers.length === 2)
        .flatMap(({ answers }) => replyOf(answers.find(({ right }) => right)!) ?? []);
      expect(keys.filter((key) => key === reply).length / keys.length).toBeLessThanOrEqual(0.6);
    },
  );

  it('no word of a chapter’s heading appears in the right answer alone', () => {
    const steps = stepsOfLesson(story);
    const hints = questions.flatMap(({ step, answers }) => {
      const heading = steps.slice(0, step + 1).findLast(({ chapter }) => chapter)!.chapter!;
      return [...wordsOf(textInFirstLanguage(heading))]
        .filter((word) => !['a', 'an', 'and', 'the', 'it'].includes(word))
        .filter((word) =>
          answers.every(({ say, right }) => wordsOf(textInFirstLanguage(say)).has(word) === right),
        );
    });
    expect(hints).toEqual([]);
  });
});
