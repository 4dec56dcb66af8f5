import { enCapabilityNames } from './capability-names.js';
import { formatMs } from '../format-ms.js';

/** The choice of capabilities, and the comparison of a run with and without one. */
export const enCapabilities = {
  title: 'Kind of Raft',
  kinds: { minimal: 'Minimal (unsafe)', 'figure-2': 'Figure 2', etcd: 'As etcd runs it' },
  notes: {
    minimal: 'Unsafe: a server forgets everything when it restarts.',
    'figure-2': 'Figure 2 is Raft as the paper summarises it. Add capabilities as you like:',
    etcd: (count: number, min: number, max: number) =>
      `As in etcd (used by Kubernetes): Figure 2 plus ${count} capabilities, and election timeouts of ${formatMs(min)} to ${formatMs(max)} ms.`,
    etcdWithOtherTiming: (count: number, min: number, max: number) =>
      `Figure 2 plus etcd’s ${count} capabilities, but not its timing. Its election timeouts are ${formatMs(min)} to ${formatMs(max)} ms.`,
  },
  groups: { elections: 'Elections', log: 'The log', clients: 'Clients', members: 'Membership' },
  /** The capability names, written to fit inside a sentence. */
  names: enCapabilityNames,
  does: {
    'no-op': 'A new leader commits an empty entry.',
    'fast-backup': 'The leader goes back a term at a time.',
    'pre-vote': 'A server first asks whether it could win.',
    'check-quorum': 'A leader without a majority steps down.',
    transfer: 'A successor takes over without a timeout.',
    'read-index': 'Reads skip the log, but wait for a majority.',
    'lease-reads': 'Reads don’t wait, but rely on the clocks.',
    snapshots: 'A copy of the values replaces old entries.',
    sessions: 'A request sent twice runs only once.',
    learners: 'A new server catches up before it votes.',
    'joint-consensus': 'Replace several servers at once.',
    'single-server': 'Add or remove one server at a time.',
  },
  alsoOn: (names: readonly string[]) => `Also turned on: ${names.join(', ')}.`,
  alsoOff: (names: readonly string[]) => `Turned off: ${names.join(', ')}.`,
  footnote:
    'A capability switches on the ones that it needs. To see what one is for, watch it under Scenarios, “With and without”.',
  byThemselves: 'Take snapshots automatically',
  snapshotAfter: 'Take one after',
  entries: 'entries',
  headline: (name: string) => `The same run, with and without ${name}.`,
  compareWithMyRun: 'Compare with my run',
  /** Why a run cannot be repeated with other settings. */
  obstacles: {
    live: 'A run of real servers cannot be repeated.',
    recorded: 'A recording cannot be repeated with other settings.',
    'other-servers': 'A comparison needs the same servers, because your actions name them.',
    'too-long': 'It would be too long: the limits are ten minutes of script and 10,000,000 events.',
    'other-seed': 'With this seed, one of the actions is not possible. Try another seed.',
    'chosen-messages': 'You chose a message by hand that does not exist with these settings.',
  },
  twice: 'One run, played twice',
  halves: { without: 'without', with: 'with' },
  /** Prefixes a headline, to say whether it belongs to the run with or without the capability. */
  inHalf: {
    without: (headline: string) => `Without it: ${headline}`,
    with: (headline: string) => `With it: ${headline}`,
  },
  open: (title: string) => `Open this run: ${title}`,
  markers: {
    election: 'hatched: candidate',
    leader: 'thick bar: leader',
    rejection: 'rejection',
    failed: 'refused request',
    request: 'request',
    commit: 'commit',
    store: 'stores an entry',
    crash: 'crash',
    restart: 'restart',
    'pre-vote': 'pre-vote',
    delete: 'deletes entries',
    'step-down': 'steps down',
    transfer: 'hands over',
    read: 'read',
    snapshot: 'takes a snapshot',
    install: 'installs a snapshot',
    duplicate: 'skips a duplicate',
    members: 'new configuration',
  },
  client: 'client',
  cutOff: (ids: readonly string[]) =>
    `${ids.join(', ')} ${ids.length === 1 ? 'is' : 'are'} cut off`,
  cut: 'links are cut',
  answered: (what: string, ms: number) => `${what}, ${formatMs(ms)} ms`,
  stale: (what: string) => `${what} (stale)`,
  refused: (what: string) => `${what}: refused`,
  unanswered: (what: string) => `${what}: no answer`,
  waits: (what: string) => `${what} waits`,
};

export type CapabilityWords = typeof enCapabilities;
