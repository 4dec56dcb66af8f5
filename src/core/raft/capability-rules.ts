import type { Log } from './node.js';

/**
 * The decisions that Figure 2 leaves out and real systems add, each with its section; `D` is Ongaro's dissertation. The
 * capabilities that switch them on are in `capabilities.ts`. Times are in ms, by the node's own clock.
 */
export interface CapabilityRules {
  // No-op entry, §8
  /** Returns the term of the empty entry that a new leader appends, or null if it appends none. */
  firstEntryTerm(currentTerm: number, log: Log): number | null;

  // Fast backup, end of §5.3 and D§4.2.1
  /** Decides if a follower whose log is too short adds the log's length to its rejection. */
  hintsLogLength(): boolean;
  /** Checks whether the follower's log ends before prevLogIndex. */
  isTooShort(prevLogIndex: number, lastLogIndex: number): boolean;
  /** Decides if a follower with a conflicting entry says where that entry's term begins. */
  hintsConflict(): boolean;

  // Pre-vote, D§9.6
  /** Decides if a node asks whether it would win before it starts a new term. */
  usesPreVote(): boolean;
  /** Decides if a reply counts. A pre-candidate counts only pre-votes, and a candidate counts only votes. */
  isExpectedVoteReply(isPreVote: boolean, isPreCandidate: boolean): boolean;
  /** Decides if a node that would vote for the candidate resets its election timer. */
  preVoteRestartsTimer(): boolean;

  // Leader stickiness and CheckQuorum, D§4.2.3 and D§6.2
  /** Checks whether a node has heard from a leader too recently to support another candidate. */
  hasRecentLeader(msSinceLeader: number, minElectionTimeout: number): boolean;
  /** Decides if a node that hears from a leader ignores RequestVote. */
  ignoresCandidates(): boolean;
  /** Decides if a node adopts the term of a request that it ignores. */
  adoptsIgnoredTerm(): boolean;
  /** Decides if a leader steps down when no majority replies. */
  checksQuorum(): boolean;
  /** Returns the time up to which a reply shows that the follower still followed this leader. */
  contactAt(sentAt: number, arrivedAt: number): number;

  // Leadership transfer, D§3.10
  /** Decides if a leader can hand over to another node. */
  transfers(): boolean;
  /** Checks whether the new leader's log is complete. */
  isCaughtUp(matchIndex: number, lastLogIndex: number): boolean;
  /** Decides if a leader takes commands while it hands over. */
  takesCommandsInTransfer(): boolean;
  /** Checks whether a transfer has failed. */
  givesUpTransfer(waited: number, electionTimeout: number): boolean;

  // Reads without log entries, D§6.4
  /** Decides if a leader answers reads after a majority has confirmed that it still leads. */
  readsByIndex(): boolean;
  /** Checks whether a leader knows everything that is committed. */
  knowsCommitted(termAtCommitIndex: number, currentTerm: number): boolean;
  /**
   * Checks whether a follower has replied to a request that was sent after a read arrived. The two times are passed for
   * edited rules. They cannot decide this, because a request and a read can fall within one millisecond.
   */
  confirmsRead(heardRound: number, readRound: number, heardAt: number, askedAt: number): boolean;
  /** Decides if a leader answers reads at once while it has a lease. */
  readsByLease(): boolean;
  /** Returns how long a lease lasts. Clocks can drift, so a lease is shorter than any election timeout. */
  leaseDuration(minElectionTimeout: number): number;
  /** Decides if a leader trusts its lease after it has asked another node to take over. */
  keepsLeaseInTransfer(): boolean;
  /** Decides if a restarted node, which has forgotten its leader, behaves as if it had just heard from one. */
  assumesLeaderAfterRestart(): boolean;

  // Snapshots, §7 and Figure 13
  /** Decides if a node replaces applied entries with snapshots. */
  compacts(): boolean;
  /** Returns the index whose state goes into a snapshot. */
  snapshotStateAt(lastIncludedIndex: number, lastApplied: number): number;
  /** Checks whether a snapshot has nothing new for its receiver. */
  isOldSnapshot(lastIncludedIndex: number, commitIndex: number): boolean;
  /** Decides if the entries after a received snapshot stay (InstallSnapshot 6 and 7). */
  keepsAfterSnapshot(hasLastEntry: boolean): boolean;
  /** Decides if a restarted node loads the state from its snapshot. */
  restoresState(): boolean;

  // Client sessions, D§6.3
  /** Decides if entries contain the client's name and number. */
  hasSessions(): boolean;
  /** Checks whether a command was executed before. */
  isDuplicate(sequence: number, lastSequence: number, isLeader: boolean): boolean;
  /** Decides if a node remembers the number and result of a command that it applies. */
  recordsSession(sequence: number, lastSequence: number, isLeader: boolean): boolean;
  /** Decides if snapshots contain the sessions. */
  snapshotHasSessions(lastIncludedIndex: number, lastApplied: number): boolean;

  // Learners, D§4.2.1
  /** Decides if a cluster can have members that are not voters. */
  hasLearners(): boolean;
  /** Decides if learners count in majorities. */
  countsLearners(): boolean;
  /** Decides if a learner starts elections. */
  learnerCampaigns(): boolean;
  /** Decides if a node considers a request for its vote. It may have become a voter without knowing. */
  considersVote(isVoter: boolean, isCandidateVoter: boolean): boolean;

  // Changes of voters, §6 and D§4.1
  /** Returns how the voters change: by joint consensus, one at a time, or not at all. */
  changesVoters(): 'joint' | 'single' | null;
  /** Decides if a leader refuses a change because of an earlier one. */
  isChangeInProgress(isChanging: boolean): boolean;
  /** Decides if adding and removing this many voters needs a configuration with both sets first. */
  needsJoint(changed: number): boolean;
  /** Decides if each set of a joint configuration needs its own majority. */
  needsBothMajorities(): boolean;
  /** Decides if a leader counts its own copy of an entry in a set that it does not belong to. */
  outsiderCountsItself(): boolean;
  /** Checks whether any majority before a change overlaps with any majority after it. */
  isSmallChange(changed: number): boolean;
  /** Checks whether no earlier leader's change can still be committed. Ongaro added this rule after his dissertation. */
  isReadyToChange(termAtCommitIndex: number, currentTerm: number): boolean;
}

/** The fraction of the shortest election timeout that a lease lasts. The rest allows for clock drift. */
const LEASE_FRACTION = 0.8;

/**
 * The rules with every capability switched off. The other rules of a capability have no effect until it is switched on.
 */
export const DEFAULT_CAPABILITY_RULES: CapabilityRules = {
  firstEntryTerm: () => null,

  hintsLogLength: () => false,
  isTooShort: (prevLogIndex, lastLogIndex) => prevLogIndex > lastLogIndex,
  hintsConflict: () => false,

  usesPreVote: () => false,
  isExpectedVoteReply: (isPreVote, isPreCandidate) => isPreVote === isPreCandidate,
  preVoteRestartsTimer: () => false,

  hasRecentLeader: (msSinceLeader, minElectionTimeout) => msSinceLeader < minElectionTimeout,
  ignoresCandidates: () => false,
  adoptsIgnoredTerm: () => false,
  checksQuorum: () => false,
  contactAt: (sentAt) => sentAt,

  transfers: () => false,
  isCaughtUp: (matchIndex, lastLogIndex) => matchIndex === lastLogIndex,
  takesCommandsInTransfer: () => false,
  givesUpTransfer: (waited, electionTimeout) => waited >= electionTimeout,

  readsByIndex: () => false,
  knowsCommitted: (termAtCommitIndex, currentTerm) => termAtCommitIndex === currentTerm,
  confirmsRead: (heardRound, readRound) => heardRound >= readRound,
  readsByLease: () => false,
  leaseDuration: (minElectionTimeout) => LEASE_FRACTION * minElectionTimeout,
  keepsLeaseInTransfer: () => false,
  assumesLeaderAfterRestart: () => false,

  compacts: () => false,
  snapshotStateAt: (lastIncludedIndex) => lastIncludedIndex,
  isOldSnapshot: (lastIncludedIndex, commitIndex) => lastIncludedIndex <= commitIndex,
  keepsAfterSnapshot: (hasLastEntry) => hasLastEntry,
  restoresState: () => true,

  hasSessions: () => false,
  isDuplicate: (sequence, lastSequence) => sequence <= lastSequence,
  recordsSession: () => true,
  snapshotHasSessions: () => true,

  hasLearners: () => false,
  countsLearners: () => false,
  learnerCampaigns: () => false,
  considersVote: () => true,

  changesVoters: () => null,
  isChangeInProgress: (isChanging) => isChanging,
  needsJoint: () => true,
  needsBothMajorities: () => true,
  outsiderCountsItself: () => false,
  isSmallChange: (changed) => changed <= 1,
  isReadyToChange: (termAtCommitIndex, currentTerm) => termAtCommitIndex === currentTerm,
};
