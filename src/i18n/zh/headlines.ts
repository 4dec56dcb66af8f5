import type { HeadlinePhrase } from '../format-headlines.js';
import { zhCapabilityNames } from './capability-names.js';
import { zhLeadershipHeadlines } from './headlines/leadership.js';
import { zhMembershipHeadlines } from './headlines/members.js';
import { zhBugAndRealNodeHeadlines } from './headlines/bugs-and-real-nodes.js';
import { zhDeviationHeadlines } from './headlines/deviations.js';
import { zhPanicHeadlines } from './headlines/panics.js';
import { zhSnapshotHeadlines } from './headlines/snapshots.js';
import { zhViolationHeadlines } from './headlines/violations.js';
import { zhBriefHeadlines } from './headlines/brief.js';
import { zhEventHeadlines } from './headlines/events.js';
import { zhFactHeadlines } from './headlines/facts.js';
import { defineChineseTemplates } from './grammar.js';
import { zhBugNames } from './bug-names.js';
import { zhActionHeadlines } from './headlines/actions.js';
import { zhShownOutcomeHeadlines } from './headlines/shown-outcomes.js';
import { zhOpeningHeadlines } from './headlines/openings.js';
import { zhOutcomeHeadlines } from './headlines/outcomes.js';
import { zhSpanHeadlines } from './headlines/spans.js';
import { zhSituationHeadlines } from './headlines/situations.js';
import { zhReasons } from './reasons.js';

/** All texts about facts, situations and violations. A key may be defined in only one of the parts. */
export const zhHeadlines = defineChineseTemplates<HeadlinePhrase>()({
  ...zhFactHeadlines,
  ...zhEventHeadlines,
  ...zhSpanHeadlines,
  ...zhBriefHeadlines,
  ...zhSituationHeadlines,
  ...zhActionHeadlines,
  ...zhShownOutcomeHeadlines,
  ...zhOpeningHeadlines,
  ...zhOutcomeHeadlines,
  ...zhLeadershipHeadlines,
  ...zhSnapshotHeadlines,
  ...zhMembershipHeadlines,
  ...zhBugAndRealNodeHeadlines,
  ...zhDeviationHeadlines,
  ...zhPanicHeadlines,
  ...zhViolationHeadlines,
  ...zhReasons,
  ...zhCapabilityNames,
  ...zhBugNames,
});
