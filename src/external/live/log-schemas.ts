import * as v from 'valibot';
import type { Configuration, TargetMembers } from '../../core/raft/configuration.js';
import type { Entry, Snapshot } from '../../core/raft/log.js';
import type { SessionsByClient, ReplicatedState } from '../../core/server/replicated-state.js';
import { recordSchema, type SchemaOf } from '../observed/rpc-schemas.js';
import { naturalNumber, objectSchema, type FieldSchemas } from './schema-helpers.js';

/* Schemas for the contents of a log, which appear in states, messages and facts. */

export const nodeIdsSchema = v.array(v.string());

const NON_VOTER_FIELDS = {
  learners: nodeIdsSchema,
  addresses: v.optional(recordSchema(v.string())),
};

export const membersSchema: SchemaOf<TargetMembers> = objectSchema({
  voters: nodeIdsSchema,
  ...NON_VOTER_FIELDS,
});

export const lenientConfigurationSchema: SchemaOf<Configuration> = objectSchema({
  voters: v.pipe(v.array(nodeIdsSchema), v.minLength(1), v.maxLength(2)),
  ...NON_VOTER_FIELDS,
});

export const SESSION_FIELDS = { client: v.string(), sequence: naturalNumber };

export const logEntriesSchema = v.array(
  objectSchema<Entry>({
    term: naturalNumber,
    command: v.string(),
    session: v.optional(v.object(SESSION_FIELDS)),
    configuration: v.optional(lenientConfigurationSchema),
  }),
);

export const sessionsSchema: SchemaOf<SessionsByClient> = recordSchema(
  v.object({
    sequence: naturalNumber,
    index: naturalNumber,
    term: naturalNumber,
    result: v.nullable(v.string()),
  }),
);

export const LAST_INCLUDED_FIELDS = {
  lastIncludedIndex: naturalNumber,
  lastIncludedTerm: naturalNumber,
};

export const SNAPSHOT_FIELDS: FieldSchemas<Snapshot> = {
  ...LAST_INCLUDED_FIELDS,
  lastConfig: v.nullable(lenientConfigurationSchema),
  data: objectSchema<ReplicatedState>({
    machine: recordSchema(v.string()),
    sessions: sessionsSchema,
  }),
};
