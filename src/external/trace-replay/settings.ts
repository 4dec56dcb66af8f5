import { complete, type CapabilityName } from '../../core/raft/capabilities.js';
import {
  defaultSettings,
  limits,
  type Range,
  type Settings,
} from '../../core/simulation/settings.js';
import type { Recording, Step } from '../traces/trace.js';
import { delaysIn, type Calls } from './calls.js';

/** Number of steps used to estimate the settings. */
const SAMPLE = 10_000;

/** Estimates the timer settings and the speed of the network. */
export function settingsOf(recording: Recording, calls: Calls): Settings {
  const steps = recording.steps.slice(0, SAMPLE);
  const beat = median(sorted(beatsIn(steps)));
  const heartbeatInterval =
    beat === undefined ? defaultSettings.heartbeatInterval : within(beat, limits.heartbeatInterval);
  const usual: Range = [3 * heartbeatInterval, 6 * heartbeatInterval];
  return {
    heartbeatInterval,
    electionTimeout: middleOf(sorted(timeoutsIn(steps)), limits.electionTimeout) ?? usual,
    latency: middleOf(delaysIn(calls), limits.latency) ?? defaultSettings.latency,
    loss: 0,
  };
}

/** The capabilities that are used in a recording. */
export function capabilitiesOf(steps: readonly Step[]): readonly CapabilityName[] {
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
    else if (
      voters !== first &&
      String(voters?.[0]?.toSorted()) !== String(first?.[0]?.toSorted())
    ) {
      seen.add('single-server');
    }
  }
  if (seen.has('joint-consensus')) seen.delete('single-server');
  return complete([...seen]);
}

export const median = (numbers: readonly number[]): number | undefined =>
  numbers[Math.floor(numbers.length / 2)];

const sorted = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);

const within = (value: number, [least, most]: Range) =>
  Math.max(least, Math.min(most, Math.round(value)));

/** The range that contains most numbers, without outliers; null if there are none. */
function middleOf(numbers: readonly number[], limit: Range): Range | null {
  const at = (share: number) => numbers[Math.floor(share * (numbers.length - 1))];
  const [least, most] = [at(0.1), at(0.9)];
  return least === undefined || most === undefined
    ? null
    : [within(least, limit), within(most, limit)];
}

/** Times between two messages from a leader to the same follower. */
function beatsIn(steps: readonly Step[]): readonly number[] {
  const last = new Map<string, number>();
  return steps.flatMap(({ event, node, peer, request, at }) => {
    if (event !== 'send' || request?.path !== '/append_entries') return [];
    const link = `${node} ${peer} ${request.body.term}`;
    const before = last.get(link);
    last.set(link, at);
    return before === undefined ? [] : at - before;
  });
}

function timeoutsIn(steps: readonly Step[]): readonly number[] {
  const last = new Map<string, number>();
  return steps.flatMap(({ node, at, state: { deadline } }) => {
    if (deadline === undefined || last.get(node) === deadline) return [];
    last.set(node, deadline);
    return deadline > at ? deadline - at : [];
  });
}
