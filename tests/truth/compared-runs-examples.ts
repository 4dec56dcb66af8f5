/* Staged comparisons. Together they produce every kind of sentence. */
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin, SetupChange } from '../../src/core/simulation/world.js';
import type { TimedAction } from '../support/compared-runs.js';
import type { ComparisonInput } from './compared-runs-inputs.js';

export interface StagedComparison extends ComparisonInput {
  /** A text that the comparison must contain. */
  readonly says: string;
}

const staged = (
  says: string,
  origin: Origin,
  change: SetupChange,
  ...actions: TimedAction[]
): StagedComparison => ({ says, origin, change, actions });

const write = (to: string, value = 1): SimulationCommand => ({
  do: 'request',
  to,
  command: `SET y = ${value}`,
});
const kill = (node: string): SimulationCommand => ({ do: 'kill', node });
const isolate = (node: string): SimulationCommand => ({ do: 'isolate', node });
const reboot = (at: number, how: 'kill' | 'wipe', ...nodes: string[]): readonly TimedAction[] =>
  nodes.flatMap((node): readonly TimedAction[] => [
    [at, { do: how, node }],
    [at, { do: 'restart', node }],
  ]);

const THREE: Origin = { seed: 5 };
const FIVE: Origin = { seed: 5, nodes: 5 };
const DISKLESS: Origin = { seed: 5, preset: 'memory-only' };
const MINIMAL: SetupChange = { preset: 'memory-only' };
const PRE_VOTE: SetupChange = { capabilities: ['pre-vote'] };
const CHECK_QUORUM: SetupChange = { capabilities: ['check-quorum'] };
const SLOW_TIMEOUTS: SetupChange = { settings: { electionTimeout: [1000, 1100] } };
const SLOW_NETWORK: SetupChange = { settings: { latency: [40, 70] } };
const LOSS: SetupChange = { settings: { loss: 0.15 } };
const CUT: TimedAction = [600, { do: 'cut', from: 'L', to: 'F1', both: true }];
const TOTAL_LOSS: readonly TimedAction[] = [
  [600, write('L')],
  ...reboot(900, 'kill', 'L', 'F1', 'F2'),
];

export const STAGED_COMPARISONS: readonly StagedComparison[] = [
  staged(
    'still blocked at the end',
    THREE,
    { settings: { electionTimeout: [400, 400] } },
    [700, kill('S1')],
    [700, kill('S2')],
    [700, kill('S3')],
    ...['S1', 'S2', 'S3'].map((node): TimedAction => [710, { do: 'restart', node }]),
  ),
  staged(
    '“Take a snapshot on S1” was not possible',
    { seed: 5, capabilities: ['snapshots'] },
    { capabilities: [] },
    [600, write('leader')],
    [900, { do: 'compact', node: 'S1' }],
  ),
  staged('The change made no difference', THREE, PRE_VOTE, [600, kill('F2')]),
  staged('Writes were never blocked, instead of', FIVE, PRE_VOTE, CUT),
  staged(
    'instead of not at all',
    { ...FIVE, capabilities: ['pre-vote'] },
    { capabilities: [] },
    CUT,
  ),
  staged('stepped down when it had no majority', THREE, CHECK_QUORUM, [600, isolate('L')]),
  staged(
    '1 leader without a majority, instead of none',
    { ...THREE, ...CHECK_QUORUM },
    { capabilities: [] },
    [600, isolate('L')],
  ),
  staged('this run went worse', THREE, SLOW_TIMEOUTS, [600, kill('L')]),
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
    '2 requests failed, instead of 1',
    THREE,
    SLOW_TIMEOUTS,
    [600, kill('L')],
    [1000, write('L')],
    [1000, write('F2', 2)],
  ),
  staged(
    'one result is better and another is worse',
    DISKLESS,
    { ...SLOW_TIMEOUTS, preset: 'figure-2' },
    [600, kill('L')],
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
  staged('The slowest answer took', THREE, SLOW_NETWORK, [600, write('L')]),
  staged(
    'The longest log repair took',
    THREE,
    { settings: { entriesPerRequest: 1 } },
    ...Array.from({ length: 12 }, (_, i): TimedAction => [600 + 50 * i, write('L', i)]),
    ...reboot(1300, 'wipe', 'F1'),
  ),
  staged(
    'No confirmed write was lost',
    THREE,
    MINIMAL,
    [600, write('L')],
    ...reboot(900, 'kill', 'F1'),
  ),
  staged('1 confirmed write lost', THREE, MINIMAL, ...TOTAL_LOSS),
  staged('was no longer violated', DISKLESS, { preset: 'figure-2' }, ...TOTAL_LOSS),
  staged(
    '1 confirmed write was lost, instead of none',
    THREE,
    MINIMAL,
    [600, write('L')],
    [900, kill('L')],
    [900, kill('F1')],
    [900, kill('F2')],
  ),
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
  staged('other random faults', { seed: 31_391, nodes: 9, settings: { loss: 0.1 } }, LOSS, [
    615,
    write('L'),
  ]),
  staged(
    'no figure below is clearly',
    { seed: 3813 },
    { capabilities: ['lease-reads', 'sessions'] },
    [600, { do: 'weather', strength: 0.3 }],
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
