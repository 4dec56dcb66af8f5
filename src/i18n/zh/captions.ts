import type { HeadlinePhrase } from '../facts.js';
import { zhCapabilityNames } from './capabilities.js';
import { zhLeadershipHeadlines } from './capabilities/leadership.js';
import { zhMembershipHeadlines } from './capabilities/members.js';
import { zhBugAndRealNodeHeadlines } from './capabilities/other-rafts.js';
import { zhSnapshotHeadlines } from './capabilities/snapshots.js';
import { zhViolationHeadlines } from './capabilities/violations.js';
import { zhFactHeadlines } from './facts.js';
import { defineChineseTexts } from './grammar.js';
import { zhBugNames } from './mistakes.js';
import { zhSituationHeadlines } from './situations.js';

/** All texts about facts, situations and violations. A key may be defined in only one of the parts. */
export const zhHeadlines = defineChineseTexts<HeadlinePhrase>()({
  ...zhFactHeadlines,
  ...zhSituationHeadlines,
  ...zhLeadershipHeadlines,
  ...zhSnapshotHeadlines,
  ...zhMembershipHeadlines,
  ...zhBugAndRealNodeHeadlines,
  ...zhViolationHeadlines,
  ...zhCapabilityNames,
  ...zhBugNames,
});
