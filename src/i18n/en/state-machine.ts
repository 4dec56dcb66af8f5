/** The Values tab, and the preview of a snapshot. */
export const enStateMachine = {
  name: 'Values',
  heading: 'The values that each server’s log has produced',
  log: 'log',
  stateMachine: 'state machine',
  /** The heading in a lesson that has not introduced state machines. */
  value: 'value',
  applied: 'applied',
  appliedUpTo: (index: number) =>
    index === 0 ? 'no entries applied' : `applied up to entry ${index}`,
  absent: (key: string) => `no ${key}`,
  changedFrom: (value: string) => `just changed from ${value}`,
  added: 'just added',
  written: 'just written',
  differsFrom: (nodes: readonly string[]) => `differs from ${nodes.join(', ')}`,
  showAll: (node: string) => `Show all of ${node}’s values`,
  row: (node: string) => `${node}’s values`,
  noValues: 'no values',
  none: 'none',
  down: 'down: values are only kept in memory',
  /** For a narrow row, and for a real server, which can keep its values on disk. */
  downShort: 'down',
  unknownShort: 'unknown',
  notKnownTo: (node: string) => `${node} cannot see these values.`,
  unknownValues: 'This run does not say what the values are.',
  unknown: 'This run does not say what the snapshot holds.',
  unfollowed: (index: number) =>
    `etcd’s values may differ: this list cannot track the effect of entry ${index}.`,
  more: (count: number) => `and ${count} more`,
  members: (servers: string) => `members: ${servers}`,
  session: (client: string, sequence: number) => `${client}’s last request: number ${sequence}`,
  snapshotUpTo: (index: number, term: number) => `Snapshot up to entry ${index}, term ${term}`,
  off: 'Snapshots are off.',
  startsNewCluster:
    'Switching them on starts a new cluster, and replaces your logs with empty ones.',
  switchOn: 'Switch on snapshots',
  idea: 'A snapshot keeps the values and drops the entries that led to them.',
  take: 'Take a snapshot',
  tryThem: 'Try snapshots',
  server: 'Server',
  lastEntry: 'Last entry',
  wouldDrop: (node: string, from: number, to: number) =>
    `${node} would drop ${from === to ? `entry ${to}` : `entries ${from} to ${to}`} and keep this:`,
  wouldNeed: (node: string, index: number) =>
    `${node} lacks entry ${index}, so it would need InstallSnapshot.`,
  takeUpTo: (index: number) => `Take a snapshot up to entry ${index}`,
  nothing: (node: string) => `${node} has no applied entries in its log. Send a request first.`,
  notRunning: (node: string) => `${node} is not running.`,
  unreachable: (node: string) => `The page cannot reach ${node}.`,
};

export type StateMachineWords = typeof enStateMachine;
