/*
 * The format of lesson steps (docs/reference/lessons.md).
 *
 * A lesson consists of scripted runs, each divided into steps. A step can give background (`say`), ask a question
 * (`ask`) and wait for a button that plays a scripted command (`do`). The run then plays to `until`, and the page
 * shows the result (`seen`). lesson-step-ranges.ts replays the run to find the events of each step.
 */
import {
  booleanValidator,
  isJsonObject,
  listValidator,
  nullValidator,
  objectValidator,
  enumValidator,
  optionalFieldsValidator,
  boundedStringValidator,
  mergeValidators,
  validatorWithDefault,
  integerRangeValidator,
} from '../../core/history/json-validators.js';
import { throwValidationProblems, type Validator } from '../../core/history/validation.js';
import type { RunPoint } from '../../core/history/run-point.js';
import { runPointValidator } from './run-point-validators.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import type { RunClaim } from './claim.js';
import { PAGE_PARTS_IN_COURSE_ORDER, type PagePart } from './hidden-page-parts.js';
import { claimValidator, SCENARIO_LIMITS } from './expectation-validators.js';
import { highlightTargetValidator, type HighlightTarget } from './highlight-target.js';
import type { LocalizedText } from './localized-text.js';
import type { PictureNeeds } from './picture-needs.js';
import { pictureNeedsValidator } from './picture-validators.js';

/** An answer to a question, with the feedback for a learner who chooses it. */
export interface LessonAnswer {
  /** Identifies the answer in results when it is reworded or moved. Default: its position. */
  readonly id?: number;
  readonly say: LocalizedText;
  readonly right: boolean;
  /** The feedback for this answer. It is empty in a test. */
  readonly reply: LocalizedText;
}

/** A node's log in a figure: each entry by its term, null for a gap. */
export interface LogFigureRow {
  readonly name: string;
  readonly log: readonly (number | null)[];
}

/** The end of a step: a claim that becomes true, or a point in the run. */
export type StepEndCondition = RunClaim | RunPoint;

/** Returns the point at which a step ends, or undefined if a claim or its action ends it. */
export const endPointOfStep = ({ until }: LessonStep): RunPoint | undefined =>
  until !== undefined && 'at' in until ? until : undefined;

/**
 * One idea of a lesson. It gives background and asks a question; after the answer and the learner's action, the run
 * continues until the result is visible.
 */
export interface LessonStep {
  /** Identifies the step in progress and results. Default for a question: its position among the questions. */
  readonly id?: number;
  /** The name of the chapter that this step begins. */
  readonly chapter?: LocalizedText;
  /** False if the question does not count towards the score. Default: true. */
  readonly scored?: boolean;
  /** The label of the button that leads to the next step. */
  readonly nextLabel?: LocalizedText;
  /** The last visible part of the page. Later parts are still hidden. */
  readonly shows?: PagePart;
  readonly say?: LocalizedText;
  /** What to highlight at the start of the step, before its action plays. Defaults to the most recent event. */
  readonly about?: HighlightTarget;
  /** What the picture needs, from the step's question to its result. */
  readonly picture?: PictureNeeds;
  /** Logs shown instead of the run's. */
  readonly figure?: readonly LogFigureRow[];
  /**
   * True to replace the question with a quiz in which the learner selects enough servers to commit a joint
   * configuration. Without such a configuration, the learner selects two majorities.
   */
  readonly bet?: boolean;
  readonly ask?: LocalizedText;
  readonly answers?: readonly LessonAnswer[];
  /** The key points against which learners check their own free-text answer. Used instead of `answers`. */
  readonly points?: readonly LocalizedText[];
  /** The label of a button that plays one of the run's commands. The run waits until the learner presses the button. */
  readonly do?: LocalizedText;
  /** The number of the button's command in the run, from 1, without random faults. Default: the next command. */
  readonly command?: number;
  /** When the step ends. Default: right after the learner's action. */
  readonly until?: StepEndCondition;
  /** The result, which appears at the end of the step. */
  readonly seen?: LocalizedText;
  /** What is highlighted at the end of the step. Default: the last event. */
  readonly seenAbout?: HighlightTarget;
}

/** Limits for a lesson: steps in a run, answers or points of a question, and rows of a figure. */
export const LESSON_LIMITS = { steps: 50, answers: 4, rows: 9 } as const;

/** The number of characters that a learner can type as a written answer. */
export const MAX_WRITTEN_ANSWER_LENGTH = 2000;

/** A text with a limit in characters, or one for each language. */
export const localizedTextValidator =
  (maxLength: number): Validator<LocalizedText> =>
  (value, path, ctx) => {
    if (!isJsonObject(value)) return boundedStringValidator(maxLength)(value, path, ctx);
    const languages = Object.keys(value);
    if (languages.length === 0) throwValidationProblems({ kind: 'wrong', path, expected: 'text' });
    return objectValidator(
      Object.fromEntries(
        languages.map((language) => [language, boundedStringValidator(maxLength)]),
      ),
    )(value, path, ctx);
  };

const longText = localizedTextValidator(SCENARIO_LIMITS.watch);

const id = integerRangeValidator(0, Number.MAX_SAFE_INTEGER);

const answer: Validator<LessonAnswer> = mergeValidators(
  optionalFieldsValidator({ id }) as Validator<Pick<LessonAnswer, 'id'>>,
  objectValidator<Omit<LessonAnswer, 'id'>>({
    say: longText,
    right: validatorWithDefault(false, booleanValidator),
    reply: validatorWithDefault('', longText),
  }),
);

const figureRow = objectValidator<LogFigureRow>({
  name: boundedStringValidator(SCENARIO_LIMITS.title),
  log: listValidator(SCENARIO_LIMITS.columns, (value, path, ctx) =>
    value === null
      ? nullValidator(value, path, ctx)
      : integerRangeValidator(1, RUN_FILE_LIMITS.term)(value, path, ctx),
  ),
});

/** Creates a validator for lesson steps. `nodes` is the size of the run's largest cluster. */
export function lessonStepsValidator(nodes: number): Validator<readonly LessonStep[]> {
  const claim = claimValidator(nodes);
  const until: Validator<StepEndCondition> = (value, path, ctx) =>
    isJsonObject(value) && Object.hasOwn(value, 'at')
      ? runPointValidator(value, path, ctx)
      : claim(value, path, ctx);
  const step = optionalFieldsValidator<Required<LessonStep>>({
    id,
    chapter: localizedTextValidator(SCENARIO_LIMITS.title),
    scored: booleanValidator,
    nextLabel: localizedTextValidator(SCENARIO_LIMITS.title),
    shows: enumValidator(PAGE_PARTS_IN_COURSE_ORDER, 'page-part'),
    say: longText,
    about: highlightTargetValidator(nodes),
    picture: pictureNeedsValidator(nodes),
    figure: listValidator(LESSON_LIMITS.rows, figureRow),
    bet: booleanValidator,
    ask: longText,
    answers: listValidator(LESSON_LIMITS.answers, answer),
    points: listValidator(LESSON_LIMITS.answers, longText),
    do: longText,
    command: integerRangeValidator(1, RUN_FILE_LIMITS.events),
    until,
    seen: longText,
    seenAbout: highlightTargetValidator(nodes),
  }) as Validator<LessonStep>;
  return listValidator(LESSON_LIMITS.steps, step);
}
