import { describe, expect, it } from 'vitest';
import {
  CORE_LESSON_NAMES,
  LESSON_LOADERS,
  LESSON_NAMES,
} from '../../../src/teaching/scenarios/lesson-loaders.js';
import { listLessonQuestions } from '../../../src/teaching/scenarios/lesson-questions.js';
import { parseScenario } from '../../../src/teaching/scenarios/scenario-document.js';

const lessons = await Promise.all(
  LESSON_NAMES.filter((name) => !CORE_LESSON_NAMES.includes(name)).map(async (name) => {
    const read = parseScenario((await LESSON_LOADERS[name]()).default);
    if (!read.ok) throw new Error(name);
    return { name, questions: listLessonQuestions(read.value.runDescription!.lesson!) };
  }),
);

type Questions = (typeof lessons)[number]['questions'];

/** Rates an answer without understanding it. The guesser picks one of the best rated at random. */
type Strategy = (text: string, position: number) => number;

const STRATEGIES: Readonly<Record<string, Strategy>> = {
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
function strategiesAbove(limit: number, questions: Questions): readonly string[] {
  return ['en', 'zh'].flatMap((language) =>
    Object.entries(STRATEGIES).flatMap(([name, rate]) => {
      const chances = questions.map(({ answers }) => {
        const ratings = answers.map(({ say }, i) =>
          rate((say as Record<string, string>)[language]!, i),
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
