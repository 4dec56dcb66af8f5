import type { Ignored, Problem } from '../../core/history/schema.js';
import type { Difference } from '../../core/history/replay.js';
import type { StepFault } from '../../teaching/scenarios/validate-lesson.js';
import type { Notes } from '../../teaching/scenarios/notes.js';
import { enProblems, type ProblemWords } from '../en/problems.js';
import type { Language } from '../languages.js';
import { zhProblems } from '../zh/problems.js';

/** Loaded when a link or file has problems. */
export const problemWords: Readonly<Record<Language, ProblemWords>> = {
  en: enProblems,
  zh: zhProblems,
};

export function problemSentence(problem: Problem, words: ProblemWords): string {
  const meant = (sentence: string, nearest?: string) =>
    nearest === undefined ? sentence : words.meant(sentence, nearest);
  switch (problem.kind) {
    case 'not-a-run':
    case 'no-version':
    case 'damaged':
      return words[problem.kind];
    case 'no-json':
      return words.noJson(problem.line, problem.column, problem.mistake);
    case 'newer':
      return words.newer(problem.version);
    case 'too-large':
      return words.tooLarge(
        problem.most >= 1e6 ? `${problem.most / 1e6} MB` : `${problem.most / 1e3} kB`,
      );
    case 'wrong':
      return meant(words.wrong(problem.path, words.expected[problem.expected]), problem.nearest);
    case 'unknown':
      return words.unknown(problem.path, problem.nearest);
    case 'line': {
      const { path, slip, nearest } = problem;
      return words.line(path, slip.from + 1, words.slips(slip.reason, nearest));
    }
    case 'out-of-range':
      return problem.least === problem.most
        ? words.wrong(problem.path, grouped(problem.least))
        : words.outOfRange(problem.path, grouped(problem.least), grouped(problem.most));
    case 'setting':
      return words.wrong(
        problem.path,
        words.settings[problem.setting](problem.least, problem.most),
      );
    case 'too-many':
      return words.tooMany[problem.of](problem.path, grouped(problem.count), grouped(problem.most));
    case 'too-long':
      return words.tooLong(grouped(problem.events), grouped(problem.most));
    case 'too-far':
      return words.tooFar(grouped(problem.most));
    case 'no-trace':
      return words.noTrace(problem.file, words.unreadable[problem.why]);
    case 'too-many-servers':
      return words.tooManyServers(problem);
    case 'not-kept':
      return words.notKept(problem.files);
    case 'no-room':
      return words.noRoom;
    case 'outgrown':
      return words.outgrown;
    case 'not-fetched':
      return words.notFetched(problem.address);
  }
}

const MOST_NAMES = 12;

export const faultSentence = ({ run, step, fault }: StepFault, words: ProblemWords): string =>
  words.faultAt(run, step, words.faults[fault]);

/** Warnings for the author of a file that could be opened. */
export function notesSentences(notes: Notes, words: ProblemWords): readonly string[] {
  const { ignored, difference, garbled = null, faults = [] } = notes;
  return [
    ...(garbled === null ? [] : [words.garbled(garbled.line, garbled.column)]),
    ...(ignored.length === 0 ? [] : [ignoredSentence(ignored, words)]),
    ...(difference === null ? [] : [differenceSentence(difference, words)]),
    ...faults.map((fault) => faultSentence(fault, words)),
  ];
}

function ignoredSentence(ignored: readonly Ignored[], words: ProblemWords): string {
  const names = ignored
    .slice(0, MOST_NAMES)
    .map(({ path, nearest }) => words.ignoredName(path, nearest));
  const more = ignored.length - names.length;
  return words.ignored(more > 0 ? [...names, words.andMore(grouped(more))] : names);
}

const differenceSentence = ({ time, events, saved }: Difference, words: ProblemWords) =>
  words.differs(grouped(time), grouped(events), grouped(saved));

/** `1,000,000`, the same in both languages. */
const grouped = (value: number) => value.toLocaleString('en', { maximumFractionDigits: 4 });
