import type { Lesson, Part } from './document.js';
import { questionsIn } from './questions.js';
import type { Step, Wording } from './steps.js';
import { stretchesOf, type Stretch } from './step-ranges.js';

/** Problems with a step whose format is valid. */
export type Fault =
  /** The agenda has no further command for the learner. */
  | 'nothing-to-do'
  /** The run never reaches the end of the step. */
  | 'never-there'
  /** Answers without a question, or a question without answers. */
  | 'half-a-question'
  /** A question with a single answer. */
  | 'one-answer'
  /** Two questions, or two answers, have the same number, so results mix them up. */
  | 'same-id'
  /** Not exactly one answer is right. */
  | 'not-one-right'
  /** An answer has no reply. */
  | 'no-reply'
  /** Nothing to answer and nothing to do. */
  | 'only-says'
  /** Some text is missing in a language that the step uses elsewhere. */
  | 'not-in-all-languages';

/** A problem and its place. */
export interface StepFault {
  readonly fault: Fault;
  /** Counted from 1; null if the lesson has only one run. */
  readonly run: number | null;
  /** Counted from 1 within its run. */
  readonly step: number;
}

/** All problems with a lesson. To find them, each of its runs is played. */
export function faultsIn(
  lesson: Pick<Lesson, 'parts' | 'test'>,
  stretchesIn: (part: Part) => readonly Stretch[] = stretchesOf,
): readonly StepFault[] {
  const { parts, test } = lesson;
  const mixedUp = stepsWithSameId(lesson);
  let before = 0;
  return parts.flatMap((part, i) => {
    const first = before;
    before += part.steps.length;
    const stretches = stretchesIn(part);
    return part.steps.flatMap((step, j) => {
      const faults = [...faultsOf(step, stretches[j] as Stretch, test)];
      if (mixedUp.has(first + j)) faults.push('same-id');
      return faults.map((fault) => ({
        fault,
        run: parts.length === 1 ? null : i + 1,
        step: j + 1,
      }));
    });
  });
}

/** The numbers of steps whose question repeats an earlier number, or has answers with the same number. */
function stepsWithSameId(lesson: Pick<Lesson, 'parts'>): ReadonlySet<number> {
  const known = new Set<number>();
  const repeated = questionsIn(lesson).filter(({ id, answers }) => {
    const isRepeated = known.has(id) || new Set(answers.map((one) => one.id)).size < answers.length;
    known.add(id);
    return isRepeated;
  });
  return new Set(repeated.map(({ step }) => step));
}

/** Answers in a test need no replies. */
export function faultsOf(step: Step, { lacks }: Stretch, isTest = false): readonly Fault[] {
  const { ask, answers, points, do: deed } = step;
  const faults: readonly (readonly [Fault, boolean])[] = [
    ['nothing-to-do', lacks === 'do'],
    ['never-there', lacks === 'until'],
    ['half-a-question', (ask === undefined) !== (answers === undefined && points === undefined)],
    ['one-answer', answers?.length === 1],
    ['not-one-right', answers?.filter(({ right }) => right).length !== (answers && 1)],
    ['no-reply', !isTest && answers?.some(({ reply }) => reply === '') === true],
    ['only-says', ask === undefined && deed === undefined && step.bet !== true],
    ['not-in-all-languages', new Set(wordingsOf(step).map(languagesOf)).size > 1],
  ];
  return faults.filter(([, isSo]) => isSo).map(([fault]) => fault);
}

function wordingsOf({ say, ask, answers = [], points = [], do: deed, seen }: Step): Wording[] {
  const replies = answers.flatMap((answer) => [answer.say, answer.reply]);
  const all = [say, ask, deed, seen, ...replies, ...points];
  return all.filter((one) => one !== undefined && one !== '') as Wording[];
}

const languagesOf = (wording: Wording) =>
  typeof wording === 'string' ? '' : Object.keys(wording).toSorted().join(' ');
