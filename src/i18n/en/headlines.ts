import type { HeadlinePhrase } from '../format-headlines.js';
import { enCapabilityNames } from './capability-names.js';
import { enLeadershipHeadlines } from './headlines/leadership.js';
import { enMembershipHeadlines } from './headlines/members.js';
import { enBugAndRealNodeHeadlines } from './headlines/bugs-and-real-nodes.js';
import { enDeviationHeadlines } from './headlines/deviations.js';
import { enPanicHeadlines } from './headlines/panics.js';
import { enSnapshotHeadlines } from './headlines/snapshots.js';
import { enViolationHeadlines } from './headlines/violations.js';
import { enBriefHeadlines } from './headlines/brief.js';
import { enEventHeadlines } from './headlines/events.js';
import { enFactHeadlines } from './headlines/facts.js';
import { defineEnglishTemplates } from './grammar.js';
import { enBugNames } from './bug-names.js';
import { enActionHeadlines } from './headlines/actions.js';
import { enShownOutcomeHeadlines } from './headlines/shown-outcomes.js';
import { enOpeningHeadlines } from './headlines/openings.js';
import { enOutcomeHeadlines } from './headlines/outcomes.js';
import { enSpanHeadlines } from './headlines/spans.js';
import { enSituationHeadlines } from './headlines/situations.js';
import { enReasons } from './reasons.js';

/**
 * The English headline templates, merged into one catalog. Keys must be unique across the merged objects, because a
 * duplicate would overwrite the earlier template.
 */
export const enHeadlines = defineEnglishTemplates<HeadlinePhrase>()({
  ...enFactHeadlines,
  ...enEventHeadlines,
  ...enSpanHeadlines,
  ...enBriefHeadlines,
  ...enSituationHeadlines,
  ...enActionHeadlines,
  ...enShownOutcomeHeadlines,
  ...enOpeningHeadlines,
  ...enOutcomeHeadlines,
  ...enLeadershipHeadlines,
  ...enSnapshotHeadlines,
  ...enMembershipHeadlines,
  ...enBugAndRealNodeHeadlines,
  ...enDeviationHeadlines,
  ...enPanicHeadlines,
  ...enViolationHeadlines,
  ...enReasons,
  ...enCapabilityNames,
  ...enBugNames,
});
