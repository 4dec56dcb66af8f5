import type { HeadlinePhrase } from '../facts.js';
import { zhCapabilityNames } from './capabilities.js';
import { leadership } from './capabilities/leadership.js';
import { members } from './capabilities/members.js';
import { otherRafts } from './capabilities/other-rafts.js';
import { snapshots } from './capabilities/snapshots.js';
import { violations } from './capabilities/violations.js';
import { zhFacts } from './facts.js';
import { chinese } from './grammar.js';
import { zhMistakes } from './mistakes.js';
import { zhSituations } from './situations.js';

/** All texts about facts, situations and violations. A key may be defined in only one of the parts. */
export const zhCaptions = chinese<HeadlinePhrase>()({
  ...zhFacts,
  ...zhSituations,
  ...leadership,
  ...snapshots,
  ...members,
  ...otherRafts,
  ...violations,
  ...zhCapabilityNames,
  ...zhMistakes,
});
