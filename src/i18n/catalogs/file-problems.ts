import type { IgnoredField } from '../../core/history/validation.js';
import type { ValidationProblem } from '../../core/history/validation-problem.js';
import type { ReplayEventCountMismatch } from '../../core/history/saved-run-replayer.js';
import type { LessonStepProblem } from '../../teaching/scenarios/validate-lesson.js';
import type { LoadWarnings } from '../../teaching/scenarios/load-warnings.js';
import { enFileProblems, type FileProblemWords } from '../en/file-problems.js';
import type { Language } from '../languages.js';
import { zhFileProblems } from '../zh/file-problems.js';
import type { DiskProblem } from '../../core/safety/disk-problems.js';

/** The error messages for links and files, loaded when one has problems. */
export const fileProblemWords: Readonly<Record<Language, FileProblemWords>> = {
  en: enFileProblems,
  zh: zhFileProblems,
};

export function formatFileProblem(problem: ValidationProblem, words: FileProblemWords): string {
  const withSuggestion = (sentence: string, nearest?: string) =>
    nearest === undefined ? sentence : words.didYouMean(sentence, nearest);
  switch (problem.kind) {
    case 'not-a-run':
    case 'not-a-class':
    case 'empty-class':
    case 'quoted-version':
    case 'damaged':
      return words[problem.kind];
    case 'no-version':
      return words.noVersion(problem.current);
    case 'no-json':
      return words.noJson(problem.line, problem.column, problem.mistake);
    case 'cut-class':
      return words.cutClass(problem.items);
    case 'newer':
      return words.newer(problem.version);
    case 'too-large':
      return words.tooLarge(
        problem.most >= 1e6 ? `${problem.most / 1e6} MB` : `${problem.most / 1e3} kB`,
      );
    case 'wrong':
      return withSuggestion(
        words.wrong(problem.path, words.expected[problem.expected]),
        problem.nearest,
      );
    case 'initial-leader':
      return words.cannotLead(problem.path, words.leaderProblems[problem.cause]);
    case 'unknown':
      return words.unknown(problem.path, problem.nearest);
    case 'line': {
      const { path, error, nearest } = problem;
      return words.line(path, error.from + 1, words.expressionError(error.reason, nearest));
    }
    case 'out-of-range':
      return problem.least === problem.most
        ? words.wrong(problem.path, formatNumber(problem.least))
        : words.outOfRange(problem.path, formatNumber(problem.least), formatNumber(problem.most));
    case 'setting':
      return words.wrong(
        problem.path,
        words.settings[problem.setting](problem.least, problem.most),
      );
    case 'too-many':
      return words.tooMany[problem.of](
        problem.path,
        formatNumber(problem.count),
        formatNumber(problem.most),
      );
    case 'too-long':
      return words.tooLong(formatNumber(problem.events), formatNumber(problem.most));
    case 'too-far':
      return words.tooFar(formatNumber(problem.most));
    case 'no-trace':
      return words.noTrace(problem.file, words.unreadable[problem.why]);
    case 'too-many-servers':
      return words.tooManyServers(problem);
    case 'not-kept':
      return words.notKept(problem.files);
    case 'no-room':
      return words.noRoom;
    case 'made-room':
      return words.madeRoom;
    case 'outgrown':
      return words.outgrown;
    case 'earlier-version':
      return words.earlierVersion;
    case 'set-aside':
      return words.setAside.notice(problem.count);
    case 'not-fetched':
      return words.notFetched(problem.address);
  }
}

const MAX_IGNORED_NAMES = 12;
const MAX_DISK_PROBLEMS = 3;

export const formatLessonProblem = (
  { run, step, fault }: LessonStepProblem,
  words: FileProblemWords,
): string => words.faultAt(run, step, words.faults[fault]);

/** Warnings for the author of a file that could be opened. */
export function formatFileWarnings(
  notes: LoadWarnings,
  words: FileProblemWords,
): readonly string[] {
  const { ignored, difference, garbled = null, faults = [], disks = [], doubleTitles = [] } = notes;
  return [
    ...(garbled === null ? [] : [words.garbled(garbled.line, garbled.column)]),
    ...doubleTitles.map(({ ofItem, ofRun }) => words.doubleTitle(ofItem, ofRun)),
    ...(ignored.length === 0 ? [] : [formatIgnoredFields(ignored, words)]),
    ...(difference === null ? [] : [formatReplayDifference(difference, words)]),
    ...(disks.length === 0 ? [] : [words.disks.impossible]),
    ...disks.slice(0, MAX_DISK_PROBLEMS).map((problem) => formatDiskProblem(problem, words)),
    ...(disks.length > MAX_DISK_PROBLEMS
      ? [words.disks.more(disks.length - MAX_DISK_PROBLEMS)]
      : []),
    ...faults.map((fault) => formatLessonProblem(fault, words)),
  ];
}

function formatDiskProblem(problem: DiskProblem, { disks }: FileProblemWords): string {
  const { node } = problem;
  const path = `cluster.disks[${problem.disk}]`;
  const entryPath = (index: number) => `${path}.log[${index - 1}]`;
  switch (problem.kind) {
    case 'falling-term':
      return disks.fallingTerm(entryPath(problem.index), node, problem.index, problem.term);
    case 'current-term-too-low':
      return disks.currentTermTooLow(
        `${path}.currentTerm`,
        node,
        problem.currentTerm,
        problem.term,
      );
    case 'term-without-majority':
      return disks.termWithoutMajority(entryPath(problem.index), node, problem.term);
    case 'logs-differ': {
      const { index, other, term } = problem;
      return disks.logsDiffer(entryPath(index), other, node, index, term);
    }
    case 'committed-without-majority':
      return disks.committedWithoutMajority(`${path}.committed`, node, problem.index);
  }
}

function formatIgnoredFields(ignored: readonly IgnoredField[], words: FileProblemWords): string {
  const names = ignored
    .slice(0, MAX_IGNORED_NAMES)
    .map(({ path, nearest }) => words.ignoredName(path, nearest));
  const more = ignored.length - names.length;
  return words.ignored(more > 0 ? [...names, words.andMore(formatNumber(more))] : names);
}

const formatReplayDifference = (
  { time, events, saved }: ReplayEventCountMismatch,
  words: FileProblemWords,
) => words.differs(formatNumber(time), formatNumber(events), formatNumber(saved));

/** Formats a number as `1,000,000` in both languages. */
const formatNumber = (value: number) => value.toLocaleString('en', { maximumFractionDigits: 4 });
