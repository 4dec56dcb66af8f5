import type { LineEdits } from './editable-lines.js';

/** Bugs in capabilities. `D` is Ongaro's dissertation. */
export const CAPABILITY_BUG_EDITS = {
  // No-op, §8
  'no-op-of-old-term': { 'first-entry': 'lastLogTerm' },
  'no-op-not-understood': { 'skips-no-op': 'false' },

  // Fast backup, §5.3
  'hint-is-own-end': { 'too-short': 'true', 'after-hint': 'hint' },
  'late-hint-believed': { 'late-rejection': 'false' },

  // Pre-vote, D§9.6
  'pre-vote-is-vote': { 'pre-vote-answer': 'true' },
  'pre-vote-term-ignored': { 'newer-pre-vote': 'false' },
  'pre-vote-restarts-timer': { 'pre-vote-resets-timer': 'true' },

  // CheckQuorum, D§6.2 and D§4.2.3
  'sticky-without-check': { 'checks-quorum': 'false' },
  'sticky-adopts-term': { 'adopts-ignored-term': 'true' },
  'leader-counts-late-answers': { 'leader-contact': 'arrivedAt' },

  // Leadership transfer, D§3.10
  'transfer-to-laggard': { 'caught-up': 'true' },
  'commands-during-transfer': { 'commands-in-transfer': 'true' },
  'transfer-never-ends': { 'transfer-fails': 'false' },

  // ReadIndex, D§6.4
  'reads-unconfirmed': { 'confirms-read': 'true' },
  'reads-before-first-commit': { 'knows-committed': 'true' },

  // Lease reads, D§6.4.1
  'lease-trusts-clock': { lease: 'electionTimeout' },
  'lease-outlives-transfer': { 'lease-in-transfer': 'true' },
  'lease-forgotten': { 'lease-after-restart': 'false' },

  // Snapshots, §7
  'old-snapshot-installed': { 'old-snapshot': 'false' },
  'restart-from-nothing': { 'loads-snapshot': 'false' },
  'snapshot-of-now': { 'snapshot-state': 'lastApplied' },

  // Sessions, D§6.3
  'sessions-of-the-leader': { 'records-session': 'isLeader' },
  'sessions-not-in-snapshot': { 'snapshot-sessions': 'false' },

  // Learners, D§4.2.1
  'learner-counted': { 'counts-learners': 'true' },
  'learner-refuses-vote': { 'considers-vote': 'isVoter' },
  'learner-stands': { 'learner-election': 'true' },

  // Joint consensus, §6
  'no-joint': { 'needs-joint': 'false' },
  'one-majority': { 'both-majorities': 'false' },
  'removed-leader-counts-itself': { 'outsider-counts': 'true' },

  // One server at a time, D§4.1
  'single-without-no-op': { 'ready-to-change': 'true' },
  'changes-overlap': { 'change-open': 'false' },
} as const satisfies Record<string, LineEdits>;
