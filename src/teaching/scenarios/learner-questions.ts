import type { ScenarioName } from './scenario-names.js';

/** A position in a scenario. Stop 0 is the start, and the end is numbered after the last stop. */
export interface ScenarioStopRef {
  readonly scenario: ScenarioName;
  readonly stop: number;
}

/**
 * Maps learners' questions, most common first, to the scenario stop that answers them (null if none does). The keys
 * appear in URLs and must not change.
 */
export const SCENARIO_STOP_BY_QUESTION = {
  raft: { scenario: 'replication', stop: 5 },
  'who-leads': { scenario: 'first-election', stop: 3 },
  'leader-crashes': { scenario: 'leader-crash', stop: 3 },
  'two-leaders': { scenario: 'minority-leader', stop: 3 },
  committed: { scenario: 'replication', stop: 3 },
  'crash-before-commit': { scenario: 'unanswered', stop: 3 },
  'previous-term': { scenario: 'figure-8', stop: 7 },
  paxos: null,

  roles: { scenario: 'first-election', stop: 3 },
  terms: { scenario: 'frozen-leader', stop: 4 },
  heartbeats: { scenario: 'first-election', stop: 4 },
  'random-timeouts': { scenario: 'split-vote', stop: 4 },
  tie: { scenario: 'split-vote', stop: 3 },
  vote: { scenario: 'two-candidates', stop: 2 },
  'outdated-log': { scenario: 'stale-candidate', stop: 2 },
  'longest-log': { scenario: 'conflicting-tail', stop: 1 },
  timeouts: { scenario: 'slow-network', stop: 3 },

  write: { scenario: 'replication', stop: 4 },
  'follower-commits': { scenario: 'replication', stop: 5 },
  'crash-after-commit': { scenario: 'crash-after-reply', stop: 3 },
  uncommitted: { scenario: 'conflicting-tail', stop: 4 },
  'no-op': { scenario: 'with-no-op', stop: 3 },
  'catch-up': { scenario: 'catch-up', stop: 5 },
  'log-matching': { scenario: 'figure-7', stop: 2 },
  'out-of-order': { scenario: 'late-and-short', stop: 4 },
  batching: { scenario: 'entry-by-entry', stop: 4 },
  'commit-index': { scenario: 'four-indexes', stop: 5 },
  'match-index': { scenario: 'four-indexes', stop: 2 },

  'how-many': { scenario: 'no-majority', stop: 2 },
  'odd-number': { scenario: 'even-split', stop: 2 },
  partition: { scenario: 'partition', stop: 2 },
  'isolated-leader': { scenario: 'with-check-quorum', stop: 2 },
  rejoin: { scenario: 'without-pre-vote', stop: 3 },
  persist: { scenario: 'two-votes', stop: 4 },
  restart: { scenario: 'restart-of-all', stop: 4 },
  'not-tolerated': null,

  'find-leader': { scenario: 'ask-anyone', stop: 2 },
  'follower-read': { scenario: 'follower-read', stop: 2 },
  linearizable: { scenario: 'with-read-index', stop: 4 },
  'leader-read': { scenario: 'without-read-index', stop: 3 },
  retry: { scenario: 'without-sessions', stop: 3 },
  'add-server': { scenario: 'with-learners', stop: 3 },
  'joint-consensus': { scenario: 'with-joint-consensus', stop: 3 },
  'remove-leader': { scenario: 'leader-leaves', stop: 3 },
  'log-grows': { scenario: 'with-snapshots', stop: 1 },
} as const satisfies Readonly<Record<string, ScenarioStopRef | null>>;

export type QuestionName = keyof typeof SCENARIO_STOP_BY_QUESTION;

export const QUESTION_NAMES = Object.keys(SCENARIO_STOP_BY_QUESTION) as readonly QuestionName[];
