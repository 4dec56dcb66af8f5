/* Staged comparisons. Together they produce every kind of sentence in the rows. */
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin, SetupChange } from '../../src/core/simulation/world.js';
import type { TimedAction } from '../support/compared-runs.js';
import type { ComparisonInput } from './compared-runs-inputs.js';

export interface StagedComparison extends ComparisonInput {
  /** A text that the comparison must contain. */
  readonly says: string;
}

export const staged = (
  says: string,
  origin: Origin,
  change: SetupChange,
  ...actions: TimedAction[]
): StagedComparison => ({ says, origin, change, actions });

export const write = (to: string, value = 1): SimulationCommand => ({
  do: 'request',
  to,
  command: `SET y = ${value}`,
});
export const kill = (node: string): SimulationCommand => ({ do: 'kill', node });
export const isolate = (node: string): SimulationCommand => ({ do: 'isolate', node });
const reboot = (at: number, how: 'kill' | 'wipe', ...nodes: string[]): readonly TimedAction[] =>
  nodes.flatMap((node): readonly TimedAction[] => [
    [at, { do: how, node }],
    [at, { do: 'restart', node }],
  ]);

export const THREE: Origin = { seed: 5 };
const FIVE: Origin = { seed: 5, nodes: 5 };
export const DISKLESS: Origin = { seed: 5, preset: 'memory-only' };
export const MINIMAL: SetupChange = { preset: 'memory-only' };
export const PRE_VOTE: SetupChange = { capabilities: ['pre-vote'] };
const CHECK_QUORUM: SetupChange = { capabilities: ['check-quorum'] };
export const SLOW_TIMEOUTS: SetupChange = { settings: { electionTimeout: [1000, 1100] } };
const SLOW_NETWORK: SetupChange = { settings: { latency: [40, 70] } };
const LOSS: SetupChange = { settings: { loss: 0.15 } };
const CUT: TimedAction = [600, { do: 'cut', from: 'L', to: 'F1', both: true }];
export const TOTAL_LOSS: readonly TimedAction[] = [
  [600, write('L')],
  ...reboot(900, 'kill', 'L', 'F1', 'F2'),
];

export const STAGED_COMPARISONS: readonly StagedComparison[] = [
  staged(
    'and none at the end',
    THREE,
    { settings: { electionTimeout: [400, 400] } },
    [700, kill('S1')],
    [700, kill('S2')],
    [700, kill('S3')],
    ...['S1', 'S2', 'S3'].map((node): TimedAction => [710, { do: 'restart', node }]),
  ),
  staged(
    '(not possible)',
    { seed: 5, capabilities: ['snapshots'] },
    { capabilities: [] },
    [600, write('leader')],
    [900, { do: 'compact', node: 'S1' }],
  ),
  staged('always a working leader', FIVE, PRE_VOTE, CUT),
  staged('stepped down, because', THREE, CHECK_QUORUM, [600, isolate('L')]),
  staged('(no leader)', THREE, SLOW_TIMEOUTS, [600, kill('L')], [1200, write('leader')]),
  staged('is a candidate)', THREE, CHECK_QUORUM, [600, isolate('L')], [1600, kill('L')]),
  staged(
    'is the leader)',
    { ...THREE, ...CHECK_QUORUM },
    { capabilities: [] },
    [600, isolate('L')],
    [1600, kill('L')],
  ),
  staged('lost its term', DISKLESS, { preset: 'figure-2' }, [600, kill('F1')]),
  staged(
    'Of 2 requests, 1 was refused',
    THREE,
    SLOW_TIMEOUTS,
    [600, kill('L')],
    [1000, write('L')],
    [1000, write('F2', 2)],
  ),
  staged('(not possible)', THREE, PRE_VOTE, [600, { do: 'restart', node: 'F1' }]),
  staged('(left out)', THREE, LOSS, [600, { do: 'configure', settings: { loss: 0 } }]),
  staged(
    'is down)',
    { seed: 1 },
    SLOW_NETWORK,
    [600, { do: 'weather', strength: 1 }],
    [900, isolate('F1')],
  ),
  staged(
    'nobody led',
    THREE,
    PRE_VOTE,
    [600, { do: 'cluster', nodes: 3, preset: 'figure-2' }],
    [600, kill('S1')],
    [600, kill('S2')],
  ),
  staged('The request got no answer', THREE, PRE_VOTE, [600, isolate('L')], [600, write('L')]),
  staged('The slowest answer to a client took', THREE, SLOW_NETWORK, [600, write('L')]),
  staged(
    'No confirmed write was lost',
    THREE,
    MINIMAL,
    [600, write('L')],
    ...reboot(900, 'kill', 'F1'),
  ),
  staged('1 confirmed write lost', THREE, MINIMAL, ...TOTAL_LOSS),
  staged('was violated', DISKLESS, { preset: 'figure-2' }, ...TOTAL_LOSS),
  staged(
    'Of 2 requests, 2 got no answer',
    THREE,
    PRE_VOTE,
    [600, isolate('L')],
    [600, write('L')],
    [600, write('L', 2)],
  ),
  staged(
    'Of 2 requests, 1 was refused and 1 got no answer',
    THREE,
    PRE_VOTE,
    [600, isolate('L')],
    [600, write('L')],
    [600, kill('F1')],
    [600, write('F1', 2)],
  ),
  staged('here S2 is a follower', { seed: 45_905, nodes: 9 }, LOSS, [615, write('L')]),

  // A write is lost when its only copy is, even if nothing is committed afterwards.
  staged(
    '1 unconfirmed write lost',
    THREE,
    MINIMAL,
    [600, isolate('L')],
    [600, write('L')],
    [700, kill('L')],
  ),
  // The servers lose their logs, so a later snapshot does not contain the earlier write.
  staged(
    '1 confirmed write lost',
    { ...THREE, capabilities: ['snapshots'], settings: { snapshotAfter: 1 } },
    SLOW_NETWORK,
    [600, write('L')],
    ...reboot(900, 'wipe', 'L', 'F1', 'F2'),
    [1800, write('leader', 2)],
  ),
  // Servers count as having lost data even if another server lost more.
  staged(
    'lost saved data',
    THREE,
    MINIMAL,
    [600, kill('F1')],
    [600, write('L')],
    [900, kill('F2')],
  ),
  // Wiping an empty disk loses nothing.
  staged(
    'nothing lost',
    THREE,
    PRE_VOTE,
    [600, { do: 'cluster', nodes: 3, preset: 'figure-2' }],
    ...reboot(610, 'wipe', 'S1'),
  ),
];
