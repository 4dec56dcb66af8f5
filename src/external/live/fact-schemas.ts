import * as v from 'valibot';
import type { RaftFact } from '../../core/raft/facts.js';
import type { SchemaOf } from '../observed/rpc-schemas.js';
import {
  finiteNumberSchema,
  naturalNumberSchema,
  objectSchema,
  variantSchema,
} from './schema-helpers.js';
import { CAPABILITY_FACT_SCHEMAS } from './capability-fact-schemas.js';
import {
  JOINT_QUORUM_FIELD_SCHEMAS,
  factSchema,
  type RaftFactOfKind,
} from './fact-schema-helpers.js';

type VoteRefused<Reason> = Extract<RaftFactOfKind<'vote-refused'>, { reason: Reason }>;
type AppendRefused<Rule> = Extract<RaftFactOfKind<'append-refused'>, { rule: Rule }>;

const vouchedSchema: SchemaOf<{ readonly vouched: number }> = objectSchema({
  vouched: naturalNumberSchema,
});

/** The fields of each kind of fact. */
const FACT_SCHEMAS: { readonly [Kind in RaftFact['kind']]: SchemaOf<RaftFactOfKind<Kind>> } = {
  'election-started': factSchema({
    rule: v.picklist(['followers-2', 'candidates-4', 'pre-vote', 'transfer']),
    term: naturalNumberSchema,
    before: naturalNumberSchema,
    waited: finiteNumberSchema,
    asked: naturalNumberSchema,
  }),
  'votes-requested-again': factSchema({
    rule: v.literal('retry-rpc'),
    term: naturalNumberSchema,
    from: v.array(v.string()),
    isPreVote: v.optional(v.literal(true)),
  }),
  'vote-granted': factSchema({
    rule: v.literal('request-vote-2'),
    candidate: v.string(),
    term: naturalNumberSchema,
    votedFor: v.nullable(v.string()),
    restartsTimer: v.boolean(),
    despite: v.optional(v.picklist(['already-voted', 'log-behind'])),
  }),
  'vote-refused': v.union([
    factSchema<VoteRefused<'stale-term'>>({
      rule: v.literal('request-vote-1'),
      reason: v.literal('stale-term'),
      candidate: v.string(),
      term: naturalNumberSchema,
      currentTerm: naturalNumberSchema,
      resetsTimer: v.optional(v.literal(true)),
    }),
    factSchema<VoteRefused<'has-leader'>>({
      rule: v.literal('check-quorum'),
      reason: v.literal('has-leader'),
      candidate: v.string(),
      term: naturalNumberSchema,
      leader: v.nullable(v.string()),
      ago: finiteNumberSchema,
      resetsTimer: v.optional(v.literal(true)),
      despite: v.optional(v.literal('adopts-term')),
    }),
    factSchema<VoteRefused<'already-voted'>>({
      rule: v.literal('request-vote-2'),
      reason: v.literal('already-voted'),
      candidate: v.string(),
      term: naturalNumberSchema,
      votedFor: v.string(),
      resetsTimer: v.optional(v.literal(true)),
    }),
    factSchema<VoteRefused<'log-behind'>>({
      rule: v.literal('request-vote-2'),
      reason: v.literal('log-behind'),
      candidate: v.string(),
      term: naturalNumberSchema,
      lastLogIndex: naturalNumberSchema,
      lastLogTerm: naturalNumberSchema,
      ownLastLogIndex: naturalNumberSchema,
      ownLastLogTerm: naturalNumberSchema,
      despite: v.optional(v.literal('up-to-date')),
      votedFor: v.optional(v.string()),
      resetsTimer: v.optional(v.literal(true)),
    }),
  ]),
  'vote-counted': factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('candidates-2'),
    voter: v.string(),
    granted: v.boolean(),
    term: naturalNumberSchema,
    votes: naturalNumberSchema,
    needed: naturalNumberSchema,
    again: v.boolean(),
    despite: v.optional(
      v.union([
        v.literal('twice'),
        objectSchema<{ readonly requestTerm: number }>({ requestTerm: naturalNumberSchema }),
      ]),
    ),
  }),
  'became-leader': factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('candidates-2'),
    term: naturalNumberSchema,
    votes: naturalNumberSchema,
    clusterSize: naturalNumberSchema,
    remembers: v.boolean(),
    byTransfer: v.optional(v.literal(true)),
    despite: v.optional(v.picklist(['too-few', 'late-vote'])),
  }),
  'term-adopted': factSchema({
    rule: v.literal('all-servers-2'),
    from: naturalNumberSchema,
    to: naturalNumberSchema,
    role: v.picklist(['follower', 'candidate', 'leader']),
  }),
  'leader-recognised': factSchema({
    rule: v.picklist(['followers-1', 'candidates-3']),
    leader: v.string(),
    term: naturalNumberSchema,
    bySnapshot: v.optional(v.literal(true)),
  }),
  'append-refused': v.union([
    factSchema<AppendRefused<'append-entries-1'>>({
      rule: v.literal('append-entries-1'),
      reason: v.literal('stale-term'),
      leader: v.string(),
      term: naturalNumberSchema,
      currentTerm: naturalNumberSchema,
      resetsTimer: v.optional(v.literal(true)),
    }),
    factSchema<AppendRefused<'append-entries-2'>>({
      rule: v.literal('append-entries-2'),
      reason: v.picklist(['no-entry', 'other-term']),
      leader: v.string(),
      term: naturalNumberSchema,
      prevLogIndex: naturalNumberSchema,
      prevLogTerm: naturalNumberSchema,
      lastLogIndex: naturalNumberSchema,
      ownTerm: v.nullable(naturalNumberSchema),
      conflictIndex: v.optional(naturalNumberSchema),
      reportsLength: v.optional(v.literal(true)),
    }),
  ]),
  'entries-deleted': factSchema({
    rule: v.literal('append-entries-3'),
    from: naturalNumberSchema,
    to: naturalNumberSchema,
    ownTerm: naturalNumberSchema,
    leaderTerm: v.nullable(naturalNumberSchema),
    despite: v.optional(v.picklist(['no-conflict', 'tail-kept'])),
  }),
  'append-accepted': factSchema({
    uncompared: v.optional(v.literal(true)),
    kept: v.optional(naturalNumberSchema),
    leaderCommit: v.optional(naturalNumberSchema),
    rule: v.picklist(['append-entries-2', 'append-entries-4']),
    leader: v.string(),
    term: naturalNumberSchema,
    prevLogIndex: naturalNumberSchema,
    entries: naturalNumberSchema,
    from: naturalNumberSchema,
    stored: naturalNumberSchema,
    despite: v.optional(v.picklist(['no-match', 'stored-already'])),
    snapshot: v.optional(naturalNumberSchema),
  }),
  'heartbeat-sent': factSchema({ rule: v.literal('leaders-1'), term: naturalNumberSchema }),
  'entry-stored': factSchema({
    rule: v.picklist(['leaders-2', 'no-op', 'members']),
    index: naturalNumberSchema,
    term: naturalNumberSchema,
    command: v.string(),
    sent: naturalNumberSchema,
    fullRequests: v.optional(naturalNumberSchema),
    others: naturalNumberSchema,
    despite: v.optional(v.picklist(['other-term', 'transferring'])),
  }),
  'append-acknowledged': factSchema({
    rule: v.literal('leaders-3'),
    follower: v.string(),
    matchIndex: naturalNumberSchema,
    before: naturalNumberSchema,
    confirmed: v.optional(naturalNumberSchema),
    despite: v.optional(v.union([v.picklist(['refused', 'older-term']), vouchedSchema])),
  }),
  'commit-withheld': factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('leaders-4'),
    index: naturalNumberSchema,
    term: naturalNumberSchema,
    command: v.string(),
    currentTerm: naturalNumberSchema,
    copies: naturalNumberSchema,
    clusterSize: naturalNumberSchema,
  }),
  'next-index-lowered': factSchema({
    rule: v.literal('leaders-3'),
    follower: v.string(),
    nextIndex: naturalNumberSchema,
    before: naturalNumberSchema,
    snapshot: v.optional(naturalNumberSchema),
    hint: v.optional(v.picklist(['length', 'shared-term', 'missing-term'])),
    conflictTerm: v.optional(naturalNumberSchema),
  }),
  'rejection-ignored': factSchema({
    rule: v.literal('leaders-3'),
    follower: v.string(),
    prevLogIndex: naturalNumberSchema,
  }),
  committed: factSchema({
    ...JOINT_QUORUM_FIELD_SCHEMAS,
    rule: v.literal('leaders-4'),
    from: naturalNumberSchema,
    to: naturalNumberSchema,
    copies: naturalNumberSchema,
    clusterSize: naturalNumberSchema,
    despite: v.optional(v.picklist(['too-few', 'earlier-term'])),
  }),
  'commit-learned': factSchema({
    rule: v.literal('append-entries-5'),
    from: naturalNumberSchema,
    to: naturalNumberSchema,
    leaderCommit: naturalNumberSchema,
    despite: v.optional(vouchedSchema),
  }),
  applied: factSchema({
    rule: v.literal('all-servers-1'),
    from: naturalNumberSchema,
    to: naturalNumberSchema,
  }),
  'reply-ignored': v.union([
    factSchema<Extract<RaftFactOfKind<'reply-ignored'>, { rule: 'stale-reply' }>>({
      rule: v.literal('stale-reply'),
      reason: v.picklist(['older-term', 'election-over']),
      from: v.string(),
      requestTerm: naturalNumberSchema,
      currentTerm: naturalNumberSchema,
    }),
    factSchema<Extract<RaftFactOfKind<'reply-ignored'>, { rule: 'pre-vote' }>>({
      rule: v.literal('pre-vote'),
      reason: v.literal('asked-already'),
      from: v.string(),
      requestTerm: naturalNumberSchema,
      currentTerm: naturalNumberSchema,
    }),
  ]),
  'not-leader': factSchema({
    rule: v.literal('client-to-leader'),
    leader: v.nullable(v.string()),
    command: v.string(),
    successor: v.optional(v.string()),
  }),
  ...CAPABILITY_FACT_SCHEMAS,
};

/** Accepts known kinds of facts with all fields that their text needs. */
export const raftFactSchema: SchemaOf<RaftFact> = variantSchema<RaftFact>('kind', FACT_SCHEMAS);
