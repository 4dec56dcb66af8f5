import { formatMs } from '../format-ms.js';

export const enNodeInspector = {
  titles: {
    leads: (id: string, term: number) => `${id} leads term ${term}`,
    follows: (id: string, leader: string) => `${id} follows ${leader}`,
    alone: (id: string) => `${id} knows of no leader`,
    asks: (id: string) => `${id} is trying to get elected`,
    down: (id: string) => `${id} is down`,
    unreachable: (id: string) => `The page cannot reach ${id}`,
    frozen: (id: string) => `${id} is frozen`,
  },
  heardAgo: (ms: number) => `It last heard from its leader ${formatMs(ms)} ms ago.`,
  asKnown: (id: string) => `What ${id} knows`,
  asKnownNote: 'Its own state; for the others, only what their messages said',
  persistent: 'disk',
  persistentMemory: 'Belongs on disk, but only in memory',
  volatile: 'memory',
  hint: 'Step to see each message and what it changes. Or click a server, link or message.',
  details: 'Details',
  less: 'Less',
  table: {
    title: 'All servers’ variables',
    timer: 'election timer (ms)',
    timerOf: (id: string) => `${id}’s election timer, in ms`,
    variable: 'Variable',
    unknown: 'unknown',
    changed: (old: string, value: string) => `${value}, was ${old}`,
    /**
     * Warns that the persisted fields may differ from Figure 2: etcd saves commitIndex, and a buggy server may not save
     * its vote.
     */
    diskMayDiffer: '“Disk” follows Figure 2. These servers may differ.',
    noDisk: 'currentTerm, votedFor and the log belong on disk.',
  },
  entries: (count: number) => (count === 1 ? '1 entry' : `${count} entries`),
  election: 'timer',
  heartbeat: 'heartbeat',
  timeLeft: (left: string, ms: number) => `${left} of ${formatMs(ms)} ms`,
  machine: 'Its values',
  machineEmpty: 'no values in memory',
  none: 'none',
  offNotVoter: 'off: not a voter',

  noOp: {
    title: 'No-op',
    open: (index: number) =>
      `As far as it knows, the log is committed only up to index ${index}. To learn whether later entries are committed, it must commit an entry from its own term.`,
    done: (index: number) =>
      `It knows that entries up to ${index} are committed, including one from its own term.`,
  },
  preVote: {
    title: 'Pre-vote',
    asks: (term: number, own: number) =>
      `It is seeking pre-votes for term ${term}, but is still in term ${own}.`,
  },
  contact: {
    title: 'Contact with a majority',
    heard: (ids: readonly string[], ms: number) =>
      `${ids.join(', ')}, within the last ${formatMs(ms)} ms.`,
    never: 'It has not heard from a majority yet.',
    lease: (ms: number) =>
      ms > 0 ? `Its lease lasts another ${formatMs(ms)} ms.` : 'It has no lease now.',
    leaseGivenUp:
      'It has no lease for the rest of this term, because it sent a TimeoutNow that may still start an election.',
  },
  transfer: {
    title: 'Leadership transfer',
    to: (id: string, ms: number) => `Handing leadership to ${id}. Time left: ${formatMs(ms)} ms.`,
  },
  reads: { title: 'Open reads', none: 'none', unknown: 'awaits a commit in this term' },
  snapshot: { title: 'Snapshot', none: 'none yet', note: 'on disk' },
  sessions: {
    title: 'Client sessions',
    note: 'last number and reply',
    none: 'none yet',
    at: (index: number) => `index ${index}`,
  },
  members: {
    title: 'Its configuration',
    from: (index: number, isCommitted: boolean) =>
      `index ${index}, ${isCommitted ? 'known to be committed' : 'stored'}`,
    needs: (needed: number) => `needs ${needed}`,
    votes: 'Replies that said yes:',
    copies: (index: number) => `Known copies of entry ${index}:`,
    outsider: 'As far as it knows, it is not in a cluster yet.',
    notVoter: 'It is not a voter in this configuration.',
    behind: (count: number, leader: string) =>
      `It is ${count} ${count === 1 ? 'entry' : 'entries'} behind ${leader}.`,
  },
};

export type NodeInspectorWords = typeof enNodeInspector;
