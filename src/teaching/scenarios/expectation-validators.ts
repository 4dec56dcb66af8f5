import {
  ownField,
  listValidator,
  objectValidator,
  enumValidator,
  unionValidator,
  nullableValidator,
  optionalFieldsValidator,
  boundedStringValidator,
  mergeValidators,
  integerRangeValidator,
} from '../../core/history/json-validators.js';
import { throwUnexpectedValue, type Validator } from '../../core/history/validation.js';
import type { ExpectedValueKind } from '../../core/history/validation-problem.js';
import { kvCommandValidator, nodeIdsForSize } from '../../core/history/run-validators.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import { formatKvCommand } from '../../core/kv/command.js';
import { CAPABILITY_NAMES } from '../../core/raft/capabilities.js';
import { checkedProperties, type SafetyProperty } from '../../core/safety/safety-state.js';
import type { RoleOrStatus as Role } from '../../core/server/raft-server.js';
import {
  CLAIM_WILDCARD,
  FACT_COUNTER_PREDICATES,
  type CountOrRange,
  type RunClaim,
  type NodeSelector,
} from './claim.js';
import type { Expectation, ExpectationTiming } from './expectation.js';

/** Limits for the fields of a scenario file: items, characters, ms, and log entries in a figure. */
export const SCENARIO_LIMITS = {
  expectations: 100,
  title: 100,
  watch: 1000,
  says: 200,
  version: 30,
  time: 600_000,
  columns: 12,
} as const;

const ROLES: readonly Role[] = ['leader', 'candidate', 'follower', 'down'];
const time = integerRangeValidator(0, SCENARIO_LIMITS.time);
const term = integerRangeValidator(0, RUN_FILE_LIMITS.term);

const amount: Validator<CountOrRange> = (value, path, ctx) => {
  if (!Array.isArray(value)) return countValidator(value, path, ctx);
  const [from, to] = [0, 1].map((i) => countValidator(value[i], path, ctx)) as [number, number];
  return value.length === 2 && from <= to ? [from, to] : throwUnexpectedValue(path, 'amount');
};

const countValidator: Validator<number> = (value, path) =>
  Number.isSafeInteger(value) && (value as number) >= 0
    ? (value as number)
    : throwUnexpectedValue(path, 'amount');

/** A client's command, converted to its log form. */
const command: Validator<string> = (value, path, ctx) =>
  formatKvCommand(kvCommandValidator(value, path, ctx));

const logEntry: Validator<number | string> = (value, path, ctx) =>
  typeof value === 'number' ? term(value, path, ctx) : command(value, path, ctx);

const TIMING_VALIDATORS: Readonly<Record<string, Validator<ExpectationTiming>>> = {
  at: objectValidator({ at: time }),
  by: objectValidator({ by: time }),
  never: objectValidator({ never: time }),
  next: objectValidator<{ next: true }>({
    next: (value, path) => (value === true ? value : throwUnexpectedValue(path, 'when')),
  }),
};

/** Chooses the validator whose name is a field of the object. */
const oneOfByField = <T extends object>(
  validators: Readonly<Record<string, Validator<T>>>,
  expected: ExpectedValueKind,
): Validator<T> =>
  unionValidator(validators, (value, path) => {
    const presentFields = Object.keys(validators).filter(
      (name) => ownField(value as object, name) !== undefined,
    );
    const [name = '', ...others] = presentFields;
    return name !== '' && others.length === 0 ? name : throwUnexpectedValue(path, expected);
  });

const objectWithOptional = <A extends object, B extends object>(
  required: Validators<A>,
  optional: Validators<B>,
) => mergeValidators(objectValidator(required), optionalFieldsValidator(optional));

type Validators<T> = { readonly [Key in keyof T]: Validator<T[Key]> };

/** Creates a validator for a list of expectations. `nodes` is the size of the run's largest cluster. */
export const expectationsValidator = (nodes: number): Validator<readonly Expectation[]> =>
  listValidator(
    SCENARIO_LIMITS.expectations,
    mergeValidators(oneOfByField(TIMING_VALIDATORS, 'when'), claimValidator(nodes)),
  );

/** Creates a validator for a claim. `nodes` is the size of the run's largest cluster. */
export function claimValidator(nodes: number): Validator<RunClaim> {
  const ids = nodeIdsForSize(nodes);
  const nodeList = listValidator(nodes, enumValidator(ids, 'node'));
  const on: Validator<NodeSelector> = (value, path, ctx) => {
    if (Array.isArray(value)) return nodeList(value, path, ctx);
    return Number.isSafeInteger(value)
      ? integerRangeValidator(1, nodes)(value, path, ctx)
      : throwUnexpectedValue(path, 'nodes');
  };
  const voters: Validator<readonly string[] | readonly (readonly string[])[]> = (
    value,
    path,
    ctx,
  ) =>
    Array.isArray(value) && value.length === 2 && Array.isArray(value[0])
      ? listValidator(2, nodeList)(value, path, ctx)
      : nodeList(value, path, ctx);
  const leader = nullableValidator(enumValidator([...ids, CLAIM_WILDCARD], 'leader'));
  const counts = Object.keys(FACT_COUNTER_PREDICATES).map(
    (name) =>
      [
        name,
        objectWithOptional({ [name]: amount }, { on: nodeList }) as unknown as Validator<RunClaim>,
      ] as const,
  );
  return oneOfByField<RunClaim>(
    {
      leader: objectWithOptional({ leader }, { term: amount }),
      role: objectWithOptional({ role: enumValidator(ROLES, 'role') }, { on, term: amount }),
      log: objectWithOptional({ log: listValidator(RUN_FILE_LIMITS.entries, logEntry) }, { on }),
      stored: objectWithOptional({ stored: command }, { on }),
      lacks: objectWithOptional({ lacks: command }, { on }),
      committed: objectWithOptional({ committed: command }, { on }),
      answered: objectWithOptional(
        { answered: command },
        { value: nullableValidator(boundedStringValidator(SCENARIO_LIMITS.watch)), on: nodeList },
      ),
      snapshot: objectWithOptional({ snapshot: amount }, { on }),
      members: objectWithOptional({ members: voters }, { on }),
      violation: objectValidator({
        violation: enumValidator<SafetyProperty | typeof CLAIM_WILDCARD>(
          [...checkedProperties(CAPABILITY_NAMES), CLAIM_WILDCARD],
          'property',
        ),
      }),
      splitVotes: objectValidator({ splitVotes: amount }),
      ...Object.fromEntries(counts),
    },
    'claim',
  );
}
