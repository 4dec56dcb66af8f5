import { NO_EDITS } from '../../core/edits/with-edits.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import type { Server } from '../../core/server/server.js';
import { advance } from '../../core/simulation/advance.js';
import { apply } from '../../core/simulation/apply.js';
import { serverOf, type World } from '../../core/simulation/world.js';

/** True if correct Raft would have led to a different state of the node, so the actual step was wrong. */
export function divergesAt(before: World, after: World, node: NodeId): boolean {
  const is = serverOf(after, node);
  const should = serverOf(rightStep(before, after), node);
  if (is === undefined || should === undefined) return false;
  return !isAlike(is.node, should.node) || stateIn(is) !== stateIn(should);
}

const stateIn = ({ machine, sessions, node }: Server) =>
  JSON.stringify([machine, sessions, node.log.snapshot]);

/** The result of an event if every node ran correct Raft. */
export function rightStep(before: World, { event, time }: World): World {
  const { preset, oddities } = before;
  const mended: World = {
    ...before,
    preset: preset === 'memory-only' ? 'figure-2' : preset,
    edits: NO_EDITS,
    oddities: { ...oddities, mistakes: {} },
  };
  return event.kind === 'command' && event.by === 'you'
    ? apply(mended, { at: time, command: event.command })
    : advance(mended);
}

/** Compares persistent state, role, votes and matchIndex. Timers can differ. */
function isAlike(a: RaftNode, b: RaftNode): boolean {
  return (
    a.currentTerm === b.currentTerm &&
    a.votedFor === b.votedFor &&
    a.commitIndex === b.commitIndex &&
    (a.leadership === null) === (b.leadership === null) &&
    a.candidacy?.granted.length === b.candidacy?.granted.length &&
    JSON.stringify(a.leadership?.matchIndex) === JSON.stringify(b.leadership?.matchIndex) &&
    a.log.length === b.log.length &&
    a.log.extends(b.log)
  );
}
