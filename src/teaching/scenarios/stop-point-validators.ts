import {
  integerRangeValidator,
  isJsonObject,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
  type Validator,
} from '../../core/history/json-validators.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import type { StopPoint } from '../../core/history/stop-point.js';
import { SCENARIO_LIMITS } from './expectation-validators.js';

const time = integerRangeValidator(0, SCENARIO_LIMITS.time);

export const stopPointValidator: Validator<StopPoint> = mergeValidators(
  objectValidator({ at: time }),
  optionalFieldsValidator({ events: integerRangeValidator(0, RUN_FILE_LIMITS.events) }),
);

export const timeOrStopPointValidator: Validator<number | StopPoint> = (value, path, ctx) =>
  (isJsonObject(value) ? stopPointValidator : time)(value, path, ctx);
