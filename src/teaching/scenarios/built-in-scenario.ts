import type { RunDescription } from './run-description.js';
import type { ScenarioName } from './scenario-names.js';

/** Returns the name of the open run if it is the unchanged built-in scenario or challenge. Any file can state a name. */
export function builtInScenarioOf(description: RunDescription | null): ScenarioName | null {
  if (description === null || description.lesson !== undefined) return null;
  return description.isChangedCopy ? null : description.name;
}
