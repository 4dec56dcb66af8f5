import * as v from 'valibot';
import type { NodeId } from '../../core/raft/node.js';
import { MAX_CLIENT_NAME_LENGTH } from '../../core/server/state-machine-state.js';
import { dictionarySchema } from '../../external/observed/rpc-schemas.js';
import { maxPlausibleTerm } from '../transport/clock-and-timer.js';
import { httpNodeTexts } from './user-facing-texts.js';

/* Schemas for the fields of bodies. The error message of each says what the field must be. */

export const integerSchema = (min: number) => {
  const expected = httpNodeTexts.integer(min);
  return v.pipe(v.number(expected), v.safeInteger(expected), v.minValue(min, expected));
};

export const termSchema = (min: number) =>
  v.pipe(
    integerSchema(min),
    v.check((value) => value <= maxPlausibleTerm(), httpNodeTexts.plausibleTerm),
  );

export const booleanSchema = v.boolean(httpNodeTexts.boolean);

export type NodeIdSchema = v.GenericSchema<unknown, NodeId>;

export const knownNodeIdSchema = (ids: readonly NodeId[]): NodeIdSchema =>
  v.picklist(ids, ids.length === 0 ? httpNodeTexts.noPeers : httpNodeTexts.oneOf(ids));

/**
 * Returns true for a valid node name. Names are used as object keys, so inherited property names are excluded. `client`
 * is reserved for callers that are not nodes.
 */
export const isValidNodeId = (name: unknown): name is NodeId =>
  typeof name === 'string' && /^\w{1,16}$/.test(name) && !(name in {}) && name !== 'client';

export const anyNodeIdSchema: NodeIdSchema = v.custom<NodeId>(isValidNodeId, httpNodeTexts.name);
export const nodeIdListSchema = v.array(anyNodeIdSchema, httpNodeTexts.list);

export function isHttpOrigin(address: string): boolean {
  const url = address.length < 300 && URL.canParse(address) ? new URL(address) : null;
  return url?.protocol === 'http:' && url.href === `${url.origin}/`;
}

export const addressesSchema = v.exactOptional(
  dictionarySchema(v.pipe(v.string(), v.check(isHttpOrigin)), httpNodeTexts.addresses),
);

export const configurationSchema = v.object(
  {
    voters: v.pipe(
      v.array(nodeIdListSchema, httpNodeTexts.list),
      v.check(
        (sets) => [1, 2].includes(sets.length) && sets.every((set) => set.length > 0),
        httpNodeTexts.voters,
      ),
    ),
    learners: nodeIdListSchema,
    addresses: addressesSchema,
  },
  httpNodeTexts.object,
);

export const clientIdSchema = v.pipe(
  v.string(httpNodeTexts.text),
  v.maxLength(MAX_CLIENT_NAME_LENGTH, httpNodeTexts.shortText(MAX_CLIENT_NAME_LENGTH)),
  v.regex(/\S/, httpNodeTexts.client),
);

export const logEntrySchema = v.object(
  {
    term: integerSchema(1),
    command: v.string(httpNodeTexts.text),
    session: v.exactOptional(
      v.object({ client: clientIdSchema, sequence: integerSchema(0) }, httpNodeTexts.object),
    ),
    configuration: v.exactOptional(configurationSchema),
  },
  httpNodeTexts.object,
);

export const COMMAND_RESULT_FIELD_SCHEMAS = {
  index: integerSchema(0),
  term: termSchema(0),
  result: v.nullable(v.string()),
};

/** The `data` of a snapshot. */
export const snapshotDataSchema = v.object(
  {
    machine: dictionarySchema(v.string(), httpNodeTexts.machine),
    sessions: v.optional(
      dictionarySchema(
        v.object({ sequence: integerSchema(0), ...COMMAND_RESULT_FIELD_SCHEMAS }),
        httpNodeTexts.sessions,
      ),
      {},
    ),
  },
  httpNodeTexts.object,
);
