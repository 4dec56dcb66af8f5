import * as v from 'valibot';
import type { Configuration, TargetMembers } from '../../core/raft/configuration.js';
import type { Entry, Snapshot } from '../../core/raft/log.js';
import type { PlainReplicatedState } from '../../core/server/state-machine-state.js';
import { dictionarySchema, type SchemaOf } from '../observed/rpc-schemas.js';
import { naturalNumberSchema, objectSchema, type FieldSchemas } from './schema-helpers.js';

/* Schemas for the contents of a log, which appear in states, messages and facts. */

export const nodeIdsSchema = v.array(v.string());

const NON_VOTER_FIELDS = {
  learners: nodeIdsSchema,
  addresses: v.optional(dictionarySchema(v.string())),
};

export const membersSchema: SchemaOf<TargetMembers> = objectSchema({
  voters: nodeIdsSchema,
  ...NON_VOTER_FIELDS,
});

export const lenientConfigurationSchema: SchemaOf<Configuration> = objectSchema({
  voters: v.pipe(v.array(nodeIdsSchema), v.minLength(1), v.maxLength(2)),
  ...NON_VOTER_FIELDS,
});

export const SESSION_FIELD_SCHEMAS = { client: v.string(), sequence: naturalNumberSchema };

export const logEntriesSchema = v.array(
  objectSchema<Entry>({
    term: naturalNumberSchema,
    command: v.string(),
    session: v.optional(v.object(SESSION_FIELD_SCHEMAS)),
    configuration: v.optional(lenientConfigurationSchema),
  }),
);

export const sessionsSchema: SchemaOf<PlainReplicatedState['sessions']> = dictionarySchema(
  v.object({
    sequence: naturalNumberSchema,
    index: naturalNumberSchema,
    term: naturalNumberSchema,
    result: v.nullable(v.string()),
  }),
);

export const LAST_INCLUDED_FIELD_SCHEMAS = {
  lastIncludedIndex: naturalNumberSchema,
  lastIncludedTerm: naturalNumberSchema,
};

export const SNAPSHOT_FIELD_SCHEMAS: FieldSchemas<Snapshot> = {
  ...LAST_INCLUDED_FIELD_SCHEMAS,
  lastConfig: v.nullable(lenientConfigurationSchema),
  data: objectSchema<PlainReplicatedState>({
    machine: dictionarySchema(v.string()),
    sessions: sessionsSchema,
  }),
};
