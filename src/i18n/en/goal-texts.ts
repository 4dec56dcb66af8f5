import type { GoalFailure, MoveObstacle } from '../../teaching/scenarios/lesson-goals.js';
import type { LessonGoalName } from '../../teaching/scenarios/scenario-names.js';

/** `goal` replaces the challenge's text where that needs words or actions that the lesson has not taught. */
export interface LessonGoalTexts {
  readonly goal?: string;
  /** The rule that let the attempt succeed. */
  readonly rule: string;
}

function describeFailure(failure: GoalFailure): string {
  switch (failure.why) {
    case 'confirmedEarly':
      return `S1 confirmed the write while ${failure.count === 0 ? 'no' : 'only one'} server was down. It does not need that many copies.`;
    case 'userGaveUp':
      return 'The user gave up waiting, because too few servers had the write. S1 needs three of five.';
    case 'votedForOther':
      return `${failure.server} still had its vote, and gave it to ${failure.candidate}. Two of three votes are enough to win.`;
    case 'threeCandidates':
      return 'Nobody can win this election, but it has three candidates. The goal allows only two.';
    case 'twoCrashed':
      return 'Only one server is running, and the goal needs two. A majority is still two of three, even while servers are down.';
    case 'crashedTooEarly':
      return `${failure.server} crashed before it had stored x = 1.`;
    case 'appliedByAll':
      return 'All three have applied x = 1. A heartbeat told both followers that it is committed.';
    case 'keptByMajority':
      return `${failure.server} won, and has copied x = 2 to a majority. No log has an entry from a later term, so their logs are more up to date than any log without it.`;
    case 'deletedTooMany':
      return `The winner’s log is shorter than S1’s was, but it ends in a later term, which counts first. Its entry 2 differs, so S1 deleted ${failure.count} entries, from index 2 on.`;
    case 'copiedToOthers':
      return 'S1 won, and a leader never deletes its own entries. But the longest log need not win: S2 and S3 began with shorter logs that a majority would also accept.';
    case 'committed':
      return `${failure.leader} could reach a majority, which stored x = 2 in the term in which it was written. So x = 2 is committed, and no leader can replace it.`;
    case 'oldEntryCommitted':
      return `A majority stored a new entry from ${failure.leader}’s own term, term ${failure.term}. That also committed x = 2, so no server can win without it.`;
    case 'storedByAll':
      return 'A server with x = 2 won an election, and now all three have it. No log has a different entry that could replace it.';
    case 'voteRemembered':
      return 'S3 had not crashed, so it remembered its vote for S1 and refused S2. S2 does not ask again in term 1.';
    case 'leftTermOne':
      return `Each election starts a new term, so ${failure.server} is now in term 2. It can no longer vote or win in term 1.`;
    case 'lostRole':
      return `${failure.server} will restart as a follower, and its next election would be in term 2. So it can’t be one of two leaders in term 1.`;
    case 'rivalDeleted':
      return `${failure.server} was running while ${failure.leader} was the leader, so ${failure.leader} replaced the last copy of x = 3. A leader overwrites conflicting entries, regardless of their term.`;
    default:
      return 'x = 3 reached a majority first. It is from a later term than x = 2, so their logs are more up to date than any that ends in x = 2.';
  }
}

function describeObstacle(obstacle: MoveObstacle): string {
  switch (obstacle.why) {
    case 'down':
      return `${obstacle.server} is down.`;
    case 'running':
      return `${obstacle.server} is already running.`;
    case 'alreadyLeader':
      return `${obstacle.server} is already a leader.`;
    case 'notLeader':
      return `${obstacle.server} is not a leader, and only a leader accepts writes.`;
    case 'alreadyCutOff':
      return `${obstacle.server} is already cut off.`;
    case 'alreadyCandidate':
      return `${obstacle.server} is already a candidate, and must stay one in this goal.`;
    case 'noLeader':
      return 'There is no leader to accept a write.';
    case 'noCuts':
      return 'No link is cut.';
    case 'noWriteLeft':
      return 'This goal allows only one write.';
    case 'noWriteYet':
      return 'There is nothing to copy until you write.';
    default:
      return 'No server has started an election yet.';
  }
}

/** What each goal asks for, and why an attempt succeeds or fails. */
export const enGoalTexts = {
  failure: describeFailure,
  obstacle: describeObstacle,
  goals: {
    'crash-the-most': {
      goal: 'Crash as many of the five servers as you can, and still get a write confirmed. You have one write, and it goes to S1.',
      rule: 'Three of five servers have the write on disk. That is a majority, so S1 did not need the other two.',
    },
    'split-in-two': {
      rule: 'Each candidate voted for itself, and a server has only one vote per term. The third server is down, so neither can get two votes.',
    },
    'stored-not-applied': {
      goal: 'Get x = 1 applied on two servers. The third server must store it, but not apply it.',
      rule: 'A server applies an entry only when it learns that the entry is committed. One follower crashed before S1 could tell it.',
    },
    'leader-without-write': {
      rule: 'Only two of five servers have x = 2, so it was never committed. The other three are a majority, and S3’s log is the most up to date of theirs.',
    },
    'replace-a-write': {
      rule: 'x = 2 was stored but never committed, so a new leader could be elected without it. A follower replaces any entry that conflicts with its leader’s log.',
    },
    'delete-two': {
      rule: 'S1’s log matched the leader’s up to index 2. The leader’s new entry 3 conflicted with S1’s, so S1 deleted its own entry 3 and the one after it.',
    },
    'vote-twice': {
      goal: 'S1 leads term 1, but can’t reach S2. S3 has a bug: it keeps its vote only in memory. Get two leaders in term 1 at the same time.',
      rule: 'S3 forgot its vote in the crash and voted again, so S1 and S2 both lead term 1. Correct Raft writes the vote to disk before it replies.',
    },
    'majority-not-enough': {
      goal: 'S1 and S2 start with x = 2, from term 2. S5 crashed with x = 3, from term 3. Get x = 2 onto a majority. Then get x = 3 onto a majority instead.',
      rule: 'x = 2 reached a majority only after term 2, so those copies did not commit it. S5 could still win, because its last entry is from a later term.',
    },
  } as Record<LessonGoalName, LessonGoalTexts>,
};
