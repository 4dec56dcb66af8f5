import type { ScenarioName } from './scenario-names.js';
import type { RunDescription } from './run-description.js';
import { readBuiltInFile, type ScenarioDocument } from './scenario-document.js';
import type { Expectation } from './expectation.js';
import { CAPABILITY_SCENARIO_FILES } from './capability-scenario-files.js';
import changeTheMembers from './challenges/change-the-members.json';
import crashTheMost from './challenges/crash-the-most.json';
import deleteTwo from './challenges/delete-two.json';
import forgottenVote from './challenges/forgotten-vote.json';
import leaderWithoutWrite from './challenges/leader-without-write.json';
import lostAndFound from './challenges/lost-and-found.json';
import lostWrite from './challenges/lost-write.json';
import majorityNotEnough from './challenges/majority-not-enough.json';
import makeFigure8 from './challenges/make-figure-8.json';
import missingEntry from './challenges/missing-entry.json';
import ownFault from './challenges/own-fault.json';
import replaceAWrite from './challenges/replace-a-write.json';
import splitInTwo from './challenges/split-in-two.json';
import storedNotApplied from './challenges/stored-not-applied.json';
import termTen from './challenges/term-ten.json';
import threeSplits from './challenges/three-splits.json';
import twoAnswers from './challenges/two-answers.json';
import twoInOneTerm from './challenges/two-in-one-term.json';
import twoLeaders from './challenges/two-leaders.json';
import voteTwice from './challenges/vote-twice.json';
import askAnyone from './library/ask-anyone.json';
import catchUp from './library/catch-up.json';
import conflictingTail from './library/conflicting-tail.json';
import crashAfterReply from './library/crash-after-reply.json';
import deafFollower from './library/deaf-follower.json';
import deafLeader from './library/deaf-leader.json';
import entryByEntry from './library/entry-by-entry.json';
import evenSplit from './library/even-split.json';
import fastClock from './library/fast-clock.json';
import figure1 from './library/figure-1.json';
import figure7 from './library/figure-7.json';
import figure8 from './library/figure-8.json';
import figure8Mistake from './library/figure-8-mistake.json';
import figure8Saved from './library/figure-8-saved.json';
import firstElection from './library/first-election.json';
import followerLags from './library/follower-lags.json';
import followerRead from './library/follower-read.json';
import fourIndexes from './library/four-indexes.json';
import frozenLeader from './library/frozen-leader.json';
import lateAndShort from './library/late-and-short.json';
import leaderCrash from './library/leader-crash.json';
import lostHeartbeats from './library/lost-heartbeats.json';
import minorityLeader from './library/minority-leader.json';
import nineNodes from './library/nine-nodes.json';
import noMajority from './library/no-majority.json';
import partialMesh from './library/partial-mesh.json';
import partition from './library/partition.json';
import replication from './library/replication.json';
import restartOfAll from './library/restart-of-all.json';
import retry from './library/retry.json';
import singleNode from './library/single-node.json';
import slowFollower from './library/slow-follower.json';
import slowNetwork from './library/slow-network.json';
import splitAfterCrash from './library/split-after-crash.json';
import splitVote from './library/split-vote.json';
import staleCandidate from './library/stale-candidate.json';
import storm from './library/storm.json';
import termInflation from './library/term-inflation.json';
import twoCandidates from './library/two-candidates.json';
import twoVotesSaved from './library/two-votes-saved.json';
import twoVotes from './library/two-votes.json';
import unanswered from './library/unanswered.json';
import wipedFollower from './library/wiped-follower.json';
import wipedVoter from './library/wiped-voter.json';

/** The library's files, which users can also open by hand. */
const SCENARIO_FILES: Readonly<Record<ScenarioName, unknown>> = {
  'first-election': firstElection,
  'split-after-crash': splitAfterCrash,
  'split-vote': splitVote,
  'two-candidates': twoCandidates,
  'stale-candidate': staleCandidate,
  'leader-crash': leaderCrash,
  'fast-clock': fastClock,
  'single-node': singleNode,
  'nine-nodes': nineNodes,
  replication,
  'catch-up': catchUp,
  'follower-lags': followerLags,
  'slow-follower': slowFollower,
  'conflicting-tail': conflictingTail,
  'late-and-short': lateAndShort,
  unanswered,
  'crash-after-reply': crashAfterReply,
  'entry-by-entry': entryByEntry,
  'four-indexes': fourIndexes,
  'figure-1': figure1,
  'figure-7': figure7,
  'figure-8': figure8,
  'figure-8-saved': figure8Saved,
  'figure-8-mistake': figure8Mistake,
  'lost-heartbeats': lostHeartbeats,
  'slow-network': slowNetwork,
  partition,
  'minority-leader': minorityLeader,
  'even-split': evenSplit,
  'term-inflation': termInflation,
  'deaf-follower': deafFollower,
  'deaf-leader': deafLeader,
  'partial-mesh': partialMesh,
  'frozen-leader': frozenLeader,
  storm,
  'no-majority': noMajority,
  'restart-of-all': restartOfAll,
  'wiped-follower': wipedFollower,
  'wiped-voter': wipedVoter,
  'two-votes': twoVotes,
  'two-votes-saved': twoVotesSaved,
  'ask-anyone': askAnyone,
  'follower-read': followerRead,
  retry,
  ...CAPABILITY_SCENARIO_FILES,
  'two-leaders': twoLeaders,
  'three-splits': threeSplits,
  'lost-write': lostWrite,
  'lost-and-found': lostAndFound,
  'term-ten': termTen,
  'make-figure-8': makeFigure8,
  'own-fault': ownFault,
  'two-in-one-term': twoInOneTerm,
  'missing-entry': missingEntry,
  'two-answers': twoAnswers,
  'change-the-members': changeTheMembers,
  'crash-the-most': crashTheMost,
  'split-in-two': splitInTwo,
  'stored-not-applied': storedNotApplied,
  'leader-without-write': leaderWithoutWrite,
  'delete-two': deleteTwo,
  'forgotten-vote': forgottenVote,
  'replace-a-write': replaceAWrite,
  'vote-twice': voteTwice,
  'majority-not-enough': majorityNotEnough,
};

export const loadScenario = (name: ScenarioName): ScenarioDocument =>
  readBuiltInFile(SCENARIO_FILES[name]);

/** The run's own expectations, or those of its scenario in the library. */
export function expectationsFromMetadata({ name, expect }: RunDescription): readonly Expectation[] {
  if (expect !== null) return expect;
  return name === null ? [] : (loadScenario(name).runDescription?.expect ?? []);
}
