/** Figures and sections of the extended Raft paper for each glossary entry. */
export const GLOSSARY_PAPER_REFERENCES = {
  // State, as Figure 2 lists it
  currentTerm: 'Figure 2, §5.1',
  votedFor: 'Figure 2, §5.2',
  log: 'Figure 2, §5.3',
  commitIndex: 'Figure 2, §5.3',
  lastApplied: 'Figure 2, §5.3',
  nextIndex: 'Figure 2, §5.3',
  matchIndex: 'Figure 2, §5.3',
  electionTimeout: 'Figure 2, §5.2',
  heartbeat: 'Figure 2, §5.2',
  machine: 'Figure 1, §2',

  // Bodies of requests and replies
  term: 'Figure 2, §5.1',
  candidateId: 'Figure 2, §5.2',
  lastLogIndex: 'Figure 2, §5.4.1',
  lastLogTerm: 'Figure 2, §5.4.1',
  voteGranted: 'Figure 2, §5.2',
  leaderId: 'Figure 2, §8',
  prevLogIndex: 'Figure 2, §5.3',
  prevLogTerm: 'Figure 2, §5.3',
  entries: 'Figure 2, §5.3',
  leaderCommit: 'Figure 2, §5.3',
  success: 'Figure 2, §5.3',
  vouched: 'Figure 2, §5.3',
  conflictTerm: '§5.3',
  conflictIndex: '§5.3',
  lastIncludedIndex: 'Figure 13, §7',
  lastIncludedTerm: 'Figure 13, §7',
  data: 'Figure 13, §7',
  lastConfig: '§7',
  sequence: '§8',
  command: '§8',
  index: '§5.3',
  result: '§8',
  error: '§8',
  leader: '§8',

  // The legend of the logs
  committed: '§5.3',
  stored: '§5.3',

  // Safety properties
  'election-safety': 'Figure 3, §5.2',
  'leader-append-only': 'Figure 3, §5.3',
  'log-matching': 'Figure 3, §5.3',
  'leader-completeness': 'Figure 3, §5.4',
  'state-machine-safety': 'Figure 3, §5.4.3',
  'fresh-reads': '§8',
  'exactly-once': '§8',

  // Settings
  'figure-2': 'Figure 2',
  'memory-only': 'Figure 2',
  client: '§8',
  nodes: '§5.1',
  timeout: '§5.2, §5.6',
  network: '§2',
  stream: '§8',
  faults: '§2',

  marks: '§5.2, §5.3, §5.5, §8',
} as const;

/** A name on the page that has a tooltip. */
export type GlossaryId = keyof typeof GLOSSARY_PAPER_REFERENCES;

export interface GlossaryWords {
  /** Formats a list of figures and sections. */
  readonly source: (cited: string) => string;
  readonly meanings: Readonly<Record<GlossaryId, string>>;
}
