import {
  integerRangeValidator,
  isJsonObject,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
} from '../../core/history/json-validators.js';
import type { Validator } from '../../core/history/validation.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import type { RunPoint } from '../../core/history/run-point.js';
import { SCENARIO_LIMITS } from './expectation-validators.js';

const time = integerRangeValidator(0, SCENARIO_LIMITS.time);

export const runPointValidator: Validator<RunPoint> = mergeValidators(
  objectValidator({ at: time }),
  optionalFieldsValidator({ events: integerRangeValidator(0, RUN_FILE_LIMITS.events) }),
);

export const timeOrRunPointValidator: Validator<number | RunPoint> = (value, path, ctx) =>
  (isJsonObject(value) ? runPointValidator : time)(value, path, ctx);
