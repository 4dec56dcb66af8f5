import type { Divergence, JudgeFinding } from '../../external/judge/finding.js';
import { enJudge, type JudgeWords, type FormatTracePlace } from '../en/judge.js';
import type { Language } from '../languages.js';
import { zhJudge } from '../zh/judge.js';
import { feedWords } from './feed.js';

/** Loaded with the verdict on a recorded run. */
export const judgeWords: Readonly<Record<Language, JudgeWords>> = { en: enJudge, zh: zhJudge };

export function formatFindingWithRule(
  finding: JudgeFinding,
  language: Language,
  formatPlace: FormatTracePlace,
  prefix = '',
): string {
  const sentence = formatFinding(finding, language, formatPlace);
  return judgeWords[language].cited(`${prefix}${sentence}`, formatFindingRule(finding, language));
}

/** The broken rule, with the sections that explain it. */
export function formatFindingRule({ rule, sections }: JudgeFinding, language: Language): string {
  const words = judgeWords[language];
  const name =
    rule === 'persistent-state' ? words.persistentState : feedWords[language].rules[rule];
  return words.rule(name, sections);
}

/** A finding with the deciding values. */
export function formatFinding(
  { divergence, step }: JudgeFinding,
  language: Language,
  formatPlace: FormatTracePlace,
): string {
  const sentence = judgeWords[language].findings[divergence.kind] as (
    what: Divergence,
    node: string,
    formatPlace: FormatTracePlace,
  ) => string;
  return sentence(divergence, step.node, formatPlace);
}
