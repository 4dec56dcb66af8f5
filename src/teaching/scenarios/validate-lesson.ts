import { stepsOfLesson, type Lesson, type LessonPart } from './run-description.js';
import { listLessonQuestions } from './lesson-questions.js';
import type { LessonStep } from './lesson-steps.js';
import { textInFirstLanguage, type LocalizedText } from './localized-text.js';
import { computeStepRanges, type LessonStepRange } from './lesson-step-ranges.js';

/** Problems with a step whose format is valid. */
export type LessonProblemKind =
  /** The agenda has no further command for the learner. */
  | 'nothing-to-do'
  /** The run never reaches the end of the step. */
  | 'never-there'
  /** Answers without a question, or a question without answers. */
  | 'half-a-question'
  /** A question with a single answer. */
  | 'one-answer'
  /** Two answers to a question have the same text. */
  | 'same-answers'
  /** Two questions, or two answers, have the same number, so results mix them up. */
  | 'same-id'
  /** Not exactly one answer is right. */
  | 'not-one-right'
  /** Nothing to answer and nothing to do. */
  | 'only-says'
  /** Some text is missing in a language that the step uses elsewhere. */
  | 'not-in-all-languages'
  /** A warning: the button has the label of another command. */
  | 'other-action'
  /** A warning: the step plays more of the author's recorded actions after the button's command. */
  | 'more-actions'
  /** A warning: the step has `scored`, but no answers to choose from. */
  | 'nothing-to-score'
  /** A warning: the step has `nextLabel`, but neither a step nor an ending follows. */
  | 'no-next-step';

/** A problem and its place. */
export interface LessonStepProblem {
  readonly fault: LessonProblemKind;
  /** Counted from 1; null if the lesson has only one run. */
  readonly run: number | null;
  /** Counted from 1 within its run. */
  readonly step: number;
}

/** All problems with a lesson. To find them, each of its runs is played. */
export function validateLesson(
  lesson: Pick<Lesson, 'parts'>,
  rangesOf: (part: LessonPart) => readonly LessonStepRange[] = computeStepRanges,
): readonly LessonStepProblem[] {
  const { parts } = lesson;
  const duplicates = stepsWithSameId(lesson);
  return parts.flatMap((part, i) => {
    const firstStep = parts.slice(0, i).flatMap(({ steps }) => steps).length;
    const ranges = rangesOf(part);
    return part.steps.flatMap((step, j) => {
      const problems = [...validateLessonStep(step, ranges[j] as LessonStepRange)];
      if (duplicates.has(firstStep + j)) problems.push('same-id');
      return problems.map((fault) => ({
        fault,
        run: parts.length === 1 ? null : i + 1,
        step: j + 1,
      }));
    });
  });
}

/** Warns of the settings in a lesson's steps that have no effect. */
export function findIneffectiveSettings(lesson: Lesson): readonly LessonStepProblem[] {
  const { parts } = lesson;
  const last = stepsOfLesson(lesson).at(-1);
  return parts.flatMap(({ steps }, i) =>
    steps.flatMap((step, j) => {
      const faults: LessonProblemKind[] = [];
      if (step.scored !== undefined && step.answers === undefined) faults.push('nothing-to-score');
      if (step === last && step.nextLabel !== undefined) faults.push('no-next-step');
      return faults.map((fault) => ({
        fault,
        run: parts.length === 1 ? null : i + 1,
        step: j + 1,
      }));
    }),
  );
}

/**
 * Returns the indexes of steps with a duplicate ID: the question reuses an earlier question's ID, or two of its answers
 * share an ID.
 */
function stepsWithSameId(lesson: Pick<Lesson, 'parts'>): ReadonlySet<number> {
  const repeated = listLessonQuestions(lesson).filter(({ id, answers }, i, questions) => {
    const repeatsAnswerId = new Set(answers.map((one) => one.id)).size < answers.length;
    return repeatsAnswerId || questions.findIndex((one) => one.id === id) < i;
  });
  return new Set(repeated.map(({ step }) => step));
}

export function validateLessonStep(
  step: LessonStep,
  { lacks }: LessonStepRange,
): readonly LessonProblemKind[] {
  const { ask, answers, points, do: action } = step;
  const [hasQuestion, hasAnswers] = [ask !== undefined, (answers ?? points) !== undefined];
  const problems: readonly (readonly [LessonProblemKind, boolean])[] = [
    ['nothing-to-do', lacks === 'do'],
    ['never-there', lacks === 'until'],
    ['half-a-question', hasQuestion !== hasAnswers],
    ['one-answer', answers?.length === 1],
    ['same-answers', hasRepeatedText((answers ?? []).map(({ say }) => say))],
    ['not-one-right', answers !== undefined && answers.filter(({ right }) => right).length !== 1],
    ['only-says', !hasQuestion && action === undefined && step.bet !== true],
    ['not-in-all-languages', new Set(textsOf(step).flatMap(languagesOf)).size > 1],
  ];
  return problems.filter(([, applies]) => applies).map(([fault]) => fault);
}

/** True if two texts look the same in any language. */
function hasRepeatedText(texts: readonly LocalizedText[]): boolean {
  const languages = new Set(
    texts.flatMap((text) => (typeof text === 'string' ? [] : Object.keys(text))),
  );
  return ['', ...languages].some((language) => {
    const shown = texts.map((text) =>
      (typeof text === 'string' ? text : (text[language] ?? textInFirstLanguage(text)))
        .trim()
        .replaceAll(/\s+/g, ' '),
    );
    return new Set(shown).size < shown.length;
  });
}

function textsOf({
  say,
  ask,
  answers = [],
  points = [],
  do: action,
  seen,
  chapter,
  nextLabel,
}: LessonStep): LocalizedText[] {
  const replies = answers.flatMap((answer) => [answer.say, answer.reply]);
  const all = [say, ask, action, seen, chapter, nextLabel, ...replies, ...points];
  return all.filter((one) => one !== undefined && one !== '') as LocalizedText[];
}

/** Lists a text's languages as one string. A plain string serves every language, so it lacks none. */
const languagesOf = (text: LocalizedText): readonly string[] =>
  typeof text === 'string' ? [] : [Object.keys(text).toSorted().join(' ')];
