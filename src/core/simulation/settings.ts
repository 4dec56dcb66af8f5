import { figure2, memoryOnly, type Rules } from '../raft/rules.js';

/** A range that includes both ends. */
export type Range = readonly [min: number, max: number];

/** Settings that can change during a run. Times in ms. */
export interface Settings {
  /** Time between a leader's heartbeats (§5.2). */
  readonly heartbeatInterval: number;
  /** Range of the random election timeouts (§5.2). */
  readonly electionTimeout: Range;
  /** Travel time of a message, one way. */
  readonly latency: Range;
  /** Fraction of messages that get lost, from 0 to 1. */
  readonly loss: number;
  /** With snapshots: the number of applied entries after which a node takes one by itself; 0 for never. */
  readonly snapshotAfter?: number;
}

export const SNAPSHOT_AFTER = 20;

export const defaultSettings: Settings = {
  heartbeatInterval: 100,
  electionTimeout: [150, 300],
  latency: [10, 25],
  loss: 0,
};

/** Lowest and highest value of each setting. */
export const limits = {
  nodes: [1, 9],
  heartbeatInterval: [10, 10_000],
  electionTimeout: [10, 60_000],
  latency: [1, 500],
  loss: [0, 0.9],
  snapshotAfter: [0, 1_000_000],
  rate: [0.1, 10],
  strength: [0, 1],
  every: [1, 10_000],
} as const satisfies Record<string, Range>;

export const fits = (value: number, [min, max]: Range) => value >= min && value <= max;

/** The first invalid setting: out of range, not a whole number of ms, or a range with its ends swapped. */
export function wrongSetting(settings: Settings): keyof Settings | null {
  const whole = (value: number, limit: Range) => Number.isInteger(value) && fits(value, limit);
  const range = ([min, max]: Range, limit: Range) =>
    whole(min, limit) && whole(max, limit) && min <= max;
  if (!whole(settings.heartbeatInterval, limits.heartbeatInterval)) return 'heartbeatInterval';
  if (!range(settings.electionTimeout, limits.electionTimeout)) return 'electionTimeout';
  if (!range(settings.latency, limits.latency)) return 'latency';
  if (!whole(settings.snapshotAfter ?? 0, limits.snapshotAfter)) return 'snapshotAfter';
  return fits(settings.loss, limits.loss) ? null : 'loss';
}

/** The kinds of Raft that nodes can run. */
export const presets = {
  /** Figure 2: a restart keeps `currentTerm`, `votedFor` and `log`. */
  'figure-2': figure2,
  /** The smallest node. Nothing survives a restart, which is unsafe. */
  'memory-only': memoryOnly,
} as const satisfies Record<string, Rules>;

export type PresetName = keyof typeof presets;
