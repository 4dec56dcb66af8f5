/*
 * Decides whether a reason may state a rule of Raft. For example, "A server votes once per term" is not shown while a bug
 * changes the line that checks `votedFor`, or after a crash has cost a server its vote.
 */
import { BUG_EDITS } from '../../core/edits/bugs.js';
import type { EditableLineName } from '../../core/edits/editable-lines.js';
import type { Moment } from '../../core/history/moment.js';
import { COUNTING_LINES } from '../explain/counting-lines.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import { findLastFact } from '../explain/recent-facts.js';
import type { Reason } from './subject-reasons.js';

type Lines = readonly EditableLineName[];

const ONE_VOTE: Lines = ['vote', 'vote-after-yielding', 'election-term', 'disk-vote', 'disk-term'];
const READS: Lines = ['confirms-read', 'leader-contact'];
const NEW_TERM: Lines = ['newer-request', 'newer-reply', 'newer-pre-vote'];
const RETRY: Lines = ['success', 'next-index', 'after-hint'];
const PRE_VOTE: Lines = ['up-to-date', 'hears-leader', 'lease-after-restart'];
const {
  majority: MAJORITY,
  votes: VOTE_COUNT,
  replies: REPLIES,
  logCheck: LOG_CHECK,
  copies: COMMIT,
} = COUNTING_LINES;

/**
 * Maps each reason that states a rule to the lines of Figure 2 that the rule depends on. `all` marks a safety guarantee,
 * which depends on every line and on intact disks.
 */
const LINES_BY_REASON: Partial<Record<Reason['kind'], Lines | 'all'>> = {
  'vote-rule': ONE_VOTE,
  'one-vote': ONE_VOTE,
  'asked-first': ONE_VOTE,
  'voters-rule': [...ONE_VOTE, 'up-to-date'],
  'majority-is-unique': [...ONE_VOTE, ...VOTE_COUNT],
  'empty-log-is-behind': ['up-to-date'],
  'later-log': ['up-to-date'],
  'longer-log': ['up-to-date'],
  'pre-vote-rule': PRE_VOTE,
  'would-vote-because': PRE_VOTE,
  'answer-is-no-vote': ['pre-vote-answer'],
  'is-majority': VOTE_COUNT,
  'count-rule': VOTE_COUNT,
  'support-rule': VOTE_COUNT,
  'majority-voted': VOTE_COUNT,
  'no-majority-within': VOTE_COUNT,
  'all-in-minority': [...VOTE_COUNT, ...COMMIT],
  'majority-remains': MAJORITY,
  'joint-rule': [...VOTE_COUNT, ...REPLIES, 'needs-joint'],
  'two-majorities': [...VOTE_COUNT, ...REPLIES],
  'learners-do-not-count': ['counts-learners'],
  'learners-only-copy': ['counts-learners'],
  'elections-raise-term': [...NEW_TERM, 'election-term'],
  'new-term-rule': NEW_TERM,
  'higher-term-wins': NEW_TERM,
  'reply-of-older-term': ['vote-reply', 'append-reply'],
  'heartbeat-rule': ['append-resets-timer'],
  'heartbeats-prevent-election': ['append-resets-timer', 'heartbeat-interval'],
  'logs-agree': LOG_CHECK,
  'followers-store-rule': LOG_CHECK,
  'needs-snapshot': LOG_CHECK,
  'retry-rule': RETRY,
  'follower-rejected': [...REPLIES, ...RETRY],
  'leader-resends': [...REPLIES, ...RETRY],
  'resends-until-confirmed': [...REPLIES, 'next-index'],
  'outlasts-drop': [...REPLIES, ...COMMIT, 'next-index'],
  'heartbeats-go-on': ['heartbeat-interval'],
  'nothing-new': ['append', 'conflict'],
  'confirmation-rule': REPLIES,
  'follower-said-so': REPLIES,
  'waits-for-majority': COMMIT,
  'awaits-copies': COMMIT,
  'is-own-majority': COMMIT,
  'majority-of-own-term': COMMIT,
  'commits-and-answers': COMMIT,
  'commits-unseen-write': COMMIT,
  'commits-earlier': COMMIT,
  'own-term-rule': ['commit'],
  'entry-from-earlier-term': ['commit'],
  'snapshot-rule': ['snapshot-state', 'snapshot-sessions'],
  'old-snapshot-rule': ['old-snapshot'],
  'read-rule': READS,
  'read-was-confirmed': READS,
  'first-read-rule': ['knows-committed'],
  'handover-rule': ['commands-in-transfer'],
  'overwrites-uncommitted': 'all',
  'overwritten-too': 'all',
  'older-write-lost': 'all',
  'older-writes-lost': 'all',
  'older-write-committed': 'all',
  'older-writes-committed': 'all',
  'each-waits-for-write': 'all',
  'waits-for-new-write': 'all',
  'next-marks-it': 'all',
  'was-on-majority': 'all',
  'commit-forgotten': 'all',
  'commit-unknown': 'all',
  'no-op-settles': 'all',
  'write-is-safe': 'all',
};

/** Lists the lines that are edited now, or were when a server deviated. A lost term or vote counts as an edit too. */
function listBreakableLines(moment: Moment): Lines {
  const { edits, oddities, preset } = moment.world;
  const bugEdits = Object.values(oddities.mistakes).map((bug) => BUG_EDITS[bug]);
  const hasLostVote =
    preset === 'memory-only' ||
    findLastFact(
      moment,
      (fact) =>
        fact.kind === 'wiped' ||
        (fact.kind === 'killed' &&
          fact.loses.some((part) => part === 'currentTerm' || part === 'votedFor')),
    ) !== null;
  return [
    ...moment.deviations.lines,
    ...([edits, ...bugEdits].flatMap(Object.keys) as EditableLineName[]),
    ...(hasLostVote ? (['disk-vote'] as const) : []),
  ];
}

/** Returns false if a reason states a rule that a bug, an edit or a lost disk can break in this run. */
export function isRuleIntact(kind: Reason['kind'], moment: Moment): boolean {
  const needed = LINES_BY_REASON[kind];
  if (needed === undefined) return true;
  if (needed === 'all') return moment.deviations.lines.length === 0 && areCommitsSafe(moment);
  const broken = listBreakableLines(moment);
  return !needed.some((line) => broken.includes(line));
}
