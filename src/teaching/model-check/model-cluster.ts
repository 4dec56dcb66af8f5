import type { LineEdits } from '../../core/edits/editable-lines.js';
import { withEdits } from '../../core/edits/with-edits.js';
import { SCRIPT_TIMINGS } from '../../core/history/script-timing.js';
import { withCapabilities, type CapabilityName } from '../../core/raft/capabilities.js';
import { FIGURE_2_RULES, type Rules } from '../../core/raft/rules.js';
import type { NumberRange } from '../../core/simulation/settings.js';
import { createWorld, type Origin, type World } from '../../core/simulation/world.js';

/** A cluster whose runs are searched. */
export interface ModelCluster {
  readonly origin: Origin;
  /** Its world at time 0. */
  readonly world: World;
  readonly rules: Rules;
  /** The same rules without the edits. */
  readonly correct: Rules;
}

/**
 * True if nodes reject candidates shortly after hearing from a leader ("leader stickiness"). The model must then track
 * time.
 */
export const hasLeaderStickiness = (rules: Rules): boolean =>
  rules.usesPreVote() || rules.ignoresCandidates();

const STICKY_SETTINGS = SCRIPT_TIMINGS.stickyLeader.settings;

/** The minimum election timeout of a cluster with leader stickiness. A delayed call must outlast it. */
export const STICKY_TIMEOUT_MS: number = STICKY_SETTINGS.electionTimeout[0];

/** The fixed latency of every message in the model. */
export const MODEL_LATENCY_MS: number = STICKY_SETTINGS.latency[0];

export function createModelCluster(
  nodes: number,
  edits: LineEdits,
  capabilities: readonly CapabilityName[],
): ModelCluster {
  const correct = withCapabilities(FIGURE_2_RULES, capabilities);
  // Long enough that elections only start when a step says so.
  const electionTimeout: NumberRange = hasLeaderStickiness(correct)
    ? STICKY_SETTINGS.electionTimeout
    : [1000, 2000];
  const voters = nodes - countSpareNodes(nodes, correct);
  const origin: Origin = {
    seed: 1,
    nodes,
    capabilities,
    edits,
    settings: { latency: [MODEL_LATENCY_MS, MODEL_LATENCY_MS], electionTimeout },
    ...(hasLeaderStickiness(correct) && { generated: true }),
    ...(voters < nodes && { members: Array.from({ length: voters }, (_, i) => `S${i + 1}`) }),
  };
  return { origin, world: createWorld(origin), rules: withEdits(correct, edits, nodes), correct };
}

/**
 * Returns how many nodes start outside the voters, to be added later. Small clusters that can change voters have no
 * spares.
 */
function countSpareNodes(nodes: number, rules: Rules): number {
  if (rules.changesVoters() !== null) return nodes >= 5 ? 2 : 0;
  if (!rules.hasLearners() || nodes === 1) return 0;
  // A single extra server cannot create two majorities that do not overlap.
  return nodes >= 5 ? 2 : 1;
}
