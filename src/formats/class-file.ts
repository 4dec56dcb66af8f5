/* The file of a class (docs/reference/lessons.md). */
import {
  boundedStringValidator,
  childJsonPath,
  enumValidator,
  isJsonObject,
  listValidator,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
  ownField,
  unionValidator,
  validatorWithDefault,
} from '../core/history/json-validators.js';
import {
  throwUnexpectedValue,
  throwValidationProblems,
  tryValidate,
  type ValidationResult,
  type Validator,
} from '../core/history/validation.js';
import { currentVersionValidator, RUN_FILE_VERSION } from '../core/history/run-file-json.js';
import { CAPABILITY_NAMES } from '../core/raft/capabilities.js';
import { findLogLimitViolation } from '../teaching/log-questions/reader/log-limits.js';
import { LESSON_NAMES } from '../teaching/scenarios/lesson-names.js';
import type { LoadWarnings } from '../teaching/scenarios/load-warnings.js';
import { STOP_TEXT_LIMITS } from '../teaching/scenarios/scenario-stops.js';
import {
  CLASS_ITEM_KINDS,
  CLASS_SCENARIO_NAMES,
  MAX_CLASS_ITEMS,
  MAX_TITLE_LENGTH,
  logSheetOfItem,
  runItemOf,
  type BuiltInItem,
  type ClassDocument,
  type ClassItem,
} from './class-document.js';
import { isOlderFile } from './migrations/runs/file-version.js';
import { migrateClassFile } from './migrations/runs/migrate-class.js';
import {
  MAX_RUN_FILE_BYTES,
  hasClassFields,
  parseScenario,
  parseVersionedJson,
} from './run-file.js';

/** Returns the fields of an item's run, if that can take its title from the item. A challenge needs its own. */
function runWithPagesOf(item: ClassItem): Record<string, unknown> | null {
  const run = 'run' in item && isJsonObject(item.run) ? { ...item.run } : {};
  return ('end' in run || 'steps' in run) && !('challenge' in run) ? run : null;
}

function withoutSecondTitle(item: ClassItem): ClassItem {
  const { title: own, ...run } = runWithPagesOf(item) ?? {};
  return own !== undefined && own === item.title ? { title: own as string, run } : item;
}

function withTitleInRun(item: ClassItem): ClassItem {
  const run = runWithPagesOf(item);
  return run !== null && 'run' in item ? { ...item, run: { title: item.title, ...run } } : item;
}

/** Returns an item with its run in today's format. A stored class keeps each run as it was saved, until it is edited. */
export function withCurrentRun(item: ClassItem): ClassItem {
  const parsed = 'run' in item && isOlderFile(item.run) ? parseClassItem(item) : null;
  return parsed?.ok === true ? parsed.value : item;
}

/** Formats a class as JSON. It is indented, unless the file would then be too large to open. */
export function formatClassFile({ name, items }: ClassDocument): string {
  const json = {
    raftarium: RUN_FILE_VERSION,
    name,
    items: items.map(withCurrentRun).map(withoutSecondTitle),
  };
  const readable = `${JSON.stringify(json, null, 2)}\n`;
  return new Blob([readable]).size <= MAX_RUN_FILE_BYTES ? readable : JSON.stringify(json);
}

/** Reads a file's text. Never throws. */
export function parseClassFile(
  text: string,
): ValidationResult<ClassDocument> & Pick<LoadWarnings, 'doubleTitles'> {
  const parsed = parseVersionedJson(text, text.length);
  if (!parsed.ok) return parsed;
  const result = tryValidate((ctx) => {
    if (!hasClassFields(parsed.value)) throwValidationProblems({ kind: 'not-a-class' });
    const { json, doubleTitles } = migrateClassFile(parsed.value as object);
    return { ...fileValidator(json, '', ctx), doubleTitles };
  });
  if (!result.ok) return result;
  const { name, items, doubleTitles } = result.value;
  return { ...result, value: { name, items }, ...(doubleTitles.length > 0 && { doubleTitles }) };
}

export const parseClassItem = (value: unknown): ValidationResult<ClassItem> =>
  tryValidate((ctx) => itemValidator(value, '', ctx));

/** Checks a run, and returns it as the page would save it, so that equal runs have equal JSON. */
const runValidator: Validator<unknown> = (value, path, { ignored }) => {
  if (!isJsonObject(value)) return throwUnexpectedValue(path, 'object');
  const nested = <T extends object>(one: T): T =>
    'path' in one ? { ...one, path: childJsonPath(path, String(one.path)) } : one;
  const parsed = parseScenario({ raftarium: RUN_FILE_VERSION, ...value });
  if (!parsed.ok) return throwValidationProblems(...parsed.problems.map(nested));
  for (const field of parsed.ignored ?? []) ignored.push(nested(field));
  // Saving omits the start of a run that has not been played that far, such as a handwritten scenario.
  return {
    ...('from' in value && { from: value.from }),
    ...(runItemOf('', parsed.value).run as object),
  };
};

const logsValidator: Validator<string> = (logs, path) =>
  typeof logs === 'string' && findLogLimitViolation(logSheetOfItem({ logs }).question) === null
    ? logs
    : throwUnexpectedValue(path, 'logs');

const title = boundedStringValidator(MAX_TITLE_LENGTH);

const withOptionalTitle = (validator: Validator<BuiltInItem>): Validator<ClassItem> =>
  mergeValidators(optionalFieldsValidator({ title }), validator);

const itemValidator = unionValidator<ClassItem>(
  {
    run: objectValidator({ title, run: runValidator }),
    logs: mergeValidators(
      objectValidator({ title, logs: logsValidator }),
      optionalFieldsValidator({
        headline: boundedStringValidator(STOP_TEXT_LIMITS.title),
        why: boundedStringValidator(STOP_TEXT_LIMITS.why),
      }),
    ),
    lesson: withOptionalTitle(objectValidator({ lesson: enumValidator(LESSON_NAMES, 'lesson') })),
    scenario: withOptionalTitle(
      objectValidator({ scenario: enumValidator(CLASS_SCENARIO_NAMES, 'scenario') }),
    ),
    comparison: withOptionalTitle(
      objectValidator({ comparison: enumValidator(CAPABILITY_NAMES, 'capability') }),
    ),
  },
  (value, path) => {
    const [kind, other] = CLASS_ITEM_KINDS.filter((one) => Object.hasOwn(value as object, one));
    return kind !== undefined && other === undefined
      ? kind
      : throwUnexpectedValue(path, 'class-item');
  },
);

/** In a file, a run takes its item's title, unless its own is `null`. */
const fileItemValidator: Validator<ClassItem> = (value, path, ctx) => {
  const item = itemValidator(value, path, ctx);
  const run = ownField(value as object, 'run');
  return isJsonObject(run) && ownField(run, 'title') === null ? item : withTitleInRun(item);
};

const fileValidator = mergeValidators(
  currentVersionValidator,
  objectValidator({
    name: validatorWithDefault('', title),
    items: listValidator(MAX_CLASS_ITEMS, fileItemValidator),
  }),
);
