import type { BeyondSaying } from '../../facts.js';
import { enCapabilities } from '../capabilities.js';
import { english } from '../grammar.js';
import { enMistakes } from '../mistakes.js';
import { leadership } from './leadership.js';
import { members } from './members.js';
import { otherRafts } from './other-rafts.js';
import { snapshots } from './snapshots.js';
import { violations } from './violations.js';

export const enBeyond = english<BeyondSaying>()({
  ...enCapabilities,
  ...leadership,
  ...snapshots,
  ...members,
  ...otherRafts,
  ...violations,
  ...enMistakes,
});
