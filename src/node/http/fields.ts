import * as v from 'valibot';
import type { NodeId } from '../../core/raft/node.js';
import { MAX_CLIENT_LENGTH } from '../../core/server/state.js';
import { recordSchema } from '../../external/observed/rpc-schemas.js';
import { latestTerm } from './clock.js';
import { words } from './words.js';

/* Schemas for the fields of bodies. The error message of each says what the field must be. */

export const whole = (least: number) => {
  const expected = words.whole(least);
  return v.pipe(v.number(expected), v.safeInteger(expected), v.minValue(least, expected));
};

export const term = (least: number) =>
  v.pipe(
    whole(least),
    v.check((value) => value <= latestTerm(), words.reachedTerm),
  );

export const flag = v.boolean(words.flag);

const text = (most: number) =>
  v.pipe(v.string(words.text), v.maxLength(most, words.shortText(most)));

export type Name = v.GenericSchema<unknown, NodeId>;

export const oneOf = (ids: readonly NodeId[]): Name => v.picklist(ids, words.oneOf(ids));

/** Names are keys of objects, and `client` stands for callers that are not nodes. */
export const isName = (name: unknown): name is NodeId =>
  typeof name === 'string' && /^\w{1,16}$/.test(name) && !(name in {}) && name !== 'client';

export const anyName: Name = v.custom<NodeId>(isName, words.name);
export const names = v.array(anyName, words.list);

export function isAddress(address: string): boolean {
  const url = address.length < 300 && URL.canParse(address) ? new URL(address) : null;
  return url?.protocol === 'http:' && url.href === `${url.origin}/`;
}

export const addresses = v.exactOptional(
  recordSchema(v.pipe(v.string(), v.check(isAddress)), words.addresses),
);

export const configuration = v.object(
  {
    voters: v.pipe(
      v.array(names, words.list),
      v.check(
        (sets) => [1, 2].includes(sets.length) && sets.every((set) => set.length > 0),
        words.voters,
      ),
    ),
    learners: names,
    addresses,
  },
  words.object,
);

export const client = v.pipe(text(MAX_CLIENT_LENGTH), v.regex(/\S/, words.client));

/** Limit in characters, longer than any command of the key-value store, because Raft does not interpret commands. */
const MAX_ENTRY = 1000;

export const entry = v.object(
  {
    term: whole(1),
    command: text(MAX_ENTRY),
    session: v.exactOptional(v.object({ client, sequence: whole(0) }, words.object)),
    configuration: v.exactOptional(configuration),
  },
  words.object,
);

export const RESULT = { index: whole(0), term: term(0), result: v.nullable(v.string()) };

/** The `data` of a snapshot. */
export const state = v.object(
  {
    machine: recordSchema(v.string(), words.machine),
    sessions: v.optional(
      recordSchema(v.object({ sequence: whole(0), ...RESULT }), words.sessions),
      {},
    ),
  },
  words.object,
);
