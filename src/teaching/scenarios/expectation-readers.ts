import {
  ownField,
  listOf,
  objectWith,
  oneOfWords,
  discriminatedUnion,
  nullable,
  optionalFields,
  stringUpTo,
  mergeValidators,
  integerBetween,
  throwExpected,
  type ExpectedValueKind,
  type Validator,
} from '../../core/history/validators.js';
import { RUN_FILE_LIMITS, kvCommandSchema, nodeIdsForSize } from '../../core/history/run-schema.js';
import { formatKvCommand } from '../../core/kv/command.js';
import { CAPABILITY_NAMES } from '../../core/raft/capabilities.js';
import { checkedProperties, type SafetyProperty } from '../../core/safety/safety-state.js';
import type { RoleOrStatus as Role } from '../../core/server/server.js';
import {
  CLAIM_WILDCARD,
  COUNTER_PREDICATES,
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
const time = integerBetween(0, SCENARIO_LIMITS.time);
const term = integerBetween(0, RUN_FILE_LIMITS.term);

const amount: Validator<CountOrRange> = (value, path, ctx) => {
  if (!Array.isArray(value)) return countReader(value, path, ctx);
  const [from, to] = [0, 1].map((i) => countReader(value[i], path, ctx)) as [number, number];
  return value.length === 2 && from <= to ? [from, to] : throwExpected(path, 'amount');
};

const countReader: Validator<number> = (value, path) =>
  Number.isSafeInteger(value) && (value as number) >= 0
    ? (value as number)
    : throwExpected(path, 'amount');

/** A client's command, converted to its log form. */
const command: Validator<string> = (value, path, ctx) =>
  formatKvCommand(kvCommandSchema(value, path, ctx));

const logEntry: Validator<number | string> = (value, path, ctx) =>
  typeof value === 'number' ? term(value, path, ctx) : command(value, path, ctx);

const TIMING_READERS: Readonly<Record<string, Validator<ExpectationTiming>>> = {
  at: objectWith({ at: time }),
  by: objectWith({ by: time }),
  never: objectWith({ never: time }),
  next: objectWith<{ next: true }>({
    next: (value, path) => (value === true ? value : throwExpected(path, 'when')),
  }),
};

/** Chooses the reader whose name is a field of the object. */
const oneOfByField = <T extends object>(
  readers: Readonly<Record<string, Validator<T>>>,
  expected: ExpectedValueKind,
): Validator<T> =>
  discriminatedUnion(readers, (value, path) => {
    const presentFields = Object.keys(readers).filter(
      (name) => ownField(value as object, name) !== undefined,
    );
    const [name = '', ...others] = presentFields;
    return name !== '' && others.length === 0 ? name : throwExpected(path, expected);
  });

const objectWithOptional = <A extends object, B extends object>(
  required: Readers<A>,
  optional: Readers<B>,
) => mergeValidators(objectWith(required), optionalFields(optional));

type Readers<T> = { readonly [Key in keyof T]: Validator<T[Key]> };

/** `nodes` is the size of the run's largest cluster. */
export const expectationsReader = (nodes: number): Validator<readonly Expectation[]> =>
  listOf(
    SCENARIO_LIMITS.expectations,
    mergeValidators(oneOfByField(TIMING_READERS, 'when'), claimReader(nodes)),
  );

/** `nodes` is the size of the run's largest cluster. */
export function claimReader(nodes: number): Validator<RunClaim> {
  const ids = nodeIdsForSize(nodes);
  const nodeList = listOf(nodes, oneOfWords(ids, 'node'));
  const on: Validator<NodeSelector> = (value, path, ctx) => {
    if (Array.isArray(value)) return nodeList(value, path, ctx);
    return Number.isSafeInteger(value)
      ? integerBetween(1, nodes)(value, path, ctx)
      : throwExpected(path, 'nodes');
  };
  const voters: Validator<readonly string[] | readonly (readonly string[])[]> = (
    value,
    path,
    ctx,
  ) =>
    Array.isArray(value) && value.length === 2 && Array.isArray(value[0])
      ? listOf(2, nodeList)(value, path, ctx)
      : nodeList(value, path, ctx);
  const leader = nullable(oneOfWords([...ids, CLAIM_WILDCARD], 'leader'));
  const counts = Object.keys(COUNTER_PREDICATES).map(
    (name) =>
      [
        name,
        objectWithOptional({ [name]: amount }, { on: nodeList }) as unknown as Validator<RunClaim>,
      ] as const,
  );
  return oneOfByField<RunClaim>(
    {
      leader: objectWithOptional({ leader }, { term: amount }),
      role: objectWithOptional({ role: oneOfWords(ROLES, 'role') }, { on, term: amount }),
      log: objectWithOptional({ log: listOf(RUN_FILE_LIMITS.entries, logEntry) }, { on }),
      stored: objectWithOptional({ stored: command }, { on }),
      lacks: objectWithOptional({ lacks: command }, { on }),
      committed: objectWithOptional({ committed: command }, { on }),
      answered: objectWithOptional(
        { answered: command },
        { value: nullable(stringUpTo(SCENARIO_LIMITS.watch)), on: nodeList },
      ),
      snapshot: objectWithOptional({ snapshot: amount }, { on }),
      members: objectWithOptional({ members: voters }, { on }),
      violation: objectWith({
        violation: oneOfWords<SafetyProperty | typeof CLAIM_WILDCARD>(
          [...checkedProperties(CAPABILITY_NAMES), CLAIM_WILDCARD],
          'property',
        ),
      }),
      splitVotes: objectWith({ splitVotes: amount }),
      ...Object.fromEntries(counts),
    },
    'claim',
  );
}
