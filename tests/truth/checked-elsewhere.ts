/* The headline's sentences that `truth.test.ts` leaves to another test, because they need more than one event. */
import type { HeadlinePhrase } from '../../src/i18n/format-headlines.js';

/** `timer-results.test.ts` */
export const TIMER_REASONS = [
  'reset-comes-first',
  'reset-came-first',
  'reset-before-crash',
  'reset-prevents-election',
  'won-unopposed',
  'timed-out-together',
  'timed-out-close',
  'timed-out-before',
  'request-came-first',
  'first-but-slower',
] as const;

/** `free-play/free-play.test.ts` */
const CYCLE_KEYS = [
  'depose-each-other',
  'keeps-forcing-elections',
  'followers-force-elections',
  'each-is-cut-off',
  'each-hears-late',
  'again-by-cut-link',
  'again-by-fast-clock',
  'again-by-slow-clock',
  'again-by-lost-heartbeat',
  'again-by-slow-heartbeat',
  'again-by-rare-heartbeats',
  'elections-raise-term',
] as const;

/** `lost-election.test.ts` and `spans/rounds.test.ts` */
const LOSS_KEYS = [
  'not-elected',
  'another-leads',
  'pre-vote-failed',
  'pre-vote-stalled',
  'cannot-win',
  'cannot-win-for-now',
  'may-still-win',
  'lost-log-behind',
  'lost-has-leader',
  'lost-already-voted',
  'lost-stale-term',
  'lost-later-term',
  'lost-no-replies',
  'lost-no-majority',
  'lost-too-few-votes',
] as const;

/** `deviations.test.ts` */
const BUG_KEYS = ['bug-is'] as const;

/** `values.test.ts` */
const VALUES_KEYS = ['applies-and-changes', 'also-applies'] as const;

export const CHECKED_ELSEWHERE: readonly string[] = [
  ...TIMER_REASONS,
  ...CYCLE_KEYS,
  ...LOSS_KEYS,
  ...BUG_KEYS,
  ...VALUES_KEYS,
] satisfies readonly HeadlinePhrase['text'][];
