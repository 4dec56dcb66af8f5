import {
  field,
  list,
  object,
  oneOf,
  oneOfThese,
  orNull,
  some,
  text,
  together,
  whole,
  wrong,
  type Expected,
  type Reader,
} from '../../core/history/schema.js';
import { bounds, clientCommand, idsOf } from '../../core/history/run-schema.js';
import { formatCommand } from '../../core/kv/command.js';
import { CAPABILITIES } from '../../core/raft/capabilities.js';
import { propertiesOf, type Property } from '../../core/safety/safety-state.js';
import type { Standing as Role } from '../../core/server/server.js';
import { ANY, counted, type Amount, type Claim, type On } from './claim.js';
import type { Expectation, When } from './expectation.js';

/** Limits for the fields of a scenario file: items, characters, ms, and log entries in a figure. */
export const most = {
  expectations: 100,
  title: 100,
  watch: 1000,
  says: 200,
  version: 30,
  time: 600_000,
  columns: 12,
} as const;

const ROLES: readonly Role[] = ['leader', 'candidate', 'follower', 'down'];
const time = whole(0, most.time);
const term = whole(0, bounds.term);

const amount: Reader<Amount> = (value, path, ctx) => {
  if (!Array.isArray(value)) return aCount(value, path, ctx);
  const [from, to] = [0, 1].map((i) => aCount(value[i], path, ctx)) as [number, number];
  return value.length === 2 && from <= to ? [from, to] : wrong(path, 'amount');
};

const aCount: Reader<number> = (value, path) =>
  Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : wrong(path, 'amount');

/** A client's command, converted to its log form. */
const command: Reader<string> = (value, path, ctx) =>
  formatCommand(clientCommand(value, path, ctx));

const logEntry: Reader<number | string> = (value, path, ctx) =>
  typeof value === 'number' ? term(value, path, ctx) : command(value, path, ctx);

const whens: Readonly<Record<string, Reader<When>>> = {
  at: object({ at: time }),
  by: object({ by: time }),
  never: object({ never: time }),
  next: object<{ next: true }>({
    next: (value, path) => (value === true ? value : wrong(path, 'when')),
  }),
};

/** Chooses the reader whose name is a field of the object. */
const theOne = <T extends object>(
  readers: Readonly<Record<string, Reader<T>>>,
  expected: Expected,
): Reader<T> =>
  oneOfThese(readers, (value, path) => {
    const named = Object.keys(readers).filter((name) => field(value as object, name) !== undefined);
    const [name = '', ...others] = named;
    return name !== '' && others.length === 0 ? name : wrong(path, expected);
  });

const saying = <A extends object, B extends object>(needed: Readers<A>, more: Readers<B>) =>
  together(object(needed), some(more));

type Readers<T> = { readonly [Key in keyof T]: Reader<T[Key]> };

/** `nodes` is the size of the run's largest cluster. */
export const expectationsOf = (nodes: number): Reader<readonly Expectation[]> =>
  list(most.expectations, together(theOne(whens, 'when'), claimOf(nodes)));

/** `nodes` is the size of the run's largest cluster. */
export function claimOf(nodes: number): Reader<Claim> {
  const ids = idsOf(nodes);
  const these = list(nodes, oneOf(ids, 'node'));
  const on: Reader<On> = (value, path, ctx) => {
    if (Array.isArray(value)) return these(value, path, ctx);
    return Number.isSafeInteger(value) ? whole(1, nodes)(value, path, ctx) : wrong(path, 'nodes');
  };
  const voters: Reader<readonly string[] | readonly (readonly string[])[]> = (value, path, ctx) =>
    Array.isArray(value) && value.length === 2 && Array.isArray(value[0])
      ? list(2, these)(value, path, ctx)
      : these(value, path, ctx);
  const leader = orNull(oneOf([...ids, ANY], 'leader'));
  const counts = Object.keys(counted).map(
    (name) =>
      [name, saying({ [name]: amount }, { on: these }) as unknown as Reader<Claim>] as const,
  );
  return theOne<Claim>(
    {
      leader: saying({ leader }, { term: amount }),
      role: saying({ role: oneOf(ROLES, 'role') }, { on, term: amount }),
      log: saying({ log: list(bounds.entries, logEntry) }, { on }),
      stored: saying({ stored: command }, { on }),
      lacks: saying({ lacks: command }, { on }),
      committed: saying({ committed: command }, { on }),
      answered: saying({ answered: command }, { value: orNull(text(most.watch)), on: these }),
      snapshot: saying({ snapshot: amount }, { on }),
      members: saying({ members: voters }, { on }),
      violation: object({
        violation: oneOf<Property | typeof ANY>([...propertiesOf(CAPABILITIES), ANY], 'property'),
      }),
      splitVotes: object({ splitVotes: amount }),
      ...Object.fromEntries(counts),
    },
    'claim',
  );
}
