import type { Deed } from '../../teaching/model-check/move.js';
import type { PlayedStep } from '../../teaching/model-check/steps.js';
import type { Cost, Costs } from '../../teaching/model-check/cost.js';
import { enSurvival, type SurvivalWords } from '../en/survival.js';
import type { Language } from '../languages.js';
import { zhSurvival } from '../zh/survival.js';

/** Loaded when a line of Figure 2 is edited. */
export const survivalWords: Readonly<Record<Language, SurvivalWords>> = {
  en: enSurvival,
  zh: zhSurvival,
};

const name = (position: number) => `S${position + 1}`;

/** The step's action, the nodes that it reaches, and any network fault. */
export function stepSentences(
  { move: { deed, node, group, delay, trips } }: Pick<PlayedStep, 'move'>,
  words: SurvivalWords,
): readonly [title: string, ...details: string[]] {
  const others = Array.from({ length: 9 }, (_, i) => i).filter(
    (i) => i !== node && (group & (1 << i)) !== 0,
  );
  return [
    (words.happens[deed.what] as (node: string, deed: Deed) => string)(name(node), deed),
    ...(deed.what === 'restart' || deed.what === 'compact' ? [] : [words.hear(others.map(name))]),
    ...(trips === undefined ? [] : [words.fails(trips)]),
    ...(delay === null ? [] : [delay.isCopy ? words.doubled : words.delayed]),
  ];
}

/** The elections won and entries committed in a step. */
export function resultSentences(
  { results, lines }: PlayedStep,
  words: SurvivalWords,
): readonly string[] {
  return [
    ...results.map((fact) =>
      fact.kind === 'committed'
        ? words.commits(fact.node, fact.to)
        : words.wins(fact.node, fact.term),
    ),
    ...(lines.length > 0 ? [words.decides] : []),
  ];
}

/** In display order. */
export const costRows: readonly (readonly [keyof Cost, (value: number) => string])[] = [
  ['committed', String],
  ['leaderless', (ms) => `${(ms / 1000).toFixed(1)} s`],
  ['elections', String],
];

/** Compares the edited rules' performance with Figure 2's. */
export function usefulness({ figure2, edited }: Costs, words: SurvivalWords): string {
  if (edited.committed === 0) return words.nothing;
  const isAlike =
    edited.committed >= 0.9 * figure2.committed &&
    edited.leaderless <= figure2.leaderless + 500 &&
    edited.elections <= figure2.elections + 2;
  return isAlike ? words.alike : words.worse;
}
