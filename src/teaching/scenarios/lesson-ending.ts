/* The format of a lesson's last screen (docs/reference/lessons.md). */
import {
  enumValidator,
  listValidator,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
  unionValidator,
  validatorWithDefault,
} from '../../core/history/json-validators.js';
import type { Validator } from '../../core/history/validation.js';
import { SCENARIO_LIMITS } from './expectation-validators.js';
import { LESSON_NAMES, type LessonName } from './lesson-names.js';
import { localizedTextValidator } from './lesson-steps.js';
import type { LocalizedText } from './localized-text.js';
import { SCENARIO_NAMES, type ScenarioName } from './scenario-names.js';

/** A link to built-in content. It has no URL, so a lesson cannot lead its learners to another site. */
export type EndingLink = { readonly say: LocalizedText } & (
  | { readonly lesson: LessonName }
  | { readonly scenario: ScenarioName }
);

/** The screen after a lesson's last step, which also shows the learner's result. */
export interface LessonEnding {
  /** What the lesson has taught. */
  readonly points: readonly LocalizedText[];
  readonly note?: LocalizedText;
  readonly links: readonly EndingLink[];
}

const MAX_POINTS = 8;
const MAX_LINKS = 4;

const longText = localizedTextValidator(SCENARIO_LIMITS.watch);
const say = localizedTextValidator(SCENARIO_LIMITS.title);

const link = unionValidator<EndingLink>(
  {
    lesson: objectValidator({ say, lesson: enumValidator(LESSON_NAMES, 'lesson') }),
    scenario: objectValidator({ say, scenario: enumValidator(SCENARIO_NAMES, 'scenario') }),
  },
  (value) => (Object.hasOwn(value as object, 'scenario') ? 'scenario' : 'lesson'),
);

export const lessonEndingValidator: Validator<LessonEnding> = mergeValidators(
  objectValidator({
    points: validatorWithDefault([], listValidator(MAX_POINTS, longText)),
    links: validatorWithDefault([], listValidator(MAX_LINKS, link)),
  }),
  optionalFieldsValidator({ note: longText }) as Validator<Pick<LessonEnding, 'note'>>,
);
