/* The report of `raftarium judge` on a recording, as text and as JSON. */
import { FINDING_SEVERITIES } from '../../external/judge/finding.js';
import {
  consequencesOf,
  groupFindingsByKind,
  mostSevereFinding,
  needsClusterAnswer,
  type TraceVerdict,
} from '../../external/judge/judge-trace.js';
import { splitLocationsOf } from '../../external/traces/split-clusters.js';
import { isServerLog, type Trace, type TraceFileLocation } from '../../external/traces/trace.js';
import { bugNameWords } from '../../i18n/catalogs/bug-names.js';
import {
  formatConclusion,
  formatFindingWithRule,
  formatTraceViolation,
  formatUncheckedLines,
  traceFindingWords,
} from '../../i18n/catalogs/trace-findings.js';
import type { FormatTraceLocation } from '../../i18n/en/trace-findings.js';
import type { Language } from '../../i18n/languages.js';

/**
 * Lists every wrong step and every split by its line, and counts the lines that were not checked. With several files,
 * each is named.
 */
export function toJsonReport(
  trace: Trace,
  { findings, unchecked }: TraceVerdict,
  names: readonly string[],
): object {
  const { lines: steps, unread, unused, skipped } = trace;
  const locate = (location: TraceFileLocation) => ({
    ...(names.length > 1 && { file: names[location.file - 1] }),
    line: location.line,
    ...(location.item !== undefined && { item: location.item }),
  });
  const wrong = findings.map(({ step: { place, node }, rule, weight }) => ({
    ...locate(place),
    node,
    rule,
    weight,
  }));
  const words = traceFindingWords.en;
  const splits = splitLocationsOf(trace).map((place) => ({
    ...locate(place),
    warning: words.splits([words.place(place, null)]),
  }));
  return {
    steps,
    unread: unread.length,
    ...(unused.length > 0 && { unused: unused.length }),
    ...(unchecked.length > 0 && {
      unchecked: unchecked.map(({ place, what }) => ({ ...locate(place), what })),
    }),
    ...(skipped.length > 0 && { skipped: skipped.length }),
    ...(splits.length > 0 && { splits }),
    wrong,
  };
}

/** The report lists this many further lines with the same problem. */
const MAX_REPEATS_LISTED = 5;

/** Lists the first problem of each kind, starting with those that can break a safety property. */
export function formatReport(
  trace: Trace,
  verdict: TraceVerdict,
  names: readonly string[],
  language: Language,
): readonly string[] {
  const { findings, matchingBugs, gaps, noDisk, hasEmptyRestart } = verdict;
  const words = traceFindingWords[language];
  const bugTitles = bugNameWords[language];
  const formatLocation = locationFormatter(names, language);
  const locateStep: FormatTraceLocation = ({ place: location }) => formatLocation(location);
  const lines: string[] = [];

  for (const weight of FINDING_SEVERITIES) {
    const kinds = groupFindingsByKind(findings, weight);
    if (kinds.length > 0) lines.push(words.heading[weight]);
    for (const [first, ...rest] of kinds) {
      lines.push(
        `  ${formatFindingWithRule(first, language, locateStep, words.at(locateStep(first.step)))}`,
      );
      const repeats = rest.slice(0, MAX_REPEATS_LISTED).map(({ step }) => locateStep(step));
      if (repeats.length > 0)
        lines.push(`    ${words.again(repeats, rest.length - repeats.length)}`);
      if (first === mostSevereFinding(findings) && matchingBugs.length > 0) {
        lines.push(`    ${words.matchingBugs(matchingBugs.map((name) => bugTitles[name]))}`);
      }
    }
  }
  const violations = consequencesOf(verdict);
  if (violations.length > 0) lines.push(words.consequences);
  for (const violation of violations)
    lines.push(
      `  ${words.at(locateStep(violation.step))}${formatTraceViolation(violation, language, locateStep)}`,
    );

  lines.push(...formatSummary(trace, verdict, names, language));
  const splits = splitLocationsOf(trace).map(formatLocation);
  if (splits.length > 0) lines.push(words.splits(splits));
  if (trace.recordings.some((one) => isServerLog(one.steps))) lines.push(words.excerpt);
  if (noDisk) lines.push(words.noDisk);
  else if (hasEmptyRestart && findings.length > 0) lines.push(words.suggestNoDisk);
  for (const { aspect, record } of gaps) lines.push(words.gap(aspect, record, trace.sources));
  return lines;
}

/** The conclusion, unless the findings are the conclusion, and the lines that were not checked. */
export function formatSummary(
  trace: Trace,
  verdict: TraceVerdict,
  names: readonly string[],
  language: Language,
): readonly string[] {
  const conclusion = formatConclusion(trace, verdict, language);
  return [
    ...(conclusion === null ? [] : [conclusion]),
    ...formatUncheckedLines(trace, verdict, language, locationFormatter(names, language)),
    ...(needsClusterAnswer(verdict) ? [traceFindingWords[language].suggestSplit] : []),
  ];
}

const locationFormatter =
  (names: readonly string[], language: Language) =>
  (location: TraceFileLocation): string =>
    traceFindingWords[language].place(
      location,
      names.length > 1 ? (names[location.file - 1] ?? null) : null,
    );
