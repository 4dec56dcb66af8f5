/* Staged comparisons. Together they produce every kind of headline, and exercise every rule of trials. */
import type { Origin, SetupChange } from '../../src/core/simulation/world.js';
import type { TimedAction } from '../support/compared-runs.js';
import {
  DISKLESS,
  isolate,
  kill,
  MINIMAL,
  PRE_VOTE,
  SLOW_TIMEOUTS,
  staged,
  THREE,
  TOTAL_LOSS,
  write,
  type StagedComparison,
} from './compared-runs-examples.js';

const LONGER_TIMEOUTS: SetupChange = { settings: { electionTimeout: [200, 400] } };
const CRASH: TimedAction = [600, kill('L')];

/** With this seed, the write happens to be lost on its way to the server that survives. */
const UNLUCKY: Origin = { seed: 98, settings: { loss: 0.01 } };
const CRASH_BOTH_COPIES: readonly TimedAction[] = [
  [600, write('L')],
  [670, kill('L')],
  [670, kill('F1')],
];

const diskWith = (...terms: number[]) => ({
  currentTerm: 2,
  votedFor: null,
  log: terms.map((term, i) => ({ term, command: `SET x = ${i}` })),
});

/** The examples by what they stage. `says` is a part of the headline above the user's own pair. */
export const STAGED_VERDICTS = {
  'equal setups, and a figure that some trials lack': staged(
    'both setups had the same figures',
    { seed: 5, settings: { loss: 0.1 } },
    { preset: 'figure-2' },
    [600, kill('F1')],
    [1000, write('leader')],
  ),
  'a change of 1 ms': staged(
    'no clear difference',
    THREE,
    { settings: { heartbeatInterval: 101 } },
    CRASH,
  ),
  'an effect in every trial': staged('in all of them', THREE, SLOW_TIMEOUTS, CRASH, [
    1500,
    { do: 'restart', node: 'L' },
  ]),
  'a time that is longer in only some trials': staged(
    'is sometimes longer',
    THREE,
    { settings: { loss: 0.12 } },
    [600, kill('F1')],
  ),
  'a count that is higher in only some trials': staged(
    'sometimes more failed requests',
    THREE,
    { settings: { latency: [10, 40] } },
    [600, write('L')],
    [650, kill('L')],
  ),
  'a gain and a cost': staged(
    ', but the time',
    DISKLESS,
    { settings: { electionTimeout: [250, 500] }, preset: 'figure-2' },
    CRASH,
  ),
  'a slower log repair': staged(
    'slowest log repair is usually longer',
    THREE,
    { settings: { entriesPerRequest: 1 } },
    [600, kill('F1')],
    ...Array.from({ length: 4 }, (_, i): TimedAction => [600 + 60 * i, write('L', i)]),
    [900, { do: 'restart', node: 'F1' }],
  ),
  'luck, and an action that hits another role': staged(
    'by luck: S1 was a follower',
    THREE,
    LONGER_TIMEOUTS,
    CRASH,
    [1300, { do: 'cut', from: 'F1', to: 'L' }],
  ),
  'luck, and an action that is not possible': staged(
    'by luck: “Set S2’s election timer” was not possible',
    { seed: 105 },
    LONGER_TIMEOUTS,
    CRASH,
    [1300, { do: 'set-timer', node: 'F1', ms: 300 }],
  ),
  'an action that hits another role': staged(
    'In the second run below, S1 was a follower',
    { seed: 4 },
    LONGER_TIMEOUTS,
    CRASH,
    [1300, { do: 'cut', from: 'F1', to: 'L' }],
  ),

  'two kinds of breach': staged('instead of none', THREE, MINIMAL, ...TOTAL_LOSS),
  'breaches with both setups': staged(
    'as with the original setup',
    DISKLESS,
    PRE_VOTE,
    ...TOTAL_LOSS,
  ),
  'a breach in only the second run': staged('That is rare', UNLUCKY, MINIMAL, ...CRASH_BOTH_COPIES),
  'a breach in only the user’s run': staged(
    'Your run: a confirmed write was lost',
    { ...UNLUCKY, preset: 'memory-only' },
    { preset: 'figure-2' },
    ...CRASH_BOTH_COPIES,
  ),

  'an action that no trial can repeat': staged(
    'None of 100 trials',
    { seed: 5, capabilities: ['snapshots'] },
    { capabilities: [] },
    [600, write('leader')],
    [900, { do: 'compact', node: 'S1' }],
  ),
  'an action that few trials can repeat': staged(
    'Only',
    THREE,
    { settings: { electionTimeout: [300, 600] } },
    CRASH,
    [940, { do: 'restart', node: 'L' }],
    [940, kill('F1')],
  ),
  'a setup that elects no leader': staged(
    'was not elected',
    { seed: 5, settings: { heartbeatInterval: 10_000, electionTimeout: [30_000, 60_000] } },
    { settings: { electionTimeout: [60_000, 60_000], latency: [9, 9] } },
    [70_000, kill('S1')],
  ),
  'a long run': staged(
    'too long',
    { seed: 5, settings: { heartbeatInterval: 10 } },
    PRE_VOTE,
    [600, kill('F1')],
    [25_000, kill('L')],
  ),
  'a message that is dropped by hand': staged(
    'chosen by hand',
    THREE,
    { settings: { entriesPerRequest: 1 } },
    [600, write('L')],
    [600, { do: 'drop', exchange: 12 }],
  ),

  'a long quiet period': staged('both setups had the same figures', THREE, PRE_VOTE, [
    200_000,
    kill('F1'),
  ]),
  'repairs after the leader has changed': staged(
    'trials',
    { seed: 5, nodes: 5 },
    PRE_VOTE,
    [600, { do: 'cut', from: 'L', to: 'F4', both: true }],
    [600, isolate('F3')],
    [600, { do: 'freeze', node: 'L' }],
    [1300, { do: 'thaw', node: 'L' }],
    [1300, { do: 'heal', from: 'L', to: 'F4', both: true }],
    [1300, { do: 'reconnect', node: 'F3', peers: ['L', 'F1', 'F2', 'F4'] }],
  ),
  'initial disks': staged(
    'trials',
    { seed: 5, disks: [diskWith(1, 2), diskWith(1), diskWith(1, 2)] },
    PRE_VOTE,
    CRASH,
  ),
  'a slow link': staged(
    'trials',
    THREE,
    PRE_VOTE,
    [600, { do: 'set-latency', from: 'L', to: 'F1', ms: 60 }],
    [700, kill('L')],
  ),
  'a script without actions of the user': staged(
    'usually',
    {
      seed: 5,
      agenda: [
        { at: 0, command: { do: 'time-out', node: 'S2' } },
        { at: 400, command: kill('S2') },
      ],
    },
    SLOW_TIMEOUTS,
  ),
  'a first action that is left out': staged(
    'trials',
    THREE,
    { settings: { loss: 0.05 } },
    [600, { do: 'configure', settings: { loss: 0 } }],
    [700, kill('L')],
  ),
  'an action before the first win, which comes much earlier with the change': staged(
    'trials',
    { seed: 5, ...SLOW_TIMEOUTS },
    { settings: { electionTimeout: [150, 300] } },
    [900, write('leader')],
    [1200, kill('S1')],
    [1400, { do: 'restart', node: 'S1' }],
  ),
} satisfies Record<string, StagedComparison>;
