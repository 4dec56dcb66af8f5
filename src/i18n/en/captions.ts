import type { HeadlinePhrase } from '../facts.js';
import { enCapabilityNames } from './capabilities.js';
import { enLeadershipHeadlines } from './capabilities/leadership.js';
import { enMembershipHeadlines } from './capabilities/members.js';
import { enBugAndRealNodeHeadlines } from './capabilities/other-rafts.js';
import { enSnapshotHeadlines } from './capabilities/snapshots.js';
import { enViolationHeadlines } from './capabilities/violations.js';
import { enFactHeadlines } from './facts.js';
import { defineEnglishTexts } from './grammar.js';
import { enBugNames } from './mistakes.js';
import { enSituationHeadlines } from './situations.js';

/** All texts about facts, situations and violations. A key may be defined in only one of the parts. */
export const enHeadlines = defineEnglishTexts<HeadlinePhrase>()({
  ...enFactHeadlines,
  ...enSituationHeadlines,
  ...enLeadershipHeadlines,
  ...enSnapshotHeadlines,
  ...enMembershipHeadlines,
  ...enBugAndRealNodeHeadlines,
  ...enViolationHeadlines,
  ...enCapabilityNames,
  ...enBugNames,
});
