import * as v from 'valibot';
import type { RaftFact } from '../../core/raft/facts.js';
import type { OldVotersTallyField } from '../../core/raft/quorum.js';
import type { SchemaOf } from '../observed/rpc-schemas.js';
import { naturalNumberSchema, objectSchema, type FieldSchemas } from './schema-helpers.js';

export type RaftFactOfKind<Kind extends RaftFact['kind']> = Extract<RaftFact, { kind: Kind }>;

/** The schema of a fact: its own fields, and those that all facts have. */
export function factSchema<Fact extends RaftFact>(
  ownFields: NoInfer<FieldSchemas<Omit<Fact, 'kind' | 'node'>>>,
): SchemaOf<Fact> {
  return objectSchema<Fact>({
    kind: v.string(),
    node: v.string(),
    ...ownFields,
  } as unknown as FieldSchemas<Fact>);
}

/** The optional quorum fields of facts in a cluster whose members can change. */
export const JOINT_QUORUM_FIELD_SCHEMAS: FieldSchemas<OldVotersTallyField> = {
  old: v.optional(
    v.object({
      count: naturalNumberSchema,
      needed: naturalNumberSchema,
      size: naturalNumberSchema,
    }),
  ),
  ofVoters: v.optional(v.literal(true)),
};
