import type { Divergence, Finding } from '../../external/judge/finding.js';
import { enJudge, type JudgeWords, type Where } from '../en/judge.js';
import type { Language } from '../languages.js';
import { zhJudge } from '../zh/judge.js';
import { feedWords } from './feed.js';

/** Loaded with the verdict on a recorded run. */
export const judgeWords: Readonly<Record<Language, JudgeWords>> = { en: enJudge, zh: zhJudge };

export function citedSentence(
  finding: Finding,
  language: Language,
  where: Where,
  before = '',
): string {
  const sentence = findingSentence(finding, language, where);
  return judgeWords[language].cited(`${before}${sentence}`, findingRule(finding, language));
}

/** The broken rule, with the sections that explain it. */
export function findingRule({ rule, sections }: Finding, language: Language): string {
  const words = judgeWords[language];
  const name =
    rule === 'persistent-state' ? words.persistentState : feedWords[language].rules[rule];
  return words.rule(name, sections);
}

/** A finding with the deciding values. */
export function findingSentence({ what, step }: Finding, language: Language, where: Where): string {
  const sentence = judgeWords[language].what[what.kind] as (
    what: Divergence,
    node: string,
    where: Where,
  ) => string;
  return sentence(what, step.node, where);
}
