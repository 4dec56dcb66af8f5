import { FIGURE_2_RULES, MEMORY_ONLY_RULES, type Rules } from '../raft/rules.js';
import { MAX_ENTRIES_PER_REQUEST } from '../raft/send-entries.js';

/** A range that includes both ends. */
export type NumberRange = readonly [min: number, max: number];

/** Settings that can change during a run. Times in ms. */
export interface SimulationSettings {
  /** Time between a leader's heartbeats (§5.2). */
  readonly heartbeatInterval: number;
  /** Range of the random election timeouts (§5.2). */
  readonly electionTimeout: NumberRange;
  /** Travel time of a message, one way. */
  readonly latency: NumberRange;
  /** Fraction of messages that get lost, from 0 to 1. */
  readonly loss: number;
  /**
   * The number of applied entries after which a node takes a snapshot automatically, if snapshots are enabled. 0 means
   * never.
   */
  readonly snapshotAfter?: number;
  /** The most entries that a leader puts in one AppendEntries. */
  readonly entriesPerRequest?: number;
}

export const DEFAULT_ENTRIES_PER_SNAPSHOT = 20;
export const DEFAULT_ENTRIES_PER_REQUEST = MAX_ENTRIES_PER_REQUEST;

export const DEFAULT_SETTINGS: SimulationSettings = {
  heartbeatInterval: 100,
  electionTimeout: [150, 300],
  latency: [10, 25],
  loss: 0,
};

/** The defaults with the batch size, which a run's settings otherwise leave out. */
export const DEFAULTS_WITH_BATCH_SIZE: SimulationSettings = {
  ...DEFAULT_SETTINGS,
  entriesPerRequest: DEFAULT_ENTRIES_PER_REQUEST,
};

/** Lowest and highest value of each setting. */
export const SETTING_LIMITS = {
  nodes: [1, 9],
  heartbeatInterval: [10, 10_000],
  electionTimeout: [10, 60_000],
  /** The time left on a running election timer. The maximum is the longest timeout on the slowest clock. */
  timeLeft: [1, 600_000],
  latency: [1, 500],
  loss: [0, 0.9],
  snapshotAfter: [0, 1_000_000],
  entriesPerRequest: [1, MAX_ENTRIES_PER_REQUEST],
  rate: [0.1, 10],
  strength: [0, 1],
  every: [1, 10_000],
} as const satisfies Record<string, NumberRange>;

export const isInRange = (value: number, [min, max]: NumberRange) => value >= min && value <= max;

/** The first invalid setting: out of range, not a whole number of ms, or a range with its ends swapped. */
export function findInvalidSetting(settings: SimulationSettings): keyof SimulationSettings | null {
  const isValidInteger = (value: number, limit: NumberRange) =>
    Number.isInteger(value) && isInRange(value, limit);
  const isValidRange = ([min, max]: NumberRange, limit: NumberRange) =>
    isValidInteger(min, limit) && isValidInteger(max, limit) && min <= max;
  if (!isValidInteger(settings.heartbeatInterval, SETTING_LIMITS.heartbeatInterval))
    return 'heartbeatInterval';
  if (!isValidRange(settings.electionTimeout, SETTING_LIMITS.electionTimeout))
    return 'electionTimeout';
  if (!isValidRange(settings.latency, SETTING_LIMITS.latency)) return 'latency';
  if (!isValidInteger(settings.snapshotAfter ?? 0, SETTING_LIMITS.snapshotAfter))
    return 'snapshotAfter';
  const { entriesPerRequest = DEFAULT_ENTRIES_PER_REQUEST } = settings;
  if (!isValidInteger(entriesPerRequest, SETTING_LIMITS.entriesPerRequest))
    return 'entriesPerRequest';
  return isInRange(settings.loss, SETTING_LIMITS.loss) ? null : 'loss';
}

/** The kinds of Raft that nodes can run. */
export const RULE_PRESETS = {
  /** Figure 2: a restart keeps `currentTerm`, `votedFor` and `log`. */
  'figure-2': FIGURE_2_RULES,
  /** A node without a disk. Nothing survives a restart, which is unsafe. */
  'memory-only': MEMORY_ONLY_RULES,
} as const satisfies Record<string, Rules>;

export type RulePresetName = keyof typeof RULE_PRESETS;
