import type { BeyondSaying } from '../../facts.js';
import { zhCapabilities } from '../capabilities.js';
import { chinese } from '../grammar.js';
import { zhMistakes } from '../mistakes.js';
import { leadership } from './leadership.js';
import { members } from './members.js';
import { otherRafts } from './other-rafts.js';
import { snapshots } from './snapshots.js';
import { violations } from './violations.js';

export const zhBeyond = chinese<BeyondSaying>()({
  ...zhCapabilities,
  ...leadership,
  ...snapshots,
  ...members,
  ...otherRafts,
  ...violations,
  ...zhMistakes,
});
