const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

const inWords = (count: number) => NUMBERS[count] ?? `${count}`;

const servers = (count: number) =>
  `${inWords(count).replace(/^./, (first) => first.toUpperCase())} server${count === 1 ? '' : 's'}`;

/** Setup, and the fields for a link's latency and loss. */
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
  draftNote: 'Nothing changes until you start.',
  applyNote:
    'These changes need no restart. Running timers and messages in flight are not affected.',
  start: 'Start a new cluster',
  apply: 'Apply to this run',
  previous: 'Back to the previous run',
  servers: 'Servers',
  members: 'Initial members',
  timing: 'Timing and network',
  electionTimeout: 'Election timeout',
  heartbeat: 'Heartbeat every',
  latency: 'A message takes',
  seed: 'Random seed',
  otherSeed: 'Pick another seed',
  to: 'to',
  lowest: (name: string) => `${name}, at least`,
  highest: (name: string) => `${name}, at most`,
  latencyMin: 'Latency from',
  latencyMax: 'to',
  loss: 'Messages lost',
  ms: 'ms',
  percent: '%',
  heartbeatTooSlow:
    'The heartbeat interval is not shorter than the minimum election timeout, so followers may start elections even if the leader is healthy.',
  limits: (min: number, max: number) => `${min} to ${max}`,
  reset: 'Restore the defaults',
};

export type ClusterSetupWords = typeof enClusterSetup;
