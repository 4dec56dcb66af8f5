import { MAX_TERM } from '../raft/term-and-role-changes.js';
import { clampToInteger, fromLine, type RuleBuilders } from './rule-builders.js';

/**
 * Evaluates a line only if its capability is enabled. An edit can switch off part of a capability, but cannot switch it
 * on.
 */
const ifEnabled = (isEnabled: () => boolean, line: () => boolean) => () => isEnabled() && line();

export const CAPABILITY_RULE_BUILDERS: RuleBuilders = {
  firstEntryTerm(getLine, base) {
    const term = getLine('first-entry');
    return (currentTerm, log) =>
      base.firstEntryTerm(currentTerm, log) === null ? null : clampToInteger(term(), 1, MAX_TERM);
  },

  appliesNoOp: (getLine) => getLine('skips-no-op'),
  isTooShort: (getLine) => getLine('too-short'),
  hintsConflict: (getLine, base) =>
    ifEnabled(() => base.hintsConflict(), getLine('tells-conflict')),
  isLateRejection: (getLine) => getLine('late-rejection'),
  checksQuorum: (getLine, base) => ifEnabled(() => base.checksQuorum(), getLine('checks-quorum')),
  hasRecentLeader: fromLine('hears-leader', (ago, electionTimeout) => ({ ago, electionTimeout })),
  isExpectedVoteReply: (getLine) => getLine('pre-vote-answer'),
  preVoteRestartsTimer: (getLine) => getLine('pre-vote-resets-timer'),
  adoptsIgnoredTerm: (getLine) => getLine('adopts-ignored-term'),
  contactAt: fromLine('leader-contact', (sentAt, arrivedAt) => ({ sentAt, arrivedAt })),
  isCaughtUp: fromLine('caught-up', (matchIndex, lastLogIndex) => ({ matchIndex, lastLogIndex })),
  takesCommandsInTransfer: (getLine) => getLine('commands-in-transfer'),
  givesUpTransfer: fromLine('transfer-fails', (waited, electionTimeout) => ({
    waited,
    electionTimeout,
  })),
  knowsCommitted: fromLine('knows-committed', (committedTerm, currentTerm) => ({
    committedTerm,
    currentTerm,
  })),
  confirmsRead: fromLine('confirms-read', (heardRound, readRound, heardAt, askedAt) => ({
    heardRound,
    readRound,
    heardAt,
    askedAt,
  })),
  leaseDuration: fromLine('lease', (electionTimeout) => ({ electionTimeout })),
  keepsLeaseInTransfer: (getLine) => getLine('lease-in-transfer'),
  assumesLeaderAfterRestart: (getLine, base) =>
    ifEnabled(() => base.assumesLeaderAfterRestart(), getLine('lease-after-restart')),

  snapshotStateAt(getLine) {
    const index = getLine('snapshot-state');
    return (lastIncludedIndex, lastApplied) =>
      clampToInteger(index({ lastIncludedIndex, lastApplied }), 0);
  },

  isOldSnapshot: (getLine) => getLine('old-snapshot'),
  keepsAfterSnapshot: (getLine) => getLine('keeps-entries'),
  restoresState: (getLine) => getLine('loads-snapshot'),
  isDuplicate: fromLine('duplicate', (sequence, lastSequence, isLeader) => ({
    sequence,
    lastSequence,
    isLeader,
  })),
  recordsSession: fromLine('records-session', (sequence, lastSequence, isLeader) => ({
    sequence,
    lastSequence,
    isLeader,
  })),
  snapshotHasSessions: fromLine('snapshot-sessions', (lastIncludedIndex, lastApplied) => ({
    lastIncludedIndex,
    lastApplied,
  })),
  countsLearners: (getLine) => getLine('counts-learners'),
  learnerCampaigns: (getLine) => getLine('learner-election'),
  considersVote: (getLine) => getLine('considers-vote'),
  needsJoint: fromLine('needs-joint', (changed) => ({ changed })),
  needsBothMajorities: (getLine) => getLine('both-majorities'),
  outsiderCountsItself: (getLine) => getLine('outsider-counts'),
  isChangeInProgress: (getLine) => getLine('change-open'),
  isSmallChange: (getLine) => getLine('small-change'),
  isReadyToChange: (getLine) => getLine('ready-to-change'),
};
