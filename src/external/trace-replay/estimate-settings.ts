import { withRequiredCapabilities, type CapabilityName } from '../../core/raft/capabilities.js';
import {
  DEFAULT_SETTINGS,
  SETTING_LIMITS,
  type NumberRange,
  type SimulationSettings,
} from '../../core/simulation/settings.js';
import type { SingleClusterTrace, TraceStep, VoterSets } from '../traces/trace.js';
import { sampleLatencies, type RpcsByTraceStep } from './match-trace-rpcs.js';

/** Number of steps used to estimate the settings. */
const MAX_SAMPLED_STEPS = 10_000;

/** Estimates the timer settings and the speed of the network. */
export function estimateTraceSettings(
  recording: SingleClusterTrace,
  calls: RpcsByTraceStep,
): SimulationSettings {
  const steps = recording.steps.slice(0, MAX_SAMPLED_STEPS);
  const medianInterval = medianOfSorted(sorted(heartbeatIntervals(steps)));
  const heartbeatInterval =
    medianInterval === undefined
      ? DEFAULT_SETTINGS.heartbeatInterval
      : roundAndClamp(medianInterval, SETTING_LIMITS.heartbeatInterval);
  const defaultTimeout: NumberRange = [3 * heartbeatInterval, 6 * heartbeatInterval];
  return {
    heartbeatInterval,
    electionTimeout:
      typicalRange(sorted(electionTimeouts(steps)), SETTING_LIMITS.electionTimeout) ??
      defaultTimeout,
    latency:
      typicalRange(sampleLatencies(calls), SETTING_LIMITS.latency) ?? DEFAULT_SETTINGS.latency,
    loss: 0,
  };
}

/** The capabilities that are used in a recording. */
export function detectTraceCapabilities(steps: readonly TraceStep[]): readonly CapabilityName[] {
  const seen = new Set<CapabilityName>();
  const first = steps.find(({ state }) => state.voters !== undefined)?.state.voters;
  for (const { request, state } of steps) {
    const { log, voters = first, learners = [] } = state;
    if (request?.path === '/pre_vote') seen.add('pre-vote');
    if (request?.path === '/timeout_now') seen.add('transfer');
    if (log?.snapshot) seen.add('snapshots');
    if (log?.last()?.session) seen.add('sessions');
    if (learners.length > 0) seen.add('learners');
    if (voters !== undefined && voters.length > 1) seen.add('joint-consensus');
    else if (voters !== first && namesOf(voters) !== namesOf(first)) seen.add('single-server');
  }
  if (seen.has('joint-consensus')) seen.delete('single-server');
  return withRequiredCapabilities([...seen]);
}

const namesOf = (voters: VoterSets | undefined) => String(voters?.[0]?.toSorted());

export const medianOfSorted = (numbers: readonly number[]): number | undefined =>
  numbers[Math.floor(numbers.length / 2)];

const sorted = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);

const roundAndClamp = (value: number, [min, max]: NumberRange) =>
  Math.max(min, Math.min(max, Math.round(value)));

/** The range that contains most numbers, without outliers; null if there are none. */
function typicalRange(numbers: readonly number[], limit: NumberRange): NumberRange | null {
  const quantile = (fraction: number) => numbers[Math.floor(fraction * (numbers.length - 1))];
  const [min, max] = [quantile(0.1), quantile(0.9)];
  return min === undefined || max === undefined
    ? null
    : [roundAndClamp(min, limit), roundAndClamp(max, limit)];
}

/** Times between two messages from a leader to the same follower. */
function heartbeatIntervals(steps: readonly TraceStep[]): readonly number[] {
  const last = new Map<string, number>();
  return steps.flatMap(({ event, node, peer, request, at }) => {
    if (event !== 'send' || request?.path !== '/append_entries') return [];
    const link = `${node} ${peer} ${request.body.term}`;
    const before = last.get(link);
    last.set(link, at);
    return before === undefined ? [] : at - before;
  });
}

function electionTimeouts(steps: readonly TraceStep[]): readonly number[] {
  const last = new Map<string, number>();
  return steps.flatMap(({ node, at, state: { deadline } }) => {
    if (deadline === undefined || last.get(node) === deadline) return [];
    last.set(node, deadline);
    return deadline > at ? deadline - at : [];
  });
}
