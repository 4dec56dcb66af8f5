import type { NetworkLink } from '../../core/simulation/command.js';
import type { CommandLabels, RunEditLabels } from '../command-labels.js';

const endsOf = ({ from, to, both }: NetworkLink): string =>
  both ? `between ${from} and ${to}` : `from ${from} to ${to}`;

export const enCommandLabels: CommandLabels = {
  request: ({ command }) => `Send ${command}`,
  stream: ({ every }) =>
    every === null ? 'Stop the automatic requests' : 'Start automatic requests',
  kill: ({ node }) => `Crash ${node}`,
  restart: ({ node }) => `Restart ${node}`,
  wipe: ({ node }) => `Wipe ${node}’s disk`,
  freeze: ({ node }) => `Freeze ${node}`,
  thaw: ({ node }) => `Thaw ${node}`,
  'time-out': ({ node }) => `Let ${node}’s election timer expire`,
  compact: ({ node }) => `Take a snapshot on ${node}`,
  reconfigure: ({ voters }) => `Change the members to ${voters.join(', ')}`,
  transfer: ({ to }) => `Hand leadership over to ${to}`,
  beat: ({ node }) => `Send ${node}’s heartbeat now`,
  send: ({ from, to, upTo }) => `Let ${from} send ${to} its entries up to index ${upTo}`,
  'set-timer': ({ node }) => `Set ${node}’s election timer`,
  clock: ({ node }) => `Change ${node}’s clock speed`,
  meet: () => 'Let all election timers expire at once',
  spread: () => 'Let the election timers expire one at a time',
  cut: (link) => `Cut the link ${endsOf(link)}`,
  heal: (link) => `Heal the link ${endsOf(link)}`,
  partition: () => 'Partition the network',
  'heal-all': () => 'Heal',
  isolate: ({ node }) => `Cut off ${node}`,
  reconnect: ({ node }) => `Reconnect ${node}`,
  'set-latency': ({ from, to }) => `Set the latency between ${from} and ${to}`,
  link: ({ from, to }) => `Change the link from ${from} to ${to}`,
  drop: () => 'Drop a message',
  delay: () => 'Delay a message',
  duplicate: () => 'Duplicate a message',
  deliver: () => 'Deliver a message now',
  cluster: ({ nodes }) =>
    nodes === 1 ? 'Start a single server' : `Start a cluster of ${nodes} servers`,
  configure: () => 'Change the settings',
  weather: ({ strength }) => (strength === 0 ? 'Stop the random faults' : 'Start random faults'),
  edit: ({ edits }) => (Object.keys(edits).length === 0 ? 'Restore Figure 2' : 'Change Figure 2'),
  mistake: ({ mistake }) => (mistake === null ? 'Fix the bug' : 'Switch on a bug'),
};

export const enRunEditLabels: RunEditLabels = {
  'start-over': 'Start over',
  'new-cluster': 'Start a new cluster',
  'replace-run': 'Replace the run',
  'change-members': 'Change the members',
  'make-leader': 'Make leader',
  'correct-run': 'Run again with correct Raft',
  'rename-branch': 'Rename a branch',
  'delete-branch': 'Delete a branch',
  'remove-step': 'Remove a step',
  'change-run': 'Change the run',
};
