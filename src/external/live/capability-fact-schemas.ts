import * as v from 'valibot';
import type { CapabilityFact } from '../../core/raft/capability-facts.js';
import type { SchemaOf } from '../observed/rpc-schemas.js';
import { finiteNumberSchema, naturalNumberSchema } from './schema-helpers.js';
import {
  lenientConfigurationSchema,
  nodeIdsSchema,
  LAST_INCLUDED_FIELD_SCHEMAS,
  SESSION_FIELD_SCHEMAS,
} from './log-and-snapshot-schemas.js';
import {
  JOINT_QUORUM_FIELD_SCHEMAS,
  factSchema,
  type RaftFactOfKind,
} from './fact-schema-helpers.js';

type PreVoteRefused<Reason> = Extract<RaftFactOfKind<'pre-vote-refused'>, { reason: Reason }>;

type SteppedDown<Rule> = Extract<RaftFactOfKind<'stepped-down'>, { rule: Rule }>;

const RECEIVED_SNAPSHOT_FIELDS = {
  rule: v.literal('snapshots'),
  leader: v.string(),
  term: naturalNumberSchema,
  lastIncludedIndex: naturalNumberSchema,
};

/** The fields of each kind of fact that only capabilities cause. */
export const CAPABILITY_FACT_SCHEMAS: {
  readonly [K in CapabilityFact['kind']]: SchemaOf<RaftFactOfKind<K>>;
} = {
  'pre-vote-started': factSchema({
    rule: v.literal('pre-vote'),
    term: naturalNumberSchema,
    currentTerm: naturalNumberSchema,
    waited: finiteNumberSchema,
    asked: naturalNumberSchema,
  }),
  'pre-vote-granted': factSchema({
    rule: v.literal('pre-vote'),
    candidate: v.string(),
    term: naturalNumberSchema,
    resetsTimer: v.optional(v.literal(true)),
    despite: v.optional(v.literal('has-leader')),
  }),
  'pre-vote-refused': v.union([
    factSchema<PreVoteRefused<'stale-term'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('stale-term'),
      candidate: v.string(),
      term: naturalNumberSchema,
      currentTerm: naturalNumberSchema,
    }),
    factSchema<PreVoteRefused<'has-leader'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('has-leader'),
      candidate: v.string(),
      term: naturalNumberSchema,
      leader: v.nullable(v.string()),
      ago: finiteNumberSchema,
    }),
    factSchema<PreVoteRefused<'log-behind'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('log-behind'),
      candidate: v.string(),
      term: naturalNumberSchema,
      lastLogIndex: naturalNumberSchema,
      lastLogTerm: naturalNumberSchema,
      ownLastLogIndex: naturalNumberSchema,
      ownLastLogTerm: naturalNumberSchema,
    }),
  ]),
  'pre-vote-counted': factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('pre-vote'),
    voter: v.string(),
    granted: v.boolean(),
    term: naturalNumberSchema,
    votes: naturalNumberSchema,
    needed: naturalNumberSchema,
    despite: v.optional(v.literal('as-vote')),
  }),
  'stepped-down': v.union([
    factSchema<SteppedDown<'members'>>({ rule: v.literal('members'), term: naturalNumberSchema }),
    factSchema<SteppedDown<'check-quorum'>>({
      ...JOINT_QUORUM_FIELD_SCHEMAS,
      rule: v.literal('check-quorum'),
      term: naturalNumberSchema,
      heard: naturalNumberSchema,
      clusterSize: naturalNumberSchema,
      within: finiteNumberSchema,
    }),
  ]),
  'transfer-started': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    term: naturalNumberSchema,
    missing: naturalNumberSchema,
  }),
  'timeout-now-sent': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    term: naturalNumberSchema,
    despite: v.optional(v.literal('behind')),
  }),
  'timeout-now-ignored': factSchema({
    rule: v.literal('transfer'),
    leader: v.string(),
    term: naturalNumberSchema,
    currentTerm: naturalNumberSchema,
  }),
  'transfer-given-up': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    waited: finiteNumberSchema,
    stepsDown: v.optional(v.literal(true)),
  }),
  'read-taken': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    readIndex: naturalNumberSchema,
    asked: naturalNumberSchema,
    noLease: v.optional(v.picklist(['has-yielded', 'expired'])),
  }),
  'read-waits': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    term: naturalNumberSchema,
  }),
  'read-confirmed': factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('read-index'),
    command: v.string(),
    readIndex: naturalNumberSchema,
    heard: naturalNumberSchema,
    clusterSize: naturalNumberSchema,
    despite: v.optional(v.picklist(['no-commit-in-term', 'too-few'])),
  }),
  'read-by-lease': factSchema({
    rule: v.literal('lease-reads'),
    command: v.string(),
    readIndex: naturalNumberSchema,
    left: finiteNumberSchema,
    despite: v.optional(v.picklist(['no-commit-in-term', 'has-yielded', 'expired'])),
  }),
  'read-locally': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    lastApplied: naturalNumberSchema,
  }),
  'snapshot-taken': factSchema({
    rule: v.literal('snapshots'),
    ...LAST_INCLUDED_FIELD_SCHEMAS,
    entries: naturalNumberSchema,
  }),
  'snapshot-sent': factSchema({
    rule: v.literal('snapshots'),
    ...LAST_INCLUDED_FIELD_SCHEMAS,
    follower: v.string(),
    nextIndex: v.nullable(naturalNumberSchema),
  }),
  'snapshot-refused': factSchema({ ...RECEIVED_SNAPSHOT_FIELDS, currentTerm: naturalNumberSchema }),
  'snapshot-ignored': factSchema({ ...RECEIVED_SNAPSHOT_FIELDS, commitIndex: naturalNumberSchema }),
  'snapshot-installed': factSchema({
    ...RECEIVED_SNAPSHOT_FIELDS,
    lastIncludedTerm: naturalNumberSchema,
    kept: naturalNumberSchema,
    discarded: naturalNumberSchema,
    despite: v.optional(v.picklist(['old', 'tail-kept', 'tail-deleted'])),
  }),
  'snapshot-acknowledged': factSchema({
    rule: v.literal('snapshots'),
    follower: v.string(),
    matchIndex: naturalNumberSchema,
    before: naturalNumberSchema,
  }),
  'client-registered': factSchema({
    rule: v.literal('sessions'),
    ...SESSION_FIELD_SCHEMAS,
    index: naturalNumberSchema,
  }),
  'duplicate-skipped': factSchema({
    rule: v.literal('sessions'),
    ...SESSION_FIELD_SCHEMAS,
    index: naturalNumberSchema,
    command: v.string(),
    first: v.nullable(naturalNumberSchema),
  }),
  configured: factSchema({
    rule: v.literal('members'),
    how: v.picklist(['appended', 'received', 'fell-back', 'applied', 'reported']),
    index: naturalNumberSchema,
    configuration: lenientConfigurationSchema,
    before: lenientConfigurationSchema,
  }),
  'configuration-refused': factSchema({
    rule: v.literal('members'),
    reason: v.picklist([
      'not-leader',
      'no-voters',
      'named-twice',
      'no-learners',
      'fixed-voters',
      'transferring',
      'under-way',
      'unchanged',
      'too-many',
      'no-commit-in-term',
    ]),
  }),
  'catch-up-started': factSchema({ rule: v.literal('learners'), learners: nodeIdsSchema }),
  'caught-up': factSchema({
    rule: v.literal('learners'),
    learners: nodeIdsSchema,
    rounds: naturalNumberSchema,
  }),
  'catch-up-failed': factSchema({
    rule: v.literal('learners'),
    reason: v.picklist(['silent', 'too-slow', 'stepped-down']),
    learners: nodeIdsSchema,
    rounds: naturalNumberSchema,
  }),
};
