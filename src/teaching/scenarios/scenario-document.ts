import {
  maxClusterSizeIn,
  RUN_FILE_VERSION,
  runDocumentValidator,
  toRunFileJson,
  type RunWithSavedView,
} from '../../core/history/run-file-json.js';
import { abbreviateRunPoint, toRunPoint, type RunPoint } from '../../core/history/run-point.js';
import { timeOrRunPointValidator } from './run-point-validators.js';
import {
  booleanValidator,
  isJsonObject,
  listValidator,
  objectValidator,
  enumValidator,
  nullableValidator,
  optionalFieldsValidator,
  boundedStringValidator,
  mergeValidators,
  validatorWithDefault,
  integerRangeValidator,
  checkInRange,
} from '../../core/history/json-validators.js';
import {
  tryValidate,
  throwUnexpectedValue,
  type Validator,
} from '../../core/history/validation.js';
import { comparisonChoiceValidator } from '../../core/history/run-validators.js';
import type { ComparisonChoice } from '../../core/simulation/world.js';
import type { Expectation } from './expectation.js';
import { expectationsValidator, SCENARIO_LIMITS } from './expectation-validators.js';
import { checkStopTimes, scenarioStopFieldsValidator } from './scenario-stops.js';
import { SCENARIO_NAMES } from './scenario-names.js';
import { lessonEndingValidator } from './lesson-ending.js';
import { lessonStepsValidator, localizedTextValidator } from './lesson-steps.js';
import type {
  CustomChallenge,
  Lesson,
  LessonPart,
  LetteredStopTimes,
  RunDescription,
} from './run-description.js';
import type { PictureStyle } from './picture-needs.js';
import { pictureStyleValidator } from './picture-validators.js';

/** A run with its optional description. */
export interface ScenarioDocument extends RunWithSavedView {
  readonly runDescription?: RunDescription;
  /** A note from the person who shared the run, about the moment at which it opens. */
  readonly says?: string;
  /** How the run was drawn when it was saved. It overrides the choices of its stops. */
  readonly picture?: PictureStyle;
  /** The run opens as a comparison with its repetition under this other setup. */
  readonly compare?: ComparisonChoice;
  /** Earliest opening time in ms. Everything before is played first. */
  readonly from?: number;
  /** The number of the last event to play at the time `from`. Default: all events of that millisecond. */
  readonly fromEvents?: number | undefined;
}

/** Reads a file that comes with the page, and so has the current version. Throws if it is invalid. */
export function readBuiltInFile(file: unknown): ScenarioDocument {
  const parsed = tryValidate((ctx) => scenarioValidator(file, '', ctx));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed.value;
}

/**
 * Validates a run, scenario or lesson file of the current version (docs/reference/scenarios.md,
 * docs/reference/lessons.md). For a user's file, call `parseScenario`, which reads every version.
 */
export const scenarioValidator: Validator<ScenarioDocument> = (value, path, ctx) => {
  const nodes = maxClusterSizeIn(value);
  const validate = mergeValidators(
    mergeValidators(runDocumentValidator, runFieldsValidator(nodes)),
    mergeValidators(descriptionValidator, scenarioStopFieldsValidator(nodes)),
  );
  const fields = validate(value, path, ctx);
  const {
    scenario: name,
    lesson,
    corrects,
    title,
    watch,
    test,
    ending,
    next,
    part,
    says,
    picture,
    compare,
    ...rest
  } = fields;
  const {
    challenge: challengeFields,
    version,
    headline,
    startPicture,
    stops,
    end,
    ...first
  } = rest;
  const versionField = version === null ? {} : { version };
  const { run, view, steps, expect, marks } = first;
  if (steps.length > 0 || next.length > 0) {
    const all = [toPart(first), ...next];
    checkInRange(part, 'part', 0, all.length - 1);
    const about = { name, title, watch, expect: null, ...versionField };
    return documentForLesson(about, {
      name: lesson,
      ...(corrects !== null && { corrects }),
      parts: all,
      part,
      test,
      ...(ending && { ending }),
    });
  }
  const { from, ...startEvent } = startFieldsOf(first.from);
  checkStopTimes(fields, toRunPoint(first.from));
  const hasRunDescription =
    (name ?? title ?? headline ?? watch ?? expect ?? marks ?? stops ?? end) !== undefined;
  const challenge = challengeFields && { ...challengeFields, from };
  if (challenge !== null) {
    if ((expect ?? []).length === 0) throwUnexpectedValue('expect', 'goal');
    if (typeof first.from !== 'number') time(first.from, 'from', ctx);
    if (title === null) throwUnexpectedValue('title', 'text');
  }
  const optionalFields = {
    ...(marks && { marks }),
    ...(headline !== null && { headline }),
    ...(startPicture && { startPicture }),
    ...(stops && { stops }),
    ...(end && { end }),
    ...(challenge && { challenge }),
    ...versionField,
  };
  const runDescription = { name, title, watch, expect, ...optionalFields };
  return {
    run,
    view,
    ...(from > 0 && { from }),
    ...startEvent,
    ...(says !== null && { says }),
    ...(picture && { picture }),
    ...(compare && { compare }),
    ...(hasRunDescription && { runDescription }),
  };
};

/** A lesson, opened at its current run. */
export function documentForLesson(description: RunDescription, lesson: Lesson): ScenarioDocument {
  const { marks: _, ...runDescription } = description;
  const { run, view, from, fromEvents, marks } = lesson.parts[lesson.part] as LessonPart;
  return {
    run,
    view,
    from,
    ...(fromEvents !== undefined && { fromEvents }),
    runDescription: { ...runDescription, ...(marks && { marks }), lesson },
  };
}

const STOP_LETTERS: readonly string[] = 'abcdefghi'.split('');

export const MAX_EXTRA_LESSON_PARTS = 9;

const time = integerRangeValidator(0, SCENARIO_LIMITS.time);

/** A field that is null if it is left out. */
const orNull = <T>(validator: Validator<T>) =>
  validatorWithDefault(null, nullableValidator(validator));

const letteredStopsValidator = optionalFieldsValidator(
  Object.fromEntries(STOP_LETTERS.map((one) => [one, timeOrRunPointValidator])),
) as Validator<LetteredStopTimes>;

/** The fields of a scenario that depend on its number of nodes. */
const runFieldsValidator = (nodes: number) =>
  objectValidator({
    from: validatorWithDefault(0, timeOrRunPointValidator),
    expect: orNull(expectationsValidator(nodes)),
    steps: validatorWithDefault([], lessonStepsValidator(nodes)),
    marks: validatorWithDefault(undefined, letteredStopsValidator),
  });

type StartFields = Pick<LessonPart, 'from' | 'fromEvents'>;

function startFieldsOf(start: number | RunPoint): StartFields {
  const { at, events } = toRunPoint(start);
  return { from: at, ...(events !== undefined && { fromEvents: events }) };
}

function startToJson({ from: at, fromEvents: events }: StartFields): object {
  const from = abbreviateRunPoint({ at, events });
  return from === 0 ? {} : { from };
}

interface PartFields extends Omit<LessonPart, 'from' | 'expect'> {
  readonly from: number | RunPoint;
  readonly expect: readonly Expectation[] | null;
}

const toPart = (fields: PartFields): LessonPart => ({
  ...fields,
  ...startFieldsOf(fields.from),
  expect: fields.expect ?? [],
});

/** Validates a lesson's second or later run. It has no name of its own, and may leave out the file version. */
const laterPartValidator: Validator<LessonPart> = (value, path, ctx) => {
  if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
  const run = { raftarium: RUN_FILE_VERSION, ...value };
  const validate = mergeValidators(runDocumentValidator, runFieldsValidator(maxClusterSizeIn(run)));
  return toPart(validate(run, path, ctx));
};

const challengeValidator = objectValidator<Omit<CustomChallenge, 'from'>>({
  goal: localizedTextValidator(SCENARIO_LIMITS.watch),
  hint: orNull(localizedTextValidator(SCENARIO_LIMITS.watch)),
  fewest: orNull(time),
});

/** The descriptive fields of a scenario. */
const descriptionValidator = objectValidator({
  scenario: orNull(enumValidator(SCENARIO_NAMES, 'scenario')),
  lesson: orNull(boundedStringValidator(SCENARIO_LIMITS.title)),
  corrects: orNull(boundedStringValidator(SCENARIO_LIMITS.version)),
  title: orNull(localizedTextValidator(SCENARIO_LIMITS.title)),
  headline: orNull(localizedTextValidator(SCENARIO_LIMITS.watch)),
  watch: orNull(localizedTextValidator(SCENARIO_LIMITS.watch)),
  says: orNull(boundedStringValidator(SCENARIO_LIMITS.says)),
  picture: orNull(pictureStyleValidator),
  compare: orNull(comparisonChoiceValidator),
  version: orNull(boundedStringValidator(SCENARIO_LIMITS.version)),
  challenge: orNull(challengeValidator),
  test: validatorWithDefault(false, booleanValidator),
  ending: orNull(lessonEndingValidator),
  next: validatorWithDefault([], listValidator(MAX_EXTRA_LESSON_PARTS, laterPartValidator)),
  part: validatorWithDefault(0, time),
});

/** The inverse of `scenarioValidator`: JSON that people can read and write. */
export function scenarioToJson(saved: ScenarioDocument): unknown {
  const { run, view, runDescription, says = null, picture = null, compare = null } = saved;
  const {
    name: scenario = null,
    lesson,
    marks,
    challenge,
    outline,
    isChangedCopy: _,
    ...rest
  } = runDescription ?? {};
  const all = Object.entries({ scenario, ...rest, says, picture, compare });
  const presentFields = Object.fromEntries(all.filter(([, value]) => value !== null));
  // Save a start time only for custom scenarios, because built-in scenarios define their own. A run never opens before
  // `from`.
  const from = scenario === null ? (outline?.stops[0]?.at ?? saved.from ?? 0) : 0;
  if (lesson === undefined) {
    const fromEvents = scenario === null ? (outline ?? saved).fromEvents : undefined;
    const hasStarted = view.time >= from && view.events >= (fromEvents ?? 0);
    return {
      ...toRunFileJson(run, view),
      ...presentFields,
      ...(hasStarted && startToJson({ from, fromEvents })),
      ...(marks && { marks }),
      ...(challenge && challengeToJson(challenge)),
    };
  }
  const { name, corrects, part, test, ending } = lesson;
  const [first, ...next] = lesson.parts.map(partToJson);
  return {
    ...first,
    ...(name !== null && { lesson: name }),
    ...(corrects !== undefined && { corrects }),
    ...presentFields,
    ...(test && { test }),
    ...(next.length > 0 && { next }),
    ...(ending && { ending }),
    ...(part > 0 && { part }),
  };
}

const challengeToJson = ({ goal, hint, fewest, from }: CustomChallenge) => ({
  challenge: { goal, ...(hint !== null && { hint }), ...(fewest !== null && { fewest }) },
  ...(from > 0 && { from }),
});

function partToJson({ run, view, steps, expect, marks, ...start }: LessonPart): object {
  return {
    ...toRunFileJson(run, view),
    ...startToJson(start),
    ...(expect.length > 0 && { expect }),
    ...(steps.length > 0 && { steps }),
    ...(marks && { marks }),
  };
}
