import { tryValidate, type Validator } from '../../../core/history/validation.js';
import { readStored, type StorageArea } from './browser-storage.js';

/** Returns a stored value, or null if it is missing or invalid. */
export function readValidated<T>(area: StorageArea, key: string, validate: Validator<T>): T | null {
  const result = tryValidate((ctx) => validate(readStored(area, key), '', ctx));
  return result.ok ? result.value : null;
}
