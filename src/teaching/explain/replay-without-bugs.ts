import { deepEqual } from 'fast-equals';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { replayEvent, withoutEdits } from '../../core/simulation/replay-event.js';
import { findServer, type World } from '../../core/simulation/world.js';

/** True if correct Raft would have led to a different state of the node, so the actual step was wrong. */
export function divergesFromCorrectRaft(before: World, after: World, node: NodeId): boolean {
  const actual = findServer(after, node);
  const correct = findServer(replayEventWithoutBugs(before, after), node);
  if (actual === undefined || correct === undefined) return false;
  return (
    !hasSameRaftState(actual.node, correct.node) ||
    !deepEqual(stateMachineOf(actual), stateMachineOf(correct))
  );
}

const stateMachineOf = ({ machine, sessions, node }: RaftServer) => [
  machine.toRecord(),
  sessions.toRecord(),
  node.log.snapshot,
];

/** The result of an event if every node ran correct Raft. */
export function replayEventWithoutBugs(before: World, after: World): World {
  const preset = before.preset === 'memory-only' ? 'figure-2' : before.preset;
  return replayEvent({ ...withoutEdits(before), preset }, after);
}

/** Compares persistent state, role, votes and matchIndex. Timers can differ. */
function hasSameRaftState(a: RaftNode, b: RaftNode): boolean {
  return (
    a.currentTerm === b.currentTerm &&
    a.votedFor === b.votedFor &&
    a.commitIndex === b.commitIndex &&
    (a.leadership === null) === (b.leadership === null) &&
    a.candidacy?.granted.length === b.candidacy?.granted.length &&
    deepEqual(a.leadership?.matchIndex, b.leadership?.matchIndex) &&
    a.log.length === b.log.length &&
    a.log.extends(b.log)
  );
}
