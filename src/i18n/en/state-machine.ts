const pluralize = (count: number, one: string, many: string) =>
  `${count} ${count === 1 ? one : many}`;

/** The view that shows a log beside the values that it produces. */
export const enStateMachine = {
  name: 'Log and values',
  close: 'Back to the cluster',
  title: (node: string) => `The values that ${node}’s log produces`,
  idea: 'A snapshot keeps these values and drops the entries that led to them.',
  key: 'key',
  snapshot: 'snapshot',
  planned: 'preview',
  now: (node: string) => `${node} now`,
  upTo: (index: number) => (index === 0 ? 'none yet' : `entry ${index}`),
  noValues: 'No values.',
  unknown: 'This run does not say what the snapshot holds.',
  unfollowed: (index: number) =>
    `etcd’s values may differ: this table cannot track ranges, transactions or leases (see entry ${index}).`,
  more: (count: number) => `and ${count} more`,
  members: 'members',
  session: (client: string) => `${client}’s last number`,
  sum: (entries: number, values: number) =>
    `${pluralize(entries, 'entry', 'entries')}, ${pluralize(values, 'value', 'values')}.`,
  holds: 'It also holds:',
  point: 'Point at an entry to see the value it produced.',
  entries: (node: string) => `${node}’s entries`,
  outcomes: {
    folded: (index: number, node: string) => `${node}’s snapshot replaces entry ${index}.`,
    pending: (index: number, node: string) =>
      `Entry ${index} is stored on ${node}, but not applied.`,
    skipped: (index: number) => `Entry ${index} was skipped as a duplicate.`,
    idle: (index: number) => `Entry ${index} changed no values.`,
    unfollowed: (index: number) => `The table cannot show what entry ${index} changed.`,
    left: (index: number, key: string, value: string | null) =>
      value === null ? `Entry ${index} deleted ${key}.` : `Entry ${index} set ${key} = ${value}.`,
    replaced: (index: number) => `Entry ${index} overwrote that value.`,
    stays: 'Nothing has changed that key since.',
    staysUpTo: (index: number) => `That key stayed unchanged up to entry ${index}.`,
  },
  edge: (node: string) => `Edge of ${node}’s snapshot`,
  limit: (index: number) => `Drag the handle to extend the snapshot, up to lastApplied (${index})`,
  fewer: 'One entry fewer',
  oneMore: 'One more entry',
  take: (index: number) => `Take a snapshot up to ${index}`,
  nothing: 'Nothing to compact',
  needs: (node: string, isPlanned: boolean) =>
    `${node} ${isPlanned ? 'would need' : 'needs'} InstallSnapshot`,
  gone: (leader: string, index: number, isPlanned: boolean) =>
    `${leader} ${isPlanned ? 'would drop' : 'no longer has'} entry ${index}`,
  duplicate: 'skipped duplicate',
  onDisk: 'on disk',
};

export type StateMachineWords = typeof enStateMachine;
