import { MAX_TERM } from '../raft/term-and-role-changes.js';

/** Limits for a document. Times in ms; ranges include both ends. */
export const RUN_FILE_LIMITS = {
  /** The maximum number of events in all branches together, with shared events counted once. */
  events: 10_000_000,
  /** The maximum number of actions in all branches together. The same limit applies to scripted commands. */
  actions: 10_000,
  branches: 200,
  /** The highest term on a node's disk. */
  term: MAX_TERM,
  /** The maximum number of entries on a node's disk. */
  entries: 1000,
  /** The maximum length of a name. */
  characters: 200,
  /** The highest exchange id. */
  exchange: 1e9,
  /** The latest time. The limit keeps sums of times within safe integers. */
  time: 1e11,
  speed: [1 / 1000, 20],
} as const;
