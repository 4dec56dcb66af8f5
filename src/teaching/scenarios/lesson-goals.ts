/*
 * What a lesson adds to the challenge that is its goal: the moves that it has taught, a solution, and the ways in which
 * an attempt can fail for good. A failure only has to be final for the moves that are listed here.
 */
import type { Moment } from '../../core/history/moment.js';
import { roleOf, type NodeId } from '../../core/raft/node.js';
import { findLeader, findServer, type World } from '../../core/simulation/world.js';
import {
  countCrashed,
  countDeletedEntries,
  countLogsWith,
  isSecondWrite,
} from './challenge-goals.js';
import { FACT_COUNTER_PREDICATES } from './claim.js';
import type { LessonGoalName } from './scenario-names.js';

/** One press of a button. A write without a server goes to the leader. */
export type GoalMove =
  | { readonly kind: 'crash' | 'restart' | 'elect' | 'cutOff'; readonly server: NodeId }
  | { readonly kind: 'write'; readonly server?: NodeId }
  | { readonly kind: 'heal' | 'playOn'; readonly server?: undefined };

/** Why an attempt can no longer succeed. */
export type GoalFailure =
  | { readonly why: 'confirmedEarly' | 'deletedTooMany'; readonly count: number }
  | { readonly why: 'votedForOther'; readonly server: NodeId; readonly candidate: NodeId }
  | {
      readonly why: 'crashedTooEarly' | 'keptByMajority' | 'leftTermOne' | 'lostRole';
      readonly server: NodeId;
    }
  | {
      readonly why: 'committed' | 'oldEntryCommitted';
      readonly leader: NodeId;
      readonly term: number;
    }
  | { readonly why: 'rivalDeleted'; readonly leader: NodeId; readonly server: NodeId }
  | {
      readonly why:
        | 'userGaveUp'
        | 'threeCandidates'
        | 'twoCrashed'
        | 'appliedByAll'
        | 'copiedToOthers'
        | 'storedByAll'
        | 'voteRemembered'
        | 'rivalWonEarly';
    };

/** Why a move cannot be made now. */
export type MoveObstacle =
  | {
      readonly why:
        | 'down'
        | 'running'
        | 'alreadyLeader'
        | 'notLeader'
        | 'alreadyCutOff'
        | 'alreadyCandidate';
      readonly server: NodeId;
    }
  | { readonly why: 'noLeader' | 'noCuts' | 'noWriteLeft' | 'noWriteYet' | 'noElectionYet' };

interface LessonGoal {
  readonly moves: readonly GoalMove[];
  /** Rules out a move that the cluster would allow. */
  readonly findObstacle?: (move: GoalMove, moment: Moment) => MoveObstacle | null;
  /** True if time passes only with the move `playOn`, so that the student can act between two messages. */
  readonly isStepwise?: true;
  /** True if a turn lasts long enough for election timers to run out by themselves. */
  readonly awaitsElections?: true;
  readonly solution: readonly GoalMove[];
  readonly findFailure?: (moment: Moment) => GoalFailure | null;
}

const THREE = ['S1', 'S2', 'S3'];
const FIVE = [...THREE, 'S4', 'S5'];

const on = (
  kind: 'crash' | 'restart' | 'elect' | 'cutOff' | 'write',
  ...servers: readonly NodeId[]
): readonly GoalMove[] => servers.map((server) => ({ kind, server }));

const WRITE: GoalMove = { kind: 'write' };
const HEAL: GoalMove = { kind: 'heal' };
const PLAY_ON: GoalMove = { kind: 'playOn' };

const termOf = (world: World, id: NodeId): number => findServer(world, id)?.node.currentTerm ?? 0;

export const LESSON_GOALS: Readonly<Record<LessonGoalName, LessonGoal>> = {
  'crash-the-most': {
    moves: [...on('crash', ...FIVE.slice(1)), ...on('restart', ...FIVE.slice(1)), WRITE],
    // The first write belongs to the challenge's script.
    findObstacle: ({ kind }, { record: { calls } }) =>
      kind === 'write' && calls.count > 1 ? { why: 'noWriteLeft' } : null,
    solution: [...on('crash', 'S4', 'S5'), WRITE],
    findFailure({ world }) {
      const reply = world.event.facts.find((fact) => fact.kind === 'client-answered');
      if (reply === undefined) return null;
      return 'index' in reply.answer
        ? { why: 'confirmedEarly', count: countCrashed(world) }
        : { why: 'userGaveUp' };
    },
  },
  'split-in-two': {
    moves: [...on('elect', ...THREE), ...on('crash', ...THREE), PLAY_ON],
    isStepwise: true,
    // Each server gets one part in the election of term 1.
    findObstacle({ server }, { world }) {
      if (server !== undefined)
        return termOf(world, server) > 0 ? { why: 'alreadyCandidate', server } : null;
      return world.servers.some(({ node }) => node.currentTerm > 0)
        ? null
        : { why: 'noElectionYet' };
    },
    solution: [...on('crash', 'S3'), ...on('elect', 'S1', 'S2'), PLAY_ON],
    findFailure({ world }) {
      for (const { id, node } of world.servers)
        if (node.votedFor !== null && node.votedFor !== id)
          return { why: 'votedForOther', server: id, candidate: node.votedFor };
      if (countCrashed(world) >= 2) return { why: 'twoCrashed' };
      const areAllCandidates = world.servers.every(({ node }) => roleOf(node) === 'candidate');
      return areAllCandidates ? { why: 'threeCandidates' } : null;
    },
  },
  'stored-not-applied': {
    moves: [...on('crash', 'S2', 'S3'), WRITE, PLAY_ON],
    isStepwise: true,
    findObstacle({ kind }, { record: { calls } }) {
      if (calls.count === 0) return kind === 'playOn' ? { why: 'noWriteYet' } : null;
      return kind === 'write' ? { why: 'noWriteLeft' } : null;
    },
    solution: [WRITE, PLAY_ON, ...on('crash', 'S2'), PLAY_ON, PLAY_ON],
    findFailure({ world }) {
      const { servers } = world;
      const empty = servers.find(({ status, node }) => status === 'down' && !node.log.has(1));
      if (empty !== undefined) return { why: 'crashedTooEarly', server: empty.id };
      if (countCrashed(world) >= 2) return { why: 'twoCrashed' };
      return servers.every(({ node }) => node.lastApplied > 0) ? { why: 'appliedByAll' } : null;
    },
  },
  'leader-without-write': {
    moves: [...on('elect', ...FIVE), ...on('restart', 'S1', 'S5')],
    solution: [...on('restart', 'S5'), ...on('elect', 'S3')],
    findFailure({ world }) {
      const leader = findLeader(world);
      const copies = countLogsWith(world, isSecondWrite);
      return leader !== null && copies >= 3 ? { why: 'keptByMajority', server: leader.id } : null;
    },
  },
  'replace-a-write': {
    moves: [...on('cutOff', ...THREE), ...on('write', ...THREE), HEAL],
    awaitsElections: true,
    solution: [...on('cutOff', 'S1'), ...on('write', 'S1', 'S2'), HEAL],
    findFailure({ world }) {
      // A leader that is about to commit the entry gives the better reason, so wait for that.
      const leader = findLeader(world)?.node;
      const isStalled =
        leader !== undefined && [...leader.log].every(({ term }) => term < leader.currentTerm);
      if (isStalled && countLogsWith(world, isSecondWrite) === THREE.length)
        return { why: 'storedByAll' };
      return findCommitOfSecondWrite(world);
    },
  },
  'delete-two': {
    moves: [...on('elect', ...FIVE), WRITE],
    solution: [...on('elect', 'S2'), WRITE],
    findFailure({ world }) {
      const count = countDeletedEntries(world, 'S1');
      if (count > 0) return { why: 'deletedTooMany', count };
      const copies = countLogsWith(world, ({ command }) => command === 'SET d = 1');
      return copies === FIVE.length ? { why: 'copiedToOthers' } : null;
    },
  },
  'vote-twice': {
    moves: [...on('crash', ...THREE), ...on('restart', ...THREE), ...on('elect', ...THREE)],
    solution: [...on('crash', 'S3'), ...on('restart', 'S3'), ...on('elect', 'S2')],
    findFailure({ world }) {
      for (const { id, status, node } of world.servers) {
        if (node.currentTerm > 1) return { why: 'leftTermOne', server: id };
        if (status === 'down' && node.votedFor === id) return { why: 'lostRole', server: id };
      }
      return world.event.facts.some(FACT_COUNTER_PREDICATES.votesRefused)
        ? { why: 'voteRemembered' }
        : null;
    },
  },
  // S5 starts in term 4, which it has also seen in the lesson, so a single election takes it past the next leader.
  'majority-not-enough': {
    moves: [...on('crash', ...FIVE), ...on('restart', ...FIVE), ...on('elect', ...FIVE), WRITE],
    solution: [
      ...on('elect', 'S1'),
      ...on('crash', 'S1'),
      ...on('restart', 'S5'),
      ...on('elect', 'S5'),
    ],
    findFailure({ world }) {
      const rivals = countLogsWith(world, ({ term }) => term === 3);
      const deletion = world.event.facts.find((fact) => fact.kind === 'entries-deleted');
      const leader = findLeader(world);
      if (rivals === 0 && deletion !== undefined && leader !== null)
        return { why: 'rivalDeleted', leader: leader.id, server: deletion.node };
      // A log with a newer entry after x = 2 could still win an election.
      const canReturn = world.servers.some(
        ({ node }) => node.log.has(3) && isSecondWrite(node.log.at(2)),
      );
      return rivals >= 3 && !canReturn ? { why: 'rivalWonEarly' } : findCommitOfSecondWrite(world);
    },
  },
};

/** Returns how a leader has committed x = 2, which is always at index 2, or null if none has. */
function findCommitOfSecondWrite({ servers }: World): GoalFailure | null {
  const leader = servers.find(({ node }) => node.commitIndex >= 2 && isSecondWrite(node.log.at(2)));
  if (leader === undefined) return null;
  const { log, currentTerm: term } = leader.node;
  return {
    why: log.at(2).term === term ? 'committed' : 'oldEntryCommitted',
    leader: leader.id,
    term,
  };
}
