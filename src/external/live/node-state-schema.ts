import * as v from 'valibot';
import type { KvState } from '../../core/kv/machine.js';
import type { LeaderCapabilityState, Timer } from '../../core/raft/node.js';
import type { StreamNodeState } from '../../core/server/event-stream.js';
import { recordSchema, type SchemaOf } from '../observed/rpc-schemas.js';
import { finiteNumber, naturalNumber, objectSchema } from './schema-helpers.js';
import {
  lenientConfigurationSchema,
  logEntriesSchema,
  membersSchema,
  nodeIdsSchema,
  sessionsSchema,
  SNAPSHOT_FIELDS,
} from './log-schemas.js';

const timerSchema: SchemaOf<Timer> = objectSchema({
  deadline: finiteNumber,
  duration: finiteNumber,
  unsure: v.optional(finiteNumber),
});
const indexesSchema = recordSchema(naturalNumber);
const logSchema: SchemaOf<StreamNodeState['log']> = objectSchema({
  length: naturalNumber,
  from: naturalNumber,
  entries: logEntriesSchema,
  start: v.optional(naturalNumber),
  snapshot: v.optional(v.object(SNAPSHOT_FIELDS)),
});
const candidacySchema: SchemaOf<NonNullable<StreamNodeState['candidacy']>> = objectSchema({
  term: v.optional(naturalNumber),
  isTransfer: v.optional(v.literal(true)),
  granted: nodeIdsSchema,
  refused: nodeIdsSchema,
  retryTimer: v.nullable(timerSchema),
});
const capabilityStateSchema: SchemaOf<LeaderCapabilityState> = objectSchema({
  since: finiteNumber,
  heardAt: recordSchema(finiteNumber),
  transfer: v.nullable(
    v.object({ to: v.string(), since: finiteNumber, until: finiteNumber, isTold: v.boolean() }),
  ),
  catchUp: v.optional(
    v.object({
      members: membersSchema,
      learners: nodeIdsSchema,
      round: naturalNumber,
      since: finiteNumber,
      upTo: naturalNumber,
    }),
  ),
  hasYielded: v.boolean(),
  reads: v.array(
    v.object({
      call: naturalNumber,
      command: v.string(),
      askedAt: finiteNumber,
      readIndex: v.nullable(naturalNumber),
    }),
  ),
});
const leadershipSchema: SchemaOf<NonNullable<StreamNodeState['leadership']>> = objectSchema({
  beyond: v.optional(capabilityStateSchema),
  nextIndex: indexesSchema,
  matchIndex: indexesSchema,
  heartbeatTimer: v.nullable(timerSchema),
});
const machineSchema: SchemaOf<KvState> = recordSchema(v.string());

const stateFieldsSchema: SchemaOf<StreamNodeState> = objectSchema({
  currentTerm: naturalNumber,
  votedFor: v.nullable(v.string()),
  log: logSchema,
  commitIndex: naturalNumber,
  lastApplied: naturalNumber,
  leaderId: v.nullable(v.string()),
  electionTimer: v.nullable(timerSchema),
  candidacy: v.nullable(candidacySchema),
  leadership: v.nullable(leadershipSchema),
  leaderHeardAt: v.optional(finiteNumber),
  machine: machineSchema,
  sessions: v.optional(sessionsSchema),
  firstConfiguration: v.optional(lenientConfigurationSchema),
  paused: v.boolean(),
  down: v.optional(v.boolean()),
  cut: nodeIdsSchema,
});

/** Applied entries must be committed, and committed ones must be in the log, because they are processed one by one. */
export const nodeStateSchema: SchemaOf<StreamNodeState> = v.pipe(
  stateFieldsSchema,
  v.check(
    ({ lastApplied, commitIndex, log }) => lastApplied <= commitIndex && commitIndex <= log.length,
  ),
);
