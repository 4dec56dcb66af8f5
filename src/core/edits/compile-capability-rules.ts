import { termAt } from '../raft/node.js';
import { LATEST_TERM } from '../raft/terms.js';
import { whole, type Makers } from './rule-builders.js';

/** A line can switch off a part of a capability, but cannot switch it on in a cluster without it. */
const ifOn = (isOn: boolean, line: () => boolean) => () => isOn && line();

export const makersBeyond: Makers = {
  firstEntryTerm(ask, base) {
    const term = ask('first-entry');
    return (currentTerm, log) =>
      base.firstEntryTerm(currentTerm, log) === null
        ? null
        : whole(term(currentTerm, termAt(log, log.length)), 1, LATEST_TERM);
  },

  appliesNoOp: (ask) => ask('skips-no-op'),
  isTooShort: (ask) => ask('too-short'),
  hintsConflict: (ask, base) => ifOn(base.hintsConflict(), ask('tells-conflict')),

  isLateRejection(ask) {
    const isLate = ask('late-rejection');
    return ({ prevLogIndex }, ...others) => isLate(prevLogIndex, ...others);
  },

  checksQuorum: (ask, base) => ifOn(base.checksQuorum(), ask('checks-quorum')),
  hasRecentLeader: (ask) => ask('hears-leader'),
  isExpectedVoteReply: (ask) => ask('pre-vote-answer'),
  preVoteRestartsTimer: (ask) => ask('pre-vote-resets-timer'),
  adoptsIgnoredTerm: (ask) => ask('adopts-ignored-term'),
  contactAt: (ask) => ask('leader-contact'),
  isCaughtUp: (ask) => ask('caught-up'),
  takesCommandsInTransfer: (ask) => ask('commands-in-transfer'),
  givesUpTransfer: (ask) => ask('transfer-fails'),
  knowsCommitted: (ask) => ask('knows-committed'),
  confirmsRead: (ask) => ask('confirms-read'),
  leaseDuration: (ask) => ask('lease'),
  keepsLeaseInTransfer: (ask) => ask('lease-in-transfer'),
  assumesLeaderAfterRestart: (ask, base) =>
    ifOn(base.assumesLeaderAfterRestart(), ask('lease-after-restart')),

  snapshotStateAt(ask) {
    const index = ask('snapshot-state');
    return (lastIncludedIndex, lastApplied) => whole(index(lastIncludedIndex, lastApplied), 0);
  },

  isOldSnapshot: (ask) => ask('old-snapshot'),
  keepsAfterSnapshot: (ask) => ask('keeps-entries'),
  restoresState: (ask) => ask('loads-snapshot'),
  isDuplicate: (ask) => ask('duplicate'),
  recordsSession: (ask) => ask('records-session'),
  snapshotHasSessions: (ask) => ask('snapshot-sessions'),
  countsLearners: (ask) => ask('counts-learners'),
  learnerCampaigns: (ask) => ask('learner-election'),
  considersVote: (ask) => ask('considers-vote'),
  needsJoint: (ask) => ask('needs-joint'),
  needsBothMajorities: (ask) => ask('both-majorities'),
  outsiderCountsItself: (ask) => ask('outsider-counts'),
  isChangeInProgress: (ask) => ask('change-open'),
  isSmallChange: (ask) => ask('small-change'),
  isReadyToChange: (ask) => ask('ready-to-change'),
};
