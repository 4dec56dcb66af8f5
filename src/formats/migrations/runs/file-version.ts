import { isJsonObject, ownField } from '../../../core/history/json-validators.js';
import { RUN_FILE_VERSION } from '../../../core/history/run-file-json.js';
import { throwValidationProblems } from '../../../core/history/validation.js';

/** Returns the version of a run, scenario or class file. Rejects anything else, and a file that is too new. */
export function fileVersionOf(file: unknown): number {
  const version = isJsonObject(file) ? ownField(file, 'raftarium') : null;
  if (typeof version !== 'number' || !Number.isSafeInteger(version) || version < 1)
    return throwValidationProblems({ kind: 'not-a-run' });
  return version > RUN_FILE_VERSION ? throwValidationProblems({ kind: 'newer', version }) : version;
}

export const isOlderFile = (file: unknown): boolean =>
  isJsonObject(file) && Number(ownField(file, 'raftarium')) < RUN_FILE_VERSION;
