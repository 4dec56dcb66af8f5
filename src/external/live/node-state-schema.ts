import * as v from 'valibot';
import type { LeaderCapabilityState, Timer } from '../../core/raft/node.js';
import type { NodeStepEventState } from '../../core/server/node-step-event.js';
import { dictionarySchema, type SchemaOf } from '../observed/rpc-schemas.js';
import { finiteNumberSchema, naturalNumberSchema, objectSchema } from './schema-helpers.js';
import {
  lenientConfigurationSchema,
  logEntriesSchema,
  membersSchema,
  nodeIdsSchema,
  sessionsSchema,
  SNAPSHOT_FIELD_SCHEMAS,
} from './log-and-snapshot-schemas.js';

const timerSchema: SchemaOf<Timer> = objectSchema({
  deadline: finiteNumberSchema,
  duration: finiteNumberSchema,
  unsure: v.optional(finiteNumberSchema),
});
const indexesSchema = dictionarySchema(naturalNumberSchema);
const logSchema: SchemaOf<NodeStepEventState['log']> = objectSchema({
  length: naturalNumberSchema,
  from: naturalNumberSchema,
  entries: logEntriesSchema,
  start: v.optional(naturalNumberSchema),
  snapshot: v.optional(v.object(SNAPSHOT_FIELD_SCHEMAS)),
});
const candidacySchema: SchemaOf<NonNullable<NodeStepEventState['candidacy']>> = objectSchema({
  term: naturalNumberSchema,
  isTransfer: v.optional(v.literal(true)),
  granted: nodeIdsSchema,
  refused: nodeIdsSchema,
  retryTimer: v.nullable(timerSchema),
});
const capabilityStateSchema: SchemaOf<LeaderCapabilityState> = objectSchema({
  since: finiteNumberSchema,
  heardAt: dictionarySchema(finiteNumberSchema),
  transfer: v.nullable(
    v.object({
      to: v.string(),
      since: finiteNumberSchema,
      until: finiteNumberSchema,
      isTold: v.boolean(),
    }),
  ),
  catchUp: v.optional(
    v.object({
      members: membersSchema,
      learners: nodeIdsSchema,
      round: naturalNumberSchema,
      since: finiteNumberSchema,
      upTo: naturalNumberSchema,
    }),
  ),
  hasYielded: v.boolean(),
  readRound: naturalNumberSchema,
  heardRound: dictionarySchema(naturalNumberSchema),
  reads: v.array(
    v.object({
      call: naturalNumberSchema,
      command: v.string(),
      askedAt: finiteNumberSchema,
      round: naturalNumberSchema,
      readIndex: v.nullable(naturalNumberSchema),
    }),
  ),
});
const leadershipSchema: SchemaOf<NonNullable<NodeStepEventState['leadership']>> = objectSchema({
  beyond: v.optional(capabilityStateSchema),
  nextIndex: indexesSchema,
  matchIndex: indexesSchema,
  heartbeatTimer: v.nullable(timerSchema),
});

const stateFieldsSchema: SchemaOf<NodeStepEventState> = objectSchema({
  currentTerm: naturalNumberSchema,
  votedFor: v.nullable(v.string()),
  log: logSchema,
  commitIndex: naturalNumberSchema,
  lastApplied: naturalNumberSchema,
  leaderId: v.nullable(v.string()),
  electionTimer: v.nullable(timerSchema),
  candidacy: v.nullable(candidacySchema),
  leadership: v.nullable(leadershipSchema),
  leaderHeardAt: v.optional(finiteNumberSchema),
  machine: dictionarySchema(v.string()),
  sessions: v.optional(sessionsSchema),
  firstConfiguration: v.optional(lenientConfigurationSchema),
  paused: v.boolean(),
  down: v.optional(v.boolean()),
  cut: nodeIdsSchema,
});

/**
 * The schema of a node's state. It requires lastApplied ≤ commitIndex ≤ log length, because those entries are read one
 * by one.
 */
export const nodeStateSchema: SchemaOf<NodeStepEventState> = v.pipe(
  stateFieldsSchema,
  v.check(
    ({ lastApplied, commitIndex, log }) => lastApplied <= commitIndex && commitIndex <= log.length,
  ),
);
