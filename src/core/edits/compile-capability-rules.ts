import { termAt } from '../raft/node.js';
import { MAX_TERM } from '../raft/term-and-role-changes.js';
import { clampToInteger, type RuleBuilders } from './rule-builders.js';

/**
 * Evaluates a line only if its capability is enabled. An edit can switch off part of a capability, but cannot switch it
 * on.
 */
const ifEnabled = (isEnabled: boolean, line: () => boolean) => () => isEnabled && line();

export const CAPABILITY_RULE_BUILDERS: RuleBuilders = {
  firstEntryTerm(getLine, base) {
    const term = getLine('first-entry');
    return (currentTerm, log) =>
      base.firstEntryTerm(currentTerm, log) === null
        ? null
        : clampToInteger(term(currentTerm, termAt(log, log.length)), 1, MAX_TERM);
  },

  appliesNoOp: (getLine) => getLine('skips-no-op'),
  isTooShort: (getLine) => getLine('too-short'),
  hintsConflict: (getLine, base) => ifEnabled(base.hintsConflict(), getLine('tells-conflict')),

  isLateRejection(getLine) {
    const isLate = getLine('late-rejection');
    return ({ prevLogIndex }, ...others) => isLate(prevLogIndex, ...others);
  },

  checksQuorum: (getLine, base) => ifEnabled(base.checksQuorum(), getLine('checks-quorum')),
  hasRecentLeader: (getLine) => getLine('hears-leader'),
  isExpectedVoteReply: (getLine) => getLine('pre-vote-answer'),
  preVoteRestartsTimer: (getLine) => getLine('pre-vote-resets-timer'),
  adoptsIgnoredTerm: (getLine) => getLine('adopts-ignored-term'),
  contactAt: (getLine) => getLine('leader-contact'),
  isCaughtUp: (getLine) => getLine('caught-up'),
  takesCommandsInTransfer: (getLine) => getLine('commands-in-transfer'),
  givesUpTransfer: (getLine) => getLine('transfer-fails'),
  knowsCommitted: (getLine) => getLine('knows-committed'),
  confirmsRead: (getLine) => getLine('confirms-read'),
  leaseDuration: (getLine) => getLine('lease'),
  keepsLeaseInTransfer: (getLine) => getLine('lease-in-transfer'),
  assumesLeaderAfterRestart: (getLine, base) =>
    ifEnabled(base.assumesLeaderAfterRestart(), getLine('lease-after-restart')),

  snapshotStateAt(getLine) {
    const index = getLine('snapshot-state');
    return (lastIncludedIndex, lastApplied) =>
      clampToInteger(index(lastIncludedIndex, lastApplied), 0);
  },

  isOldSnapshot: (getLine) => getLine('old-snapshot'),
  keepsAfterSnapshot: (getLine) => getLine('keeps-entries'),
  restoresState: (getLine) => getLine('loads-snapshot'),
  isDuplicate: (getLine) => getLine('duplicate'),
  recordsSession: (getLine) => getLine('records-session'),
  snapshotHasSessions: (getLine) => getLine('snapshot-sessions'),
  countsLearners: (getLine) => getLine('counts-learners'),
  learnerCampaigns: (getLine) => getLine('learner-election'),
  considersVote: (getLine) => getLine('considers-vote'),
  needsJoint: (getLine) => getLine('needs-joint'),
  needsBothMajorities: (getLine) => getLine('both-majorities'),
  outsiderCountsItself: (getLine) => getLine('outsider-counts'),
  isChangeInProgress: (getLine) => getLine('change-open'),
  isSmallChange: (getLine) => getLine('small-change'),
  isReadyToChange: (getLine) => getLine('ready-to-change'),
};
