import type { GoalFailure, MoveObstacle } from '../../teaching/scenarios/lesson-goals.js';
import type { LessonGoalName } from '../../teaching/scenarios/scenario-names.js';

/** `goal` and `hint` replace the challenge's texts where those need words or actions that the lesson has not taught. */
export interface LessonGoalTexts {
  readonly goal?: string;
  readonly hint?: string;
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
      return 'Two servers are down, and the goal needs two that are running.';
    case 'crashedTooEarly':
      return `${failure.server} crashed before it had stored x = 1.`;
    case 'appliedByAll':
      return 'All three have applied x = 1. A heartbeat told both followers that it is committed.';
    case 'keptByMajority':
      return `${failure.server} won, and has copied x = 2 to a majority. Their logs are now more up to date than any log without it.`;
    case 'deletedTooMany':
      return `S1 deleted ${failure.count} entries. The leader has a different entry at index 2, so S1 deleted its own entry 2 and all later ones.`;
    case 'copiedToOthers':
      return 'S1 became the leader, and a leader never deletes its own entries. Now all five servers have them.';
    case 'heardHeartbeat':
      return 'S1’s heartbeat reached S2, so S2 now follows S1 in term 1. Any election that S2 starts will have a higher term.';
    case 'missedTermOne':
      return 'S2 can no longer be a candidate in term 1. Every server has seen that term, so any new election has a higher one.';
    case 'votersMovedOn':
      return 'S1 and S3 are both past term 1, so they refuse every vote request from that term.';
    case 'oldEntryCommitted':
      return 'A majority has an entry from the leader’s own term. That also committed x = 2, so it can never be lost.';
    case 'rivalDeleted':
      return 'A leader reached S5 and replaced x = 3. Now no server that lacks x = 2 can win an election.';
    default:
      return 'S5 won too early. A majority now has x = 3, so x = 2 can never reach three servers.';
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
    'lost-write': {
      goal: 'S3 leads at the start. Get a leader to store a write. Then get another leader to replace that entry.',
      rule: 'The entry was not committed, so a new leader could be elected without it. A follower replaces any entry that conflicts with its leader’s log.',
    },
    'delete-two': {
      rule: 'S1’s log matched the leader’s up to index 2. The leader’s new entry 3 conflicted with S1’s, so S1 deleted its own entry 3 and the one after it.',
    },
    'forgotten-vote': {
      goal: 'These servers have a bug: they keep their votes only in memory. S1 won term 1 while S2 was down. Get S2 to win term 1, too. S1 may crash.',
      rule: 'A server forgot its vote in a crash, and voted again in term 1. Correct Raft writes the vote to disk before it replies, so a term has at most one leader.',
    },
    'make-figure-8': {
      goal: 'S1 and S2 have x = 2, from term 2. S5 has x = 3, from term 3. Get x = 2 onto at least three servers, and then get every copy replaced. A cut-off server raises its term with each election, and asks for votes again once the links heal.',
      hint: 'Cut S5 off, and let S1 win. Don’t write anything. Before you heal the links, start S5’s election until its term is higher than S1’s.',
      rule: 'x = 2 reached a majority only after term 2, so those copies did not commit it. S5 could still win, because its last entry is from a later term.',
    },
  } as Record<LessonGoalName, LessonGoalTexts>,
};
