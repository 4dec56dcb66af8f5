import {
  firstLineOf,
  countsAsUndecided,
  TEST_CASE_GROUPS,
  type FailedCaseResult,
  type CaseExchange,
  type CaseResult,
} from './case-result.js';
import { checkTexts } from './check-texts.js';
import { TESTED_SERVER } from './node-under-test.js';
import type { RpcBodyTranslator } from './translator.js';

export interface CheckReport {
  readonly results: readonly CaseResult[];
  /** The reason why the check could not be done, or null. */
  readonly problem: string | null;
  readonly notes: readonly string[];
  /** The names of the cases that `--only` or `--fail-fast` left out. */
  readonly notRun?: readonly string[];
  readonly translator: Pick<RpcBodyTranslator, 'bodyOf' | 'routeOf' | 'dialect'>;
}

export const failedCasesOf = ({ results }: CheckReport): readonly FailedCaseResult[] =>
  results.filter((result) => result.verdict === 'broken');

export function verdictOf(report: CheckReport): 'passed' | 'partial' | 'broken' | 'unchecked' {
  if (report.problem !== null) return 'unchecked';
  if (failedCasesOf(report).length > 0) return 'broken';
  return (report.notRun ?? []).length > 0 ? 'partial' : 'passed';
}

/** Formats the report for the terminal. `storyFiles` maps the name of each failed case to its scenario file. */
export function formatReport(report: CheckReport, storyFiles: ReadonlyMap<string, string>): string {
  const failures = failedCasesOf(report);
  const casesLike = (failure: FailedCaseResult) =>
    failures.filter((other) => isSameMistake(other, failure));
  const [first, ...others] = failures.filter((failure) => casesLike(failure)[0] === failure);
  const foundIn = (failure: FailedCaseResult) => {
    const titles = casesLike(failure)
      .slice(1)
      .map(({ title }) => title);
    return titles.length === 0 ? [] : [checkTexts.alsoFoundIn(titles)];
  };
  const { notRun = [] } = report;
  const decided = report.results.filter(({ verdict }) => verdict !== 'undecided').length;
  const story = ({ name }: FailedCaseResult) => {
    const file = storyFiles.get(name);
    return file === undefined ? [] : [checkTexts.story(file)];
  };
  const observedOnce = (failure: FailedCaseResult) => {
    const sentence = firstLineOf(failure.observed);
    const earliest = failures.find((one) => firstLineOf(one.observed) === sentence);
    return failure === earliest ? failure.observed : sentence;
  };
  const paragraphs: (readonly string[])[] = [
    report.problem === null ? [] : [report.problem],
    first === undefined
      ? []
      : [
          checkTexts.firstFailure(headingOf(first)),
          ...indent([first.observed, first.correct, ...formatExchanges(first, report)]),
          ...indent([...foundIn(first), ...story(first)]),
        ],
    headed(
      checkTexts.otherFailures,
      others.flatMap((other) => [
        headingOf(other),
        ...indent([observedOnce(other), other.correct, ...foundIn(other), ...story(other)]),
      ]),
    ),
    headed(checkTexts.undecided, formatUndecided(report.results.filter(countsAsUndecided))),
    headed(
      checkTexts.leftOut,
      formatUndecided(report.results.filter((one) => !countsAsUndecided(one))),
    ),
    [
      ...report.notes.map(checkTexts.note),
      ...(first && report.translator.dialect.firstIndex === 0 ? [checkTexts.countsFromOne] : []),
      ...(storyFiles.size > 0 ? [checkTexts.openStory] : []),
    ],
    [
      ...formatTotals(report.results),
      ...(verdictOf(report) === 'passed'
        ? [checkTexts.nothingBroken(decided, report.results.length)]
        : []),
      ...(notRun.length > 0 ? [checkTexts.partial(report.results.length, notRun.length)] : []),
    ],
  ];
  return paragraphs.flatMap((lines) => (lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}

/** Names the case that is listed as broken, with the rule that the node broke in it. */
function headingOf({ title, rule, brokenRule, isCrash }: FailedCaseResult): string {
  return isCrash ? checkTexts.crashIn(title) : `${title} (${brokenRule?.rule ?? rule})`;
}

/** True if two failures break the same rule in the same way, so that the report describes only one of them. */
const isSameMistake = (a: FailedCaseResult, b: FailedCaseResult): boolean =>
  a === b || (!a.isCrash && !b.isCrash && a.correct === b.correct);

const indent = (texts: readonly string[]) => texts.map((text) => text.replaceAll(/^/gm, '  '));
const headed = (heading: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : [heading, ...indent(lines)];

const missingReply = (to: string) =>
  to === TESTED_SERVER ? checkTexts.noUsableReply : checkTexts.noReply;

function formatExchanges({ exchanges }: FailedCaseResult, { translator }: CheckReport) {
  const json = (message: object) => JSON.stringify(translator.bodyOf(message));
  const firstAfterRestart = exchanges.findIndex(({ isAfterRestart }) => isAfterRestart);
  const format = ({ from, to, request, reply }: CaseExchange, i: number) => [
    ...(i === firstAfterRestart ? [checkTexts.restart] : []),
    `${from} → ${to}  ${translator.routeOf(request)} ${json(request)}`,
    `${from} ← ${to}  ${reply === null ? missingReply(to) : json(reply)}`,
  ];
  return headed(checkTexts.exchanges, exchanges.flatMap(format));
}

const MAX_TITLES_PER_REASON = 4;

/** Lists the undecided cases, grouped by reason. */
function formatUndecided(results: readonly CaseResult[]): readonly string[] {
  const undecided = results.filter((result) => result.verdict === 'undecided');
  return [...new Set(undecided.map(({ reason }) => firstLineOf(reason)))].flatMap((sentence) => {
    const alike = undecided.filter(({ reason }) => firstLineOf(reason) === sentence);
    const titles = alike.map(({ title }) => title);
    const reason = alike[0]?.reason ?? sentence;
    const isLong = titles.length > MAX_TITLES_PER_REASON;
    return [...(isLong ? [checkTexts.caseCount(titles.length)] : titles), ...indent([reason])];
  });
}

function formatTotals(results: readonly CaseResult[]): readonly string[] {
  return TEST_CASE_GROUPS.flatMap((stage) => {
    const counts = (['passed', 'broken', 'undecided'] as const).flatMap((verdict) => {
      const { length } = results.filter((r) => r.stage === stage && r.verdict === verdict);
      return length === 0 ? [] : `${length} ${verdict}`;
    });
    return counts.length === 0 ? [] : `${checkTexts.stages[stage].padEnd(7)} ${counts.join(', ')}`;
  });
}

/** Builds the `--json` report. Scripts read it, so each field is named explicitly here and pinned in tests/compat. */
export function toJsonReport(report: CheckReport, stories: ReadonlyMap<string, unknown>): object {
  const { results, problem, notes, translator, notRun = [] } = report;
  const detailsOf = (result: CaseResult) => {
    if (result.verdict === 'passed') return {};
    if (result.verdict === 'undecided') return { reason: result.reason };
    return {
      observed: result.observed,
      correct: result.correct,
      exchanges: result.exchanges.map(({ from, to, path, request, reply, isAfterRestart }) => ({
        from,
        to,
        path,
        request: translator.bodyOf(request),
        reply: reply && translator.bodyOf(reply),
        ...(isAfterRestart && { afterRestart: true }),
      })),
      story: stories.get(result.name) ?? null,
    };
  };
  const cases = results.map((result) => {
    const { name, stage, title, rule, verdict } = result;
    return { name, stage, title, rule, verdict, ...detailsOf(result) };
  });
  const isPartial = notRun.length > 0;
  const complete = problem === null && !isPartial && !results.some(countsAsUndecided);
  return {
    verdict: verdictOf(report),
    complete,
    problem,
    notes,
    cases,
    ...(isPartial && { notRun }),
  };
}
