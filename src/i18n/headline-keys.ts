import type { enActionHeadlines } from './en/headlines/actions.js';
import type { enBriefHeadlines } from './en/headlines/brief.js';
import type { enElectionCauseHeadlines } from './en/headlines/election-causes.js';
import type { enEpisodeNoteHeadlines } from './en/headlines/episode-notes.js';
import type { enEventHeadlines } from './en/headlines/events.js';
import type { enFactHeadlines } from './en/headlines/facts.js';
import type { enLeadershipHeadlines } from './en/headlines/leadership.js';
import type { enMembershipHeadlines } from './en/headlines/members.js';
import type { enOutcomeHeadlines } from './en/headlines/outcomes.js';
import type { enSideEffectHeadlines } from './en/headlines/side-effects.js';
import type { enSituationHeadlines } from './en/headlines/situations.js';
import type { enSnapshotHeadlines } from './en/headlines/snapshots.js';
import type { enSpanHeadlines } from './en/headlines/spans.js';
import type { Phrase } from './phrases.js';

/**
 * The key of a headline's sentence that code may compare. It comes from the English texts, because the functions that
 * choose phrases cannot import the union of their own results.
 */
export type HeadlineKey =
  | keyof typeof enActionHeadlines
  | keyof typeof enBriefHeadlines
  | keyof typeof enElectionCauseHeadlines
  | keyof typeof enEpisodeNoteHeadlines
  | keyof typeof enEventHeadlines
  | keyof typeof enFactHeadlines
  | keyof typeof enLeadershipHeadlines
  | keyof typeof enMembershipHeadlines
  | keyof typeof enOutcomeHeadlines
  | keyof typeof enSideEffectHeadlines
  | keyof typeof enSituationHeadlines
  | keyof typeof enSnapshotHeadlines
  | keyof typeof enSpanHeadlines;

/** Returns a test for phrases with one of these keys. A renamed key is then a type error. */
export function hasKeyIn(keys: readonly HeadlineKey[]): (phrase: Phrase) => boolean {
  const known = new Set<string>(keys);
  return ({ text }) => known.has(text);
}
