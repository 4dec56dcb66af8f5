import type { EditableLineName } from '../core/edits/editable-lines.js';
import type { HeadlinePhrase } from './format-headlines.js';
import type { PhraseTemplates } from './phrases.js';

type Lines = readonly EditableLineName[];

const ONE_VOTE: Lines = ['vote', 'vote-after-yielding', 'election-term', 'disk-vote', 'disk-term'];
const MAJORITY: Lines = ['majority', 'counts-learners', 'both-majorities', 'outsider-counts'];
const VOTE_COUNT: Lines = [...MAJORITY, 'count-vote', 'vote-reply', 'pre-vote-answer'];
const REPLIES: Lines = ['success', 'match-index', 'append-reply', 'first-match'];
const LOG_CHECK: Lines = ['checked', 'log-matches'];
const READS: Lines = ['confirms-read', 'leader-contact'];

/** The editable lines that determine whether a leader has counted enough real copies to commit. */
const COMMIT_LINES: Lines = [...MAJORITY, ...REPLIES, ...LOG_CHECK, 'append', 'commit'];

/** Returns true if editing these lines can make a leader commit without the copies that Raft requires. */
export const mayMiscountCopies = (lines: Lines): boolean =>
  lines.some((line) => COMMIT_LINES.includes(line));

/** Returns true if editing these lines can make a candidate win without the votes that Raft requires. */
export const mayMiscountVotes = (lines: Lines): boolean =>
  lines.some((line) => VOTE_COUNT.includes(line));

/**
 * Maps each text that states a Raft rule to the lines of Figure 2 that the rule depends on. Editing one of those lines
 * can make the text false. `all` marks a text that depends on every line, such as a safety guarantee.
 */
const LINES_BY_RULE = {
  'vote-rule': [...ONE_VOTE, 'up-to-date', 'lease-after-restart'],
  'one-vote': ONE_VOTE,
  'last-term-rule': ['up-to-date'],
  'later-log': ['up-to-date'],
  'longer-log': ['up-to-date'],
  'log-length-rule': ['up-to-date'],
  'pre-vote-rule': ['up-to-date', 'hears-leader', 'lease-after-restart'],
  'answer-is-no-vote': ['pre-vote-answer'],
  'is-majority': VOTE_COUNT,
  'deciding-vote': VOTE_COUNT,
  'count-rule': VOTE_COUNT,
  'all-in-minority': [...VOTE_COUNT, ...COMMIT_LINES],
  'support-rule': VOTE_COUNT,
  'heartbeat-rule': ['append-resets-timer'],
  'majority-voted': VOTE_COUNT,
  'joint-rule': [...VOTE_COUNT, ...REPLIES, 'needs-joint'],
  'learners-do-not-count': ['counts-learners'],
  'learners-only-copy': ['counts-learners'],
  'old-term-rule': ['stale'],
  'elections-raise-term': ['newer-request', 'newer-reply', 'election-term'],
  'new-term-rule': ['newer-request', 'newer-reply', 'newer-pre-vote'],
  'reply-of-older-term': ['vote-reply', 'append-reply'],
  'heartbeats-prevent-election': ['append-resets-timer', 'heartbeat-interval'],
  'cannot-depose': ['adopts-ignored-term'],
  'logs-agree': LOG_CHECK,
  'mismatch-rule': LOG_CHECK,
  'needs-snapshot': LOG_CHECK,
  'retry-rule': ['success', 'next-index', 'after-hint'],
  'leader-resends': [...REPLIES, 'next-index', 'after-hint'],
  'nothing-new': ['append', 'conflict'],
  'confirmation-rule': REPLIES,
  'follower-said-so': REPLIES,
  'deciding-copy': COMMIT_LINES,
  'waits-for-majority': COMMIT_LINES,
  'resends-until-confirmed': [...REPLIES, 'next-index'],
  'follower-rejected': REPLIES,
  'commit-rule': COMMIT_LINES,
  'majority-of-own-term': COMMIT_LINES,
  applied: COMMIT_LINES,
  'commits-earlier': COMMIT_LINES,
  'earlier-entries-rule': COMMIT_LINES,
  'own-term-rule': ['commit'],
  'entry-from-earlier-term': ['commit'],
  'snapshot-rule': ['snapshot-state', 'snapshot-sessions'],
  'old-snapshot-rule': ['old-snapshot'],
  'read-rule': READS,
  'read-was-confirmed': READS,
  'first-read-rule': ['knows-committed'],
  'session-rule': ['duplicate', 'records-session', 'snapshot-sessions'],
  'handover-rule': ['commands-in-transfer'],
  'takes-no-commands': ['commands-in-transfer'],
  'overwrite-rule': 'all',
  'winner-has-committed': 'all',
  'write-is-safe': 'all',
} as const satisfies Partial<Record<HeadlinePhrase['text'], Lines | 'all'>>;

/** Returns the page's texts, blanking each statement of a rule that edits to these lines could make false. */
export function withoutBrokenRules<Words extends { readonly facts: PhraseTemplates }>(
  words: Words,
  lines: Lines,
): Words {
  if (lines.length === 0) return words;
  const blanks = Object.entries<Lines | 'all'>(LINES_BY_RULE)
    .filter(([, needed]) => needed === 'all' || needed.some((line) => lines.includes(line)))
    .map(([key]) => [key, ''] as const);
  const texts = { ...words.facts.texts, ...Object.fromEntries(blanks) };
  return { ...words, facts: { ...words.facts, texts } };
}
