import type { TraceVerdict } from '../../external/judge/judge-trace.js';
import type { Trace, TraceFileLocation } from '../../external/traces/trace.js';
import {
  divergenceWithFileIndexes,
  violationWithFileIndexes,
} from '../describe/trace-file-indexes.js';
import type { Divergence, JudgeFinding } from '../../external/judge/finding.js';
import type { TraceViolation } from '../../external/judge/violation.js';
import {
  enTraceFindings,
  type TraceFindingWords,
  type FormatTraceLocation,
} from '../en/trace-findings.js';
import type { Language } from '../languages.js';
import { zhTraceFindings } from '../zh/trace-findings.js';
import { ruleNameWords } from './rule-names.js';

/** The texts for the judge's findings. They are loaded with the verdict on a recorded run. */
export const traceFindingWords: Readonly<Record<Language, TraceFindingWords>> = {
  en: enTraceFindings,
  zh: zhTraceFindings,
};

export function formatFindingWithRule(
  finding: JudgeFinding,
  language: Language,
  formatPlace: FormatTraceLocation,
  prefix = '',
): string {
  const sentence = formatFinding(finding, language, formatPlace);
  return traceFindingWords[language].cited(
    `${prefix}${sentence}`,
    formatFindingRule(finding, language),
  );
}

/** Formats the name of the rule that a finding breaks, with the sections of the paper that explain it. */
export function formatFindingRule({ rule, sections }: JudgeFinding, language: Language): string {
  const words = traceFindingWords[language];
  const name =
    rule === 'persistent-state' || rule === 'rpc-results'
      ? words.unnumberedRules[rule]
      : ruleNameWords[language][rule];
  return words.rule(name, sections);
}

/** Formats a finding as a sentence that includes the values that decided it. */
export function formatFinding(
  finding: JudgeFinding,
  language: Language,
  formatPlace: FormatTraceLocation,
): string {
  const divergence = divergenceWithFileIndexes(finding);
  const sentence = traceFindingWords[language].findings[divergence.kind] as (
    what: Divergence,
    node: string,
    formatPlace: FormatTraceLocation,
  ) => string;
  return sentence(divergence, finding.step.node, formatPlace);
}

export const formatTraceViolation = (
  violation: TraceViolation,
  language: Language,
  formatPlace: FormatTraceLocation,
): string =>
  traceFindingWords[language].violation(violationWithFileIndexes(violation), formatPlace);

/** States the verdict in one sentence. Returns null if the findings state it. */
export function formatConclusion(
  { lines, skipped }: Pick<Trace, 'lines' | 'skipped'>,
  { outcome, scope, findings }: TraceVerdict,
  language: Language,
): string | null {
  const words = traceFindingWords[language];
  if (outcome === 'undecided')
    return scope === 'nothing' ? words.tooLittleDetail(lines) : words.undecided;
  if (findings.length > 0) return null;
  return scope === 'leaders' ? words.onlyLeaders : words.nothing(lines - skipped.length);
}

/** Lists the steps that a trace cannot decide, and the lines that were skipped. */
export function formatUncheckedLines(
  { unused, unread, skipped, sources }: Trace,
  { unchecked, scope }: Pick<TraceVerdict, 'unchecked' | 'scope'>,
  language: Language,
  formatLocation: (location: TraceFileLocation) => string,
): readonly string[] {
  const words = traceFindingWords[language];
  const note = (format: typeof words.unused, places: readonly TraceFileLocation[]) =>
    places[0] === undefined ? [] : [format(places.length, formatLocation(places[0]))];
  const mayBeOverwritten = scope === 'nothing' && unread.length > 0 && sources.includes('own');
  return [
    ...[...new Set(unchecked.map(({ what }) => what))].flatMap((kind) =>
      note(
        words.unchecked[kind],
        unchecked.flatMap(({ what, place }) => (what === kind ? place : [])),
      ),
    ),
    ...(mayBeOverwritten ? [words.overwritten] : []),
    ...note(
      words.torn,
      unread.filter(({ isTorn }) => isTorn),
    ),
    ...note(words.skipped, skipped),
    ...note(words.unused, unused),
    ...note(
      words.withoutAuthor,
      unused.filter(({ lacksAuthor }) => lacksAuthor),
    ),
  ];
}
