import { MAX_TERM } from '../raft/term-and-role-changes.js';

/** Limits for a document. Times in ms; ranges include both ends. */
export const RUN_FILE_LIMITS = {
  /** For all branches together, with shared events counted once. */
  events: 10_000_000,
  /** For all branches together, and for the agenda. */
  actions: 10_000,
  branches: 200,
  /** For a term on a node's disk. */
  term: MAX_TERM,
  /** For entries on a node's disk. */
  entries: 1000,
  /** Characters of a name. */
  characters: 200,
  /** For the number of a message. */
  exchange: 1e9,
  /** Keeps sums of times within safe integers. */
  time: 1e11,
  speed: [1 / 1000, 20],
} as const;
