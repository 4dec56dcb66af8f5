import {
  enumValidator,
  integerRangeValidator,
  isJsonObject,
  listValidator,
  mergeValidators,
  objectValidator,
  optionalFieldsValidator,
} from '../../core/history/json-validators.js';
import type { Validator } from '../../core/history/validation.js';
import { nodeIdsForSize } from '../../core/history/run-validators.js';
import type { NodeId } from '../../core/raft/node.js';
import { SCENARIO_LIMITS } from './expectation-validators.js';

/** What to highlight at a scenario stop or lesson step. */
export type HighlightTarget =
  /** The main event at an earlier time, in ms */
  | { readonly event: number }
  /** All copies of the entry at an index of a server's log */
  | { readonly entry: number; readonly on: NodeId }
  /** Some servers or, with an index, that place in their logs */
  | { readonly servers: readonly NodeId[]; readonly index?: number };

/** Creates a validator for a highlight target. `nodes` is the size of the run's largest cluster. */
export function highlightTargetValidator(nodes: number): Validator<HighlightTarget> {
  const node = enumValidator(nodeIdsForSize(nodes), 'node');
  const index = integerRangeValidator(1, SCENARIO_LIMITS.time);
  const event = objectValidator({ event: integerRangeValidator(0, SCENARIO_LIMITS.time) });
  const entry = objectValidator({ entry: index, on: node });
  const servers = mergeValidators(
    objectValidator({ servers: listValidator(nodes, node) }),
    optionalFieldsValidator({ index }),
  );
  return (value, path, ctx) => {
    const has = (field: string) => isJsonObject(value) && field in value;
    if (has('entry')) return entry(value, path, ctx);
    return has('servers') && !has('event') ? servers(value, path, ctx) : event(value, path, ctx);
  };
}
