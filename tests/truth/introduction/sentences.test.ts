/* Every sentence of "Raft in 30 minutes" needs a check in `facts.ts` or `rules.ts`, unless it claims nothing. */
import { beforeAll, expect, it } from 'vitest';
import { estimateLessonMinutes } from '../../../src/app/features/course/lesson/lesson-duration.js';
import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../src/teaching/scenarios/localized-text.js';
import { FACTS } from './facts.js';
import { RULES } from './rules.js';
import { playIntroduction, type Scene } from './story.js';

/** Instructions, notes on the drawing, and statements about things that no run of the lesson shows. */
const WITHOUT_CLAIM = [
  /^(So )?[Ll]et’s |^Try to |^Send one|^You want to|sound as dangerous|^Here are new logs|may time out first/,
  /Yellow marks|colour changes|shaded band|column “commit”|These logs show only|make up your score/,
  /Kubernetes|would need an election|could get two leaders/,
];

let played: ReturnType<typeof playIntroduction>;
beforeAll(() => void (played = playIntroduction()));

const sentencesIn = (texts: readonly (LocalizedText | undefined)[]): readonly string[] =>
  texts
    .flatMap((text = '') => textInFirstLanguage(text).split(/(?<=[.?]) (?=[A-Z(“xt])/))
    .filter((sentence) => sentence !== '' && !sentence.endsWith('?'));

const sentencesOf = ({ step: { say, seen, answers = [] } }: Scene): readonly string[] =>
  sentencesIn([say, seen, ...answers.map(({ reply }) => reply)]);

const matching = <T extends readonly [unknown, ...RegExp[]]>(table: readonly T[], text: string) =>
  table.filter(([, ...patterns]) => patterns.some((pattern) => pattern.test(text)));

const isCovered = (sentence: string, scene?: Scene): boolean =>
  WITHOUT_CLAIM.some((pattern) => pattern.test(sentence)) ||
  matching(RULES, sentence).length > 0 ||
  (scene !== undefined && matching(FACTS, sentence).some(([holds]) => holds(scene)));

it('Each rule that the lesson teaches holds at every event of its story', () => {
  expect(RULES.filter(([holds]) => !holds(played.story)).map(([, words]) => words)).toEqual([]);
});

it('Each sentence of a step states a rule, or a fact that is true of that step', () => {
  const untrue = played.scenes.flatMap((scene, i) =>
    sentencesOf(scene).flatMap((one) => (isCovered(one, scene) ? [] : `${i + 1}: ${one}`)),
  );
  expect(untrue).toEqual([]);
});

it('Each sentence of the summary states a rule', () => {
  const { points, note } = played.lesson.ending!;
  expect(sentencesIn([...points, note]).filter((one) => !isCovered(one))).toEqual([
    // The story leaves this case out. The lesson on Figure 8 has a run for it.
    'The next half hour lets you bet on it.',
  ]);
});

it.each([
  ['consensus', 3],
  ['client', 4],
  ['replication', 8],
  ['state machine', 20],
  ['partition', 21],
])('The word “%s” appears once, after step %i has played', (word, number) => {
  const steps = played.scenes.map(({ step }) => step);
  expect(sentencesIn([steps[number - 1]!.seen]).join(' ')).toContain(word);
  expect(played.scenes.flatMap(sentencesOf).filter((one) => one.includes(word))).toHaveLength(1);
});

it('The right answers are those that the checked facts support', () => {
  const keys = played.scenes
    .filter(({ step }) => step.scored)
    .map(({ step }) => textInFirstLanguage(step.answers!.find(({ right }) => right)!.say));
  expect(keys).toEqual([
    'Two',
    '“No, I have voted in this term.”',
    'Only S1',
    'S1, S2 or S3',
    'Entry 3',
    'The first three',
  ]);
});

it('Where a question is about entries, their indexes differ from their terms', () => {
  const asked = played.scenes.flatMap((scene) => {
    const { ask, figure, shows, about } = scene.step;
    if (figure) return /entr/.test(textInFirstLanguage(ask!)) ? scene.figure() : [];
    const isAboutIndex = shows === 'log' || (about !== undefined && 'index' in about);
    return isAboutIndex ? scene.all().map(({ terms }) => terms) : [];
  });
  expect(asked.length).toBeGreaterThan(20);
  // The first entry of a cluster is from term 1.
  expect(asked.filter((log) => log.some((term, i) => i > 0 && term === i + 1))).toEqual([]);
});

it('The lesson takes at most 30 minutes, and no step begins with more than 35 words', () => {
  expect(estimateLessonMinutes(played.lesson)).toBeLessThanOrEqual(30);
  const says = played.scenes.map(({ step }) => textInFirstLanguage(step.say ?? ''));
  expect(says.filter((say) => say.split(' ').length > 35)).toEqual([]);
});
