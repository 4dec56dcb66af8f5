import type { LineEdits } from '../../src/core/edits/editable-lines.js';
import type { Entry } from '../../src/core/raft/node.js';
import type { DiskContents } from '../../src/core/server/raft-server.js';
import {
  ELECT_S1_COMMAND,
  runSetupOfRepro,
  type ReproCommand,
  type BugRepro,
} from '../../src/teaching/bug-lab/repro-builders.js';
import type { BugName } from '../../src/core/edits/bugs.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { ETCD_CAPABILITIES } from '../../src/core/raft/capabilities.js';
import { EXAMPLE_LOGS } from '../../src/teaching/log-questions/example-logs.js';
import { continuedOrigin, logsFromDigits } from '../support/continued-logs.js';
import { fastRepairRuns } from './fast-repair-runs.js';

const log = (...terms: readonly number[]): readonly Entry[] =>
  terms.map((term, i) => ({ term, command: `SET x = ${i + 1}` }));

const disk = (votedFor: string | null, ...terms: readonly number[]): DiskContents => ({
  currentTerm: 3,
  votedFor,
  log: log(...terms),
});

/** Every way to lose data from a disk: a bug, a crash before the data was saved, and both. */
const losses: readonly (readonly [DiskContents, BugName, number])[] = [
  [disk(null), 'term-forgotten', 0],
  [disk(null, 1, 1), 'term-forgotten', 1],
  [disk(null, 1, 1, 1), 'term-forgotten', 2],
  [disk('S1', 1, 1), 'term-forgotten', 1],
  [disk('S1', 1, 1, 1), 'term-forgotten', 2],
  [disk('S1', 1, 1), 'vote-forgotten', 1],
  [disk('S1', 1, 1, 1), 'vote-forgotten', 2],
  [disk('S1', 1), 'vote-forgotten', 1],
  [disk(null, 1), 'term-forgotten', 1],
];

const lostDisks: BugRepro = {
  breaks: 'panic',
  nodes: losses.length,
  disks: losses.map(([initial]) => initial),
  agenda: losses.flatMap(([, bug, loses], i) => {
    const node = `S${i + 1}`;
    return [
      { at: 1, do: 'mistake', mistake: bug, node } as const,
      { at: 2, do: 'kill', node, loses } as const,
    ];
  }),
};

/** S1's log is longer, but S2's is more up to date. A bug that compares only lengths makes S1 refuse it. */
const betterLogRefused: BugRepro = {
  breaks: 'leader-completeness',
  disks: [disk(null, 1, 1, 1), disk(null, 1, 2), disk(null, 1)],
  agenda: [{ at: 5, do: 'time-out', node: 'S2' }],
};

/** Two entries of S2 conflict with the leader's, and two more follow them. */
const longTail: BugRepro = {
  breaks: 'log-matching',
  disks: [disk(null, 1, 2, 2), disk(null, 1, 1, 1, 1, 1), disk(null, 1)],
  agenda: [{ at: 5, do: 'time-out', node: 'S1' }],
};

/** S2 still follows S1, which now follows S3, and forwards a command to it. */
const oldLeaderAsked: BugRepro = {
  breaks: 'panic',
  agenda: [
    { at: 5, do: 'time-out', node: 'S1' },
    { at: 60, do: 'partition', groups: [['S1', 'S3'], ['S2']] },
    { at: 70, do: 'time-out', node: 'S3' },
    { at: 102, do: 'heal-all' },
    { at: 103, do: 'request', to: 'S2', command: 'SET x = 1' },
  ],
};

/** S2 votes, restarts without its term, and votes for itself in the same one. */
const votedForItselfToo: BugRepro = {
  breaks: 'election-safety',
  agenda: [
    { at: 0, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 5, do: 'time-out', node: 'S3' },
    { at: 60, do: 'kill', node: 'S2' },
    { at: 65, do: 'partition', groups: [['S3'], ['S1', 'S2']] },
    { at: 70, do: 'restart', node: 'S2' },
    { at: 75, do: 'time-out', node: 'S2' },
  ],
};

/** S3 commits, answers the client and crashes before the others learn of the commit. */
const commitNotAnnounced: BugRepro = {
  breaks: 'leader-completeness',
  agenda: [
    { at: 5, do: 'time-out', node: 'S3' },
    { at: 60, do: 'request', to: 'S3', command: 'SET x = 1' },
    { at: 111, do: 'kill', node: 'S3' },
    { at: 112, do: 'time-out', node: 'S1' },
  ],
};

/** Half of the nodes elect a leader and commit. */
const halfCommits: BugRepro = {
  breaks: 'state-machine-safety',
  nodes: 4,
  agenda: [
    { at: 5, do: 'partition', groups: [['S1', 'S3']] },
    { at: 6, do: 'time-out', node: 'S1' },
    { at: 60, do: 'request', to: 'S1', command: 'SET x = 1' },
  ],
};

/** S2 has ten entries that conflict with the leader's. */
const manyConflicts: BugRepro = {
  breaks: 'panic',
  disks: [disk(null, 1, 3), disk(null, 1, ...Array<number>(10).fill(2)), disk(null, 1, 3)],
  agenda: [{ at: 5, do: 'time-out', node: 'S1' }],
};

/** Clusters of every kind replace one another. */
const manyClusters: BugRepro = {
  breaks: 'panic',
  agenda: ([1, 3] as const).flatMap((nodes) =>
    (['figure-2', 'memory-only'] as const).map((preset, i) => ({
      at: 10 * nodes + i,
      do: 'cluster' as const,
      nodes,
      preset,
    })),
  ),
};

const write = (at: number): ReproCommand => ({
  at,
  do: 'request',
  to: 'leader',
  command: `SET x = ${at}`,
});
const slow = (at: number, to: string, ms: number): ReproCommand => ({
  at,
  do: 'link',
  from: 'S1',
  to,
  latency: [ms, ms],
  loss: null,
});

/** A run in which S1 leads from 40 ms on. */
const ledByS1 = (run: Omit<BugRepro, 'breaks'>, ...agenda: readonly ReproCommand[]): Origin =>
  runSetupOfRepro(null, { breaks: 'panic', ...run, agenda: [ELECT_S1_COMMAND, ...agenda] });

/** S3 has entries after the index of S1's snapshot, and is sent that snapshot. */
const longerLog = (own: DiskContents, edits: LineEdits) =>
  ledByS1(
    { capabilities: ['snapshots'], disks: [disk(null, 2, 2, 3), disk(null, 2, 2, 3), own] },
    { at: 30, do: 'edit', edits: { 'next-index': '1', ...edits } },
    slow(35, 'S3', 40),
    write(45),
    { at: 75, do: 'compact', node: 'S1', index: 2 },
  );

const change = (at: number, voters: string, learners: readonly string[] = []): ReproCommand => ({
  at,
  do: 'reconfigure',
  voters: voters.split(' '),
  learners,
});

/** S3 lacks an entry, and S1's snapshot is on its way to it from 110 to 610 ms. */
const lateSnapshot = (...agenda: readonly ReproCommand[]) =>
  ledByS1(
    { capabilities: ['snapshots'], settings: { snapshotAfter: 1 } },
    { at: 51, do: 'cut', from: 'S1', to: 'S3' },
    write(60),
    { at: 85, do: 'heal-all' },
    { at: 90, do: 'beat', node: 'S1' },
    slow(105, 'S3', 500),
    slow(115, 'S3', 10),
    ...agenda,
    write(620),
  );

const send = (at: number, command: string): ReproCommand => ({
  at,
  do: 'request',
  to: 'leader',
  command,
});

/** With the usual timers and latencies. S3 leads term 1. */
const played = (cluster: Partial<Origin>, ...commands: readonly ReproCommand[]): Origin => ({
  seed: 1,
  ...cluster,
  agenda: commands.map(({ at, ...command }) => ({ at, command })),
});

/** Rare situations, each in a run of its own. */
/** S1 crashes before it can confirm a command, and the client sends it again to S2. */
const retried = (command: string): Origin =>
  ledByS1(
    {},
    { at: 100, do: 'request', to: 'S1', command },
    { at: 112, do: 'kill', node: 'S1' },
    { at: 130, do: 'time-out', node: 'S2' },
    { at: 200, do: 'request', to: 'S2', command },
  );

/** Nothing is done to the cluster until a late command, which only makes the run long enough. */
const leftAlone = (settings: NonNullable<Origin['settings']>): Origin => ({
  seed: 1,
  settings,
  agenda: [{ at: 1200, command: { do: 'heal-all' } }],
});

/** Runs that violate Log Matching only against a log that no longer exists. */
export const EARLIER_LOG_RUNS = {
  'tail kept after a replaced entry': {
    seed: 1,
    edits: { 'delete-to': 'i' },
    disks: [disk(null, 2), disk(null, 1, 1), disk(null)],
    agenda: [{ at: 1, command: { do: 'time-out', node: 'S1' } }],
  },
  'tail kept after a conflicting snapshot': {
    seed: 1,
    capabilities: ['snapshots'],
    edits: { 'keeps-entries': 'true' },
    disks: [disk(null, 2), disk(null, 1, 1, 1), disk(null, 2)],
    agenda: [
      { at: 1, command: { do: 'kill', node: 'S2' } },
      { at: 1, command: { do: 'time-out', node: 'S1' } },
      { at: 120, command: { do: 'request', to: 'S1', command: 'SET x = 9' } },
      { at: 200, command: { do: 'compact', node: 'S1' } },
      { at: 230, command: { do: 'restart', node: 'S2' } },
    ],
  },
  'tail kept after its first copy was lost': {
    seed: 1,
    edits: { 'delete-to': 'i', 'disk-log': '0' },
    disks: [disk(null, 1, 1), disk(null, 1, 1), disk(null, 2)],
    agenda: [
      { at: 1, command: { do: 'kill', node: 'S1' } },
      { at: 1, command: { do: 'partition', groups: [['S1']] } },
      { at: 2, command: { do: 'restart', node: 'S1' } },
      { at: 3, command: { do: 'time-out', node: 'S3' } },
    ],
  },
  'lost entry created again': {
    seed: 1,
    edits: { 'disk-term': '0', 'disk-log': '0' },
    settings: { latency: [10, 10] },
    agenda: [
      { at: 1, command: { do: 'time-out', node: 'S1' } },
      { at: 50, command: { do: 'partition', groups: [['S1']] } },
      { at: 50, command: { do: 'request', to: 'S1', command: 'SET x = 1' } },
      { at: 70, command: { do: 'kill', node: 'S1' } },
      { at: 70, command: { do: 'restart', node: 'S1' } },
      { at: 70, command: { do: 'heal-all' } },
      { at: 70, command: { do: 'time-out', node: 'S1' } },
      { at: 100, command: { do: 'request', to: 'S1', command: 'SET x = 2' } },
    ],
  },
} as const satisfies Record<string, Origin>;

export const RARE_RUNS: Readonly<Record<string, Origin>> = {
  'a follower is cut off before it learns of a commit': {
    seed: 36,
    nodes: 3,
    agenda: [
      { at: 280, command: { do: 'request', to: 'S3', command: 'SET x = 1' } },
      { at: 304, command: { do: 'partition', groups: [['S2', 'S3']] } },
    ],
  },
  'several reads in a row': {
    seed: 1,
    nodes: 3,
    agenda: ['SET city = 北京', 'GET name', 'GET city', 'GET 余额'].map((command) => ({
      at: 500,
      command: { do: 'request', to: 'leader', command },
    })),
  },
  'timeout after a heal': {
    seed: 1,
    settings: { heartbeatInterval: 140, electionTimeout: [150, 200], latency: [10, 10] },
    agenda: [
      { at: 1, command: { do: 'time-out', node: 'S1' } },
      { at: 40, command: { do: 'partition', groups: [['S2']] } },
      { at: 175, command: { do: 'heal-all' } },
    ],
  },
  'retried ADD': retried('ADD x 1'),
  'retried SET': retried('SET x = 1'),
  'equal timeouts': leftAlone({ electionTimeout: [150, 150] }),
  'close timeouts': leftAlone({ electionTimeout: [150, 152] }),
  'slow heartbeats': leftAlone({ heartbeatInterval: 400 }),
  'tight heartbeats': leftAlone({ heartbeatInterval: 290 }),
  'slow votes': leftAlone({ latency: [300, 400] }),
  'slow clock': {
    seed: 1,
    agenda: [
      { at: 1, command: { do: 'time-out', node: 'S1' } },
      { at: 100, command: { do: 'clock', node: 'S1', rate: 0.25 } },
    ],
  },
  'fast clock': {
    seed: 1,
    settings: { latency: [40, 40] },
    agenda: [
      { at: 1, command: { do: 'clock', node: 'S1', rate: 4 } },
      { at: 1, command: { do: 'time-out', node: 'S1' } },
    ],
  },
  'slow link': {
    seed: 1,
    settings: { electionTimeout: [80, 120] },
    agenda: [
      { at: 1, command: { do: 'kill', node: 'S3' } },
      { at: 1, command: { do: 'link', from: 'S1', to: 'S2', latency: [400, 400], loss: null } },
    ],
  },
  'lossy network': leftAlone({ loss: 0.9 }),
  ...fastRepairRuns(),
  'initial leader of Figure 7': continuedOrigin(EXAMPLE_LOGS['figure-7']),
  'initial leader with capabilities': {
    ...continuedOrigin(EXAMPLE_LOGS['figure-7']),
    capabilities: ETCD_CAPABILITIES,
  },
  'initial leader with its own entries': continuedOrigin({
    logs: logsFromDigits('112445|112|112333|112445|1124455'),
    leader: 4,
  }),
  'initial leader that has crashed': continuedOrigin({ ...EXAMPLE_LOGS['figure-6'], crashed: [0] }),
  'initial leader of a past term': continuedOrigin({
    logs: logsFromDigits('122|12|1'),
    currentTerms: [2, 3, 3],
    leader: 0,
  }),
  'initial leader whose voter forgets': {
    ...continuedOrigin({ logs: logsFromDigits('1||'), currentTerms: [1, 1, 0], leader: 0 }),
    agenda: [
      { at: 0, command: { do: 'partition', groups: [['S1']] } },
      { at: 5, command: { do: 'wipe', node: 'S2' } },
      { at: 10, command: { do: 'restart', node: 'S2' } },
      { at: 15, command: { do: 'time-out', node: 'S3' } },
    ],
  },
  'the leader commits, and is cut off before it can say so': played(
    {},
    send(260, 'SET x = 1'),
    send(500, 'SET x = 8'),
    { at: 560, do: 'partition', groups: [['S3']] },
    { at: 1100, do: 'heal-all' },
  ),
  'a write that the new leader lacks is committed after all': played(
    {},
    { at: 300, do: 'partition', groups: [['S3']] },
    send(300, 'SET x = 3'),
    { at: 800, do: 'heal-all' },
    { at: 1300, do: 'kill', node: 'S1' },
    { at: 1300, do: 'time-out', node: 'S3' },
    send(1500, 'SET y = 4'),
  ),
  'the cut-off leader adds two servers': played(
    { nodes: 5, capabilities: ['no-op', 'joint-consensus'], members: ['S1', 'S2', 'S3'] },
    send(320, 'SET x = 1'),
    { at: 520, do: 'partition', groups: [['S3', 'S4', 'S5']] },
    { at: 520, do: 'reconfigure', voters: ['S1', 'S2', 'S3', 'S4', 'S5'] },
    send(900, 'SET x = 2'),
  ),
  'a write to a deposed leader among many to the new one': played(
    {},
    { at: 300, do: 'partition', groups: [['S3']] },
    { at: 800, do: 'request', to: 'S3', command: 'SET lost = 7' },
    ...[1, 2, 3, 4, 5].map((value) => send(800 + 100 * value, `SET x = ${value}`)),
  ),
  'wiped disks lose an entry that nobody knew to be committed': played(
    {},
    send(260, 'SET x = 1'),
    ...['S1', 'S3'].map((node) => ({ at: 275, do: 'wipe', node }) as const),
    { at: 275, do: 'partition', groups: [['S2']] },
    { at: 276, do: 'restart', node: 'S1' },
    { at: 276, do: 'time-out', node: 'S1' },
    { at: 277, do: 'time-out', node: 'S1' },
    { at: 330, do: 'restart', node: 'S3' },
    send(1000, 'SET x = 2'),
    { at: 1200, do: 'time-out', node: 'S3' },
  ),
  'a cut-off follower returns with a high term': played(
    {},
    { at: 300, do: 'partition', groups: [['S1']] },
    { at: 1200, do: 'heal-all' },
    { at: 1700, do: 'heal-all' },
  ),
  'half of the servers are down, and the leader can remove one': {
    seed: 1,
    nodes: 4,
    capabilities: ['single-server'],
    agenda: [
      { at: 10, command: { do: 'time-out', node: 'S1' } },
      { at: 100, command: { do: 'kill', node: 'S3' } },
      { at: 100, command: { do: 'kill', node: 'S4' } },
    ],
  },
  'pre-vote for a term that has begun': {
    seed: 1,
    capabilities: ['pre-vote'],
    disks: [{ ...disk(null), currentTerm: 2 }, disk(null), disk(null)],
    agenda: [{ at: 10, command: { do: 'time-out', node: 'S1' } }],
  },
  'read before the leader’s first commit': {
    seed: 1,
    capabilities: ['no-op', 'read-index'],
    settings: { latency: [10, 10] },
    agenda: [
      { at: 10, command: { do: 'time-out', node: 'S1' } },
      { at: 31, command: { do: 'request', to: 'S1', command: 'GET x' } },
    ],
  },
  'lost disks': runSetupOfRepro(null, lostDisks),
  'better log refused': runSetupOfRepro('longer-log-wins', betterLogRefused),
  'long tail': runSetupOfRepro('tail-kept', longTail),
  'voted for itself, too': runSetupOfRepro('term-forgotten', votedForItselfToo),
  'commit not announced': runSetupOfRepro(null, commitNotAnnounced),
  'many conflicts': { ...runSetupOfRepro(null, manyConflicts), capabilities: ['fast-backup'] },
  'half commits': runSetupOfRepro('half-is-majority', halfCommits),
  'many clusters': runSetupOfRepro(null, manyClusters),
  'different committed entries deleted': ledByS1(
    {},
    { at: 42, do: 'partition', groups: [['S3']] },
    write(45),
    { at: 70, do: 'partition', groups: [['S1']] },
    write(71),
    { at: 72, do: 'kill', node: 'S1' },
    { at: 73, do: 'restart', node: 'S1' },
    { at: 74, do: 'heal-all' },
    { at: 75, do: 'edit', edits: { 'up-to-date': 'true' } },
    { at: 85, do: 'time-out', node: 'S3' },
    { at: 110, do: 'request', to: 'S3', command: 'SET x = 3' },
  ),
  'newer entries kept': longerLog(disk(null, 2, 2, 2), {}),
  'newer entries deleted': longerLog(disk(null, 2, 2, 2), { 'keeps-entries': 'false' }),
  'conflict kept': longerLog(disk(null, 1, 1, 1), { 'keeps-entries': 'true' }),
  'snapshot ignored': longerLog(disk(null), { 'old-snapshot': 'true' }),
  'edits undone': ledByS1(
    {},
    { at: 20, do: 'time-out', node: 'S1' },
    { at: 21, do: 'edit', edits: { vote: '(' } },
    { at: 22, do: 'edit', edits: {} },
  ),
  'pre-vote in the same term': runSetupOfRepro('candidate-keeps-term', {
    breaks: 'panic',
    capabilities: ['pre-vote'],
    agenda: [ELECT_S1_COMMAND],
  }),
  'snapshot too late': lateSnapshot(),
  'snapshot of an old term': lateSnapshot({ at: 200, do: 'time-out', node: 'S2' }),
  'snapshot after a restart': lateSnapshot(
    { at: 200, do: 'kill', node: 'S3' },
    { at: 605, do: 'restart', node: 'S3' },
  ),
  'entries too late': ledByS1(
    { capabilities: ['snapshots'], settings: { snapshotAfter: 1 } },
    slow(59, 'S3', 450),
    write(60),
    slow(61, 'S3', 10),
    write(520),
  ),
  'old number': ledByS1(
    { capabilities: ['sessions'] },
    ...[2, 1].map((sequence): ReproCommand => ({
      at: 60,
      do: 'request',
      to: 'S1',
      command: 'ADD x 1',
      client: 'C1',
      sequence,
    })),
  ),
  'learner removed': ledByS1(
    { members: ['S1'], capabilities: ['learners'] },
    change(30, 'S1', ['S2']),
    change(60, 'S1'),
    change(70, 'S1'),
    change(80, 'S2'),
    change(90, 'S1', ['S1']),
  ),
  'changes refused': ledByS1(
    { capabilities: ['transfer', 'single-server'] },
    change(41, 'S1 S2'),
    change(65, 'S1 S2', ['S3']),
    { at: 70, do: 'transfer', to: 'S2' },
    change(71, 'S1 S2'),
  ),
  'new voters say no': ledByS1(
    { nodes: 5, members: ['S1', 'S2', 'S3'], capabilities: ['joint-consensus'] },
    change(70, 'S4 S5'),
    { at: 81, do: 'kill', node: 'S1' },
    { at: 90, do: 'time-out', node: 'S2' },
    { at: 90, do: 'time-out', node: 'S4' },
  ),
  'pre-vote of five': ledByS1({ nodes: 5, capabilities: ['pre-vote'] }),
  'vote heard twice': ledByS1(
    { nodes: 5 },
    ...['S3', 'S4', 'S5'].map((node): ReproCommand => ({ at: 21, do: 'kill', node })),
    { at: 22, do: 'beat', node: 'S1' },
  ),
  'one candidate left': ledByS1(
    {},
    { at: 20, do: 'time-out', node: 'S2' },
    { at: 20, do: 'time-out', node: 'S3' },
    { at: 21, do: 'kill', node: 'S2' },
    { at: 22, do: 'restart', node: 'S2' },
    { at: 23, do: 'kill', node: 'S3' },
  ),
  'late transfer': ledByS1(
    { capabilities: ['transfer'] },
    { at: 70, do: 'transfer', to: 'S2' },
    { at: 71, do: 'time-out', node: 'S2' },
  ),
  'read after a failed transfer': ledByS1(
    { capabilities: ['lease-reads', 'transfer'] },
    { at: 120, do: 'kill', node: 'S2' },
    { at: 121, do: 'transfer', to: 'S2' },
    { at: 600, do: 'request', to: 'S1', command: 'GET x', read: 'lease' },
  ),
  'a write to a removed leader that has just sent TimeoutNow': ledByS1(
    { capabilities: ['no-op', 'transfer', 'single-server'] },
    change(65, 'S2 S3'),
    { at: 66, do: 'transfer', to: 'S3' },
    write(86),
  ),
  'a read reaches the leader after its client has given up': ledByS1(
    { nodes: 1, capabilities: ['no-op', 'read-index', 'lease-reads'] },
    { at: 60, do: 'freeze', node: 'S1' },
    send(70, 'GET x'),
    { at: 1100, do: 'thaw', node: 'S1' },
  ),
  'a read is confirmed after its client has given up': ledByS1(
    { capabilities: ['no-op', 'read-index'], settings: { electionTimeout: [2000, 3000] } },
    { at: 70, do: 'partition', groups: [['S1']] },
    send(70, 'GET x'),
    { at: 1100, do: 'heal-all' },
  ),
  'read after the lease': ledByS1(
    { capabilities: ['lease-reads'] },
    { at: 100, do: 'partition', groups: [['S1'], ['S2', 'S3']] },
    { at: 230, do: 'request', to: 'S1', command: 'GET x', read: 'lease' },
  ),
  'transfer to a learner': ledByS1(
    { capabilities: ['transfer', 'learners', 'single-server'] },
    slow(69, 'S2', 500),
    { at: 70, do: 'transfer', to: 'S2' },
    slow(71, 'S2', 10),
    { at: 400, do: 'reconfigure', voters: ['S1', 'S3'], learners: ['S2'] },
  ),
  'a limit on the entries per request': ledByS1(
    {},
    { at: 100, do: 'configure', settings: { entriesPerRequest: 1 } },
  ),
  'deposed during a catch-up and a handover': ledByS1(
    {
      nodes: 4,
      members: ['S1', 'S2', 'S3'],
      capabilities: ['learners', 'single-server', 'transfer'],
    },
    { at: 100, do: 'kill', node: 'S4' },
    { at: 101, do: 'reconfigure', voters: ['S1', 'S2', 'S3', 'S4'] },
    { at: 102, do: 'time-out', node: 'S3' },
    { at: 103, do: 'transfer', to: 'S2' },
  ),
  'pre-vote despite a leader': ledByS1(
    { capabilities: ['pre-vote'] },
    { at: 100, do: 'edit', edits: { 'hears-leader': 'false' } },
    { at: 110, do: 'time-out', node: 'S2' },
  ),
  'silent learner': ledByS1(
    { nodes: 2, members: ['S1'], capabilities: ['learners', 'single-server'] },
    { at: 30, do: 'kill', node: 'S2' },
    { at: 40, do: 'reconfigure', voters: ['S1', 'S2'] },
    write(3000),
  ),
  'some entries sent': ledByS1(
    {},
    { at: 30, do: 'cut', from: 'S1', to: 'S2' },
    write(40),
    write(41),
    { at: 45, do: 'heal-all' },
    { at: 46, do: 'send', from: 'S1', to: 'S2', upTo: 3 },
    { at: 47, do: 'send', from: 'S1', to: 'S2', upTo: 1 },
  ),
  'servers isolated and reconnected one at a time': ledByS1(
    { nodes: 5 },
    { at: 30, do: 'cut', from: 'S3', to: 'S4' },
    { at: 35, do: 'isolate', node: 'S2' },
    { at: 40, do: 'isolate', node: 'S1' },
    write(50),
    { at: 600, do: 'reconnect', node: 'S1', peers: ['S3', 'S4', 'S5'] },
  ),
  'links with their own latency and no loss': ledByS1(
    { nodes: 3 },
    { at: 30, do: 'link', from: 'S1', to: 'S2', latency: null, loss: 0 },
    { at: 35, do: 'link', from: 'S1', to: 'S3', latency: [20, 30], loss: 0 },
    { at: 40, do: 'set-latency', from: 'S1', to: 'S2', ms: 60 },
    write(50),
  ),
  'slow learner': ledByS1(
    { nodes: 2, members: ['S1'], capabilities: ['learners', 'single-server'] },
    slow(30, 'S2', 400),
    { at: 35, do: 'stream', to: 'leader', every: 50 },
    { at: 40, do: 'reconfigure', voters: ['S1', 'S2'] },
    write(8000),
  ),
  'joining undone': ledByS1(
    { nodes: 4, members: ['S1', 'S2', 'S3'], capabilities: ['learners'] },
    { at: 30, do: 'mistake', mistake: 'always-truncates', node: 'S4' },
    slow(79, 'S4', 1),
    { at: 80, do: 'reconfigure', voters: ['S1', 'S2', 'S3'], learners: ['S4'] },
    { at: 80, do: 'beat', node: 'S1' },
  ),
  'read before the first commit': ledByS1(
    { nodes: 2, capabilities: ['no-op', 'read-index'] },
    { at: 30, do: 'kill', node: 'S2' },
    { at: 40, do: 'request', to: 'S1', command: 'GET x', read: 'index' },
  ),
  'reads that overlap each other and a write': ledByS1(
    {},
    { at: 60, do: 'request', to: 'S1', command: 'SET seat = 12' },
    { at: 61, do: 'request', to: 'S1', command: 'SET owner = Ada' },
    { at: 200, do: 'request', to: 'S1', command: 'GET seat' },
    { at: 201, do: 'request', to: 'S1', command: 'GET owner' },
    { at: 400, do: 'request', to: 'S1', command: 'GET seat' },
    { at: 401, do: 'request', to: 'S1', command: 'GET stock' },
    { at: 402, do: 'request', to: 'S1', command: 'SET seat = 13' },
  ),
  'forced timer during a lease': ledByS1(
    { nodes: 3, capabilities: ['no-op', 'check-quorum', 'read-index', 'lease-reads'] },
    { at: 0, do: 'cut', from: 'S1', to: 'S3', both: true },
    { at: 65, do: 'partition', groups: [['S1']] },
    { at: 65, do: 'time-out', node: 'S2' },
    { at: 90, do: 'request', to: 'S2', command: 'SET x = 1' },
    { at: 135, do: 'request', to: 'S1', command: 'GET x' },
  ),
  'shortened timer during a lease': ledByS1(
    { nodes: 3, capabilities: ['no-op', 'check-quorum', 'read-index', 'lease-reads'] },
    { at: 0, do: 'cut', from: 'S1', to: 'S3', both: true },
    { at: 62, do: 'partition', groups: [['S1']] },
    { at: 62, do: 'set-timer', node: 'S2', ms: 3 },
    { at: 90, do: 'request', to: 'S2', command: 'SET x = 1' },
    { at: 135, do: 'request', to: 'S1', command: 'GET x' },
  ),
  'set timers that the leader resets': ledByS1(
    { nodes: 3 },
    { at: 70, do: 'set-timer', node: 'S2', ms: 60_000 },
    { at: 170, do: 'set-timer', node: 'S3', ms: 60_000 },
    { at: 170, do: 'request', to: 'S1', command: 'SET x = 1' },
  ),
  'forced heartbeats without a majority': ledByS1(
    { nodes: 3, capabilities: ['check-quorum'] },
    { at: 70, do: 'partition', groups: [['S1']] },
    ...Array.from({ length: 8 }, () => ({ at: 70, do: 'beat', node: 'S1' }) as const),
  ),
  'replies to the leader lost': ledByS1(
    { nodes: 3 },
    { at: 70, do: 'cut', from: 'S2', to: 'S1' },
    { at: 70, do: 'cut', from: 'S3', to: 'S1' },
    write(80),
  ),
  'replies to a candidate lost for a while': ledByS1(
    { nodes: 3 },
    { at: 70, do: 'cut', from: 'S1', to: 'S3' },
    { at: 70, do: 'cut', from: 'S2', to: 'S3' },
    { at: 80, do: 'time-out', node: 'S3' },
    { at: 130, do: 'heal-all' },
  ),
  'snapshot in memory': {
    ...ledByS1({ nodes: 1, capabilities: ['snapshots'] }, write(30), {
      at: 40,
      do: 'compact',
      node: 'S1',
    }),
    preset: 'memory-only',
  },
  'a slow link to the leader': ledByS1(
    { nodes: 3 },
    { at: 70, do: 'set-latency', from: 'S1', to: 'S2', ms: 500 },
    { at: 70, do: 'set-timer', node: 'S2', ms: 160 },
  ),
  'a leader that freezes for a moment': ledByS1(
    { nodes: 3, settings: { latency: [10, 10], electionTimeout: [185, 186] } },
    { at: 70, do: 'freeze', node: 'S1' },
    { at: 230, do: 'thaw', node: 'S1' },
  ),
  'light random faults': ledByS1({ nodes: 3 }, { at: 70, do: 'weather', strength: 0.1 }),
  'old leader asked': runSetupOfRepro(null, oldLeaderAsked),
};
