import type { HeadlinePhrase } from '../facts.js';
import { enCapabilityNames } from './capabilities.js';
import { leadership } from './capabilities/leadership.js';
import { members } from './capabilities/members.js';
import { otherRafts } from './capabilities/other-rafts.js';
import { snapshots } from './capabilities/snapshots.js';
import { violations } from './capabilities/violations.js';
import { enFacts } from './facts.js';
import { english } from './grammar.js';
import { enMistakes } from './mistakes.js';
import { enSituations } from './situations.js';

/** All texts about facts, situations and violations. A key may be defined in only one of the parts. */
export const enCaptions = english<HeadlinePhrase>()({
  ...enFacts,
  ...enSituations,
  ...leadership,
  ...snapshots,
  ...members,
  ...otherRafts,
  ...violations,
  ...enCapabilityNames,
  ...enMistakes,
});
