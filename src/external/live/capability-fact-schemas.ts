import * as v from 'valibot';
import type { CapabilityFact } from '../../core/raft/capability-facts.js';
import type { SchemaOf } from '../observed/rpc-schemas.js';
import { finiteNumber, naturalNumber } from './schema-helpers.js';
import {
  lenientConfigurationSchema,
  nodeIdsSchema,
  LAST_INCLUDED_FIELDS,
  SESSION_FIELDS,
} from './log-schemas.js';
import { JOINT_QUORUM_FIELDS, factSchema, type RaftFactOfKind } from './fact-schema-helpers.js';

type PreVoteRefused<Reason> = Extract<RaftFactOfKind<'pre-vote-refused'>, { reason: Reason }>;

type SteppedDown<Rule> = Extract<RaftFactOfKind<'stepped-down'>, { rule: Rule }>;

const RECEIVED_SNAPSHOT_FIELDS = {
  rule: v.literal('snapshots'),
  leader: v.string(),
  term: naturalNumber,
  lastIncludedIndex: naturalNumber,
};

/** The fields of each kind of fact that only capabilities cause. */
export const CAPABILITY_FACT_SCHEMAS: {
  readonly [K in CapabilityFact['kind']]: SchemaOf<RaftFactOfKind<K>>;
} = {
  'pre-vote-started': factSchema({
    rule: v.literal('pre-vote'),
    term: naturalNumber,
    currentTerm: naturalNumber,
    waited: finiteNumber,
    asked: naturalNumber,
  }),
  'pre-vote-granted': factSchema({
    rule: v.literal('pre-vote'),
    candidate: v.string(),
    term: naturalNumber,
    resetsTimer: v.optional(v.literal(true)),
  }),
  'pre-vote-refused': v.union([
    factSchema<PreVoteRefused<'stale-term'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('stale-term'),
      candidate: v.string(),
      term: naturalNumber,
      currentTerm: naturalNumber,
    }),
    factSchema<PreVoteRefused<'has-leader'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('has-leader'),
      candidate: v.string(),
      term: naturalNumber,
      leader: v.nullable(v.string()),
      ago: finiteNumber,
    }),
    factSchema<PreVoteRefused<'log-behind'>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('log-behind'),
      candidate: v.string(),
      term: naturalNumber,
      lastLogIndex: naturalNumber,
      lastLogTerm: naturalNumber,
      ownLastLogIndex: naturalNumber,
      ownLastLogTerm: naturalNumber,
    }),
  ]),
  'pre-vote-counted': factSchema({
    ...JOINT_QUORUM_FIELDS,
    rule: v.literal('pre-vote'),
    voter: v.string(),
    granted: v.boolean(),
    term: naturalNumber,
    votes: naturalNumber,
    needed: naturalNumber,
    despite: v.optional(v.literal('as-vote')),
  }),
  'stepped-down': v.union([
    factSchema<SteppedDown<'members'>>({ rule: v.literal('members'), term: naturalNumber }),
    factSchema<SteppedDown<'check-quorum'>>({
      ...JOINT_QUORUM_FIELDS,
      rule: v.literal('check-quorum'),
      term: naturalNumber,
      heard: naturalNumber,
      clusterSize: naturalNumber,
      within: finiteNumber,
    }),
  ]),
  'transfer-started': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    term: naturalNumber,
    missing: naturalNumber,
  }),
  'timeout-now-sent': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    term: naturalNumber,
    despite: v.optional(v.literal('behind')),
  }),
  'timeout-now-ignored': factSchema({
    rule: v.literal('transfer'),
    leader: v.string(),
    term: naturalNumber,
    currentTerm: naturalNumber,
  }),
  'transfer-given-up': factSchema({
    rule: v.literal('transfer'),
    to: v.string(),
    waited: finiteNumber,
  }),
  'read-taken': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    readIndex: naturalNumber,
    asked: naturalNumber,
  }),
  'read-waits': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    term: naturalNumber,
  }),
  'read-confirmed': factSchema({
    ...JOINT_QUORUM_FIELDS,
    rule: v.literal('read-index'),
    command: v.string(),
    readIndex: naturalNumber,
    heard: naturalNumber,
    clusterSize: naturalNumber,
    despite: v.optional(v.picklist(['no-commit-in-term', 'too-few'])),
  }),
  'read-by-lease': factSchema({
    rule: v.literal('lease-reads'),
    command: v.string(),
    readIndex: naturalNumber,
    left: finiteNumber,
    despite: v.optional(v.picklist(['no-commit-in-term', 'has-yielded', 'expired'])),
  }),
  'read-locally': factSchema({
    rule: v.literal('read-index'),
    command: v.string(),
    lastApplied: naturalNumber,
  }),
  'snapshot-taken': factSchema({
    rule: v.literal('snapshots'),
    ...LAST_INCLUDED_FIELDS,
    entries: naturalNumber,
  }),
  'snapshot-sent': factSchema({
    rule: v.literal('snapshots'),
    ...LAST_INCLUDED_FIELDS,
    follower: v.string(),
    nextIndex: naturalNumber,
  }),
  'snapshot-refused': factSchema({ ...RECEIVED_SNAPSHOT_FIELDS, currentTerm: naturalNumber }),
  'snapshot-ignored': factSchema({ ...RECEIVED_SNAPSHOT_FIELDS, commitIndex: naturalNumber }),
  'snapshot-installed': factSchema({
    ...RECEIVED_SNAPSHOT_FIELDS,
    lastIncludedTerm: naturalNumber,
    kept: naturalNumber,
    discarded: naturalNumber,
    despite: v.optional(v.picklist(['old', 'tail-kept', 'tail-deleted'])),
  }),
  'snapshot-acknowledged': factSchema({
    rule: v.literal('snapshots'),
    follower: v.string(),
    matchIndex: naturalNumber,
    before: naturalNumber,
  }),
  'client-registered': factSchema({
    rule: v.literal('sessions'),
    ...SESSION_FIELDS,
    index: naturalNumber,
  }),
  'duplicate-skipped': factSchema({
    rule: v.literal('sessions'),
    ...SESSION_FIELDS,
    index: naturalNumber,
    command: v.string(),
    first: v.nullable(naturalNumber),
  }),
  configured: factSchema({
    rule: v.literal('members'),
    how: v.picklist(['appended', 'received', 'fell-back', 'applied', 'reported']),
    index: naturalNumber,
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
    rounds: naturalNumber,
  }),
  'catch-up-failed': factSchema({
    rule: v.literal('learners'),
    reason: v.picklist(['silent', 'too-slow']),
    learners: nodeIdsSchema,
    rounds: naturalNumber,
  }),
};
