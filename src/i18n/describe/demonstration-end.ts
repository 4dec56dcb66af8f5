import type { DemonstrationEnd } from '../../teaching/bug-lab/demonstration-end.js';
import { phrase } from '../phrases.js';
import { bugPhrase } from './deviations.js';

/** Names the harm at the end of a bug's demonstration, then the bug, and then what correct Raft does instead. */
export const demonstrationEndPhrases = (end: DemonstrationEnd) => [
  phrase(`harm-${end.metric}`, end),
  bugPhrase(end.bug),
  phrase(`unharmed-${end.metric}`, end),
];
