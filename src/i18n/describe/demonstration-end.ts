import type { DemonstrationEnd } from '../../teaching/bug-lab/demonstration-end.js';
import { phrase } from '../phrases.js';

/** Names the harm at the end of a bug's demonstration, and then the bug with what correct Raft does instead. */
export const demonstrationEndPhrases = (end: DemonstrationEnd) => [
  phrase(`harm-${end.metric}`, end),
  phrase(`unharmed-${end.metric}`, { ...end, bug: phrase(end.bug) }),
];
