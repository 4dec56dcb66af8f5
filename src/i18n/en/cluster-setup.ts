import type { CrashTrial } from '../../teaching/trials/crash-trials.js';
import { formatMs } from '../format-ms.js';

type CrashOutcome = Pick<CrashTrial, 'successor' | 'duration'>;

const runs = (count: number) => `${count} run${count === 1 ? '' : 's'}`;

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

const inWords = (count: number) => NUMBERS[count] ?? `${count}`;

const servers = (count: number) =>
  `${inWords(count).replace(/^./, (first) => first.toUpperCase())} server${count === 1 ? '' : 's'}`;

/** Texts for the Setup screen, and for a link's latency and loss fields. */
export const enClusterSetup = {
  headline: {
    cluster: (count: number, kind: string, failures: string) =>
      `${servers(count)}, ${kind}. ${failures}`,
    'figure-2': 'with the rules of Figure 2',
    etcd: 'as etcd runs Raft',
    with: (name: string) => `with ${name}`,
    capabilities: (count: number) => `${inWords(count)} capabilities`,
    mayFail: (failures: number, count: number): string => {
      if (failures > 0) return `Any ${inWords(failures)} of them may fail.`;
      return count === 1 ? 'If it fails, nothing is committed.' : 'A majority needs both.';
    },
    votersMayFail: (failures: number, voters: number): string => {
      if (failures > 0)
        return `Any ${inWords(failures)} of the ${inWords(voters)} voters may fail.`;
      return voters === 1 ? 'Only one of them votes.' : 'A majority needs both voters.';
    },
    minimal: (count: number) =>
      `${servers(count)} with no disk. Restarts can lose committed entries.`,
  },
  draftNote: 'Nothing changes until you start. Starting replaces your logs.',
  compareNote: 'You can compare a change with your run. Starting replaces your logs.',
  compareScenarioNote: 'You can compare a change with this scenario. Starting leaves the scenario.',
  compareWithScenario: 'Compare with this scenario',
  startWithLogs: 'Start with the initial logs',
  applyNote:
    'These changes need no restart. Running timers and messages in flight are not affected.',
  start: 'Start a new cluster',
  apply: 'Apply to this run',
  previous: 'Back to what you tried',
  lastVisit: 'Back to your last visit',
  servers: 'Servers',
  members: 'Initial members',
  timing: 'Timing and network',
  electionTimeout: 'Election timeout',
  heartbeat: 'Heartbeat every',
  latency: 'A message takes',
  replication: 'Log replication',
  entriesPerRequest: 'Entries per request',
  atMost: 'at most',
  seed: 'Random seed',
  otherSeed: 'Pick another seed',
  to: 'to',
  lowest: (name: string) => `${name}, at least`,
  highest: (name: string) => `${name}, at most`,
  loss: 'Messages lost',
  ms: 'ms',
  percent: '%',
  heartbeatTooSlow:
    'The heartbeat interval is not shorter than the minimum election timeout, so followers may start elections even if the leader is healthy.',
  limits: (min: number, max: number) => `${min} to ${max}`,
  reset: 'Restore the defaults',
  newLeader: {
    question: 'If the leader crashes, how long until there is a new one?',
    noMajority:
      'Without it, no majority is left, so there is no leader until it restarts. Surviving a crash takes at least three voters.',
    pending: 'Simulating…',
    join: (sentences: readonly string[]) => sentences.join(' '),
    median: (count: number, ms: number) =>
      `In half of ${runs(count)}, it takes at most ${formatMs(ms)} ms.`,
    splits: (count: number, of: number) => `The vote splits in ${count} of ${runs(of)}.`,
    noSuccessor: (count: number, ms: number) =>
      `${runs(count)} ended with no new leader after ${formatMs(ms)} ms or more.`,
    noLeader: (count: number) => `${runs(count)} had no working leader to crash.`,
    withoutSplit: 'no split vote',
    withSplit: 'split vote',
    longer: 'longer',
    axis: 'ms from the crash until another server wins an election. Each dot is a run: choose one to watch it.',
    links: (count: number) =>
      `The runs include your settings for ${count} link${count === 1 ? '' : 's'}, which a new cluster does not keep.`,
    plot: 'Runs, from the fastest to the slowest. Press Enter to watch one.',
    outcome: ({ successor, duration }: CrashOutcome): string =>
      successor === null
        ? `Still no new leader after ${formatMs(duration)} ms`
        : `A new leader after ${formatMs(duration)} ms`,
    dot: (outcome: string, split: string) => `${outcome} (${split})`,
    crash: (server: string, at: number) =>
      `${server} is the leader when it crashes at ${formatMs(at)} ms.`,
    end: ({ successor, duration }: CrashOutcome): string =>
      successor === null
        ? `${formatMs(duration)} ms after the crash, there is still no new leader.`
        : `${successor} wins an election ${formatMs(duration)} ms after the crash.`,
  },
};

export type ClusterSetupWords = typeof enClusterSetup;
