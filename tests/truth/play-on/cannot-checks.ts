/* Checks the sentences that say what cannot happen, by trying to make it happen without repairing any fault. */
import type { NodeId } from '../../../src/core/raft/node.js';
import type { World } from '../../../src/core/simulation/world.js';
import { afterDeliveries, afterNewWrite, idsIn, nodeIn } from './futures.js';
import type { Sentence } from './promise-checks.js';

/** The server that a sentence names, or else the last one that was named before it. */
const subjectOf = ({ values, context }: Sentence): NodeId =>
  values['node'] ?? values['leader'] ?? values['candidate'] ?? context.match(/S\d/g)!.at(-1)!;

const readsAt = (world: World, id: NodeId) => nodeIn(world, id).leadership?.beyond?.reads.length;

/** True if a server is leader in some future, and a condition holds there. */
const canLeadWith = (futures: readonly World[], id: NodeId, holds: (later: World) => boolean) =>
  futures.some((later) => nodeIn(later, id).leadership !== null && holds(later));

function getsNoMajority(sentence: Sentence): boolean {
  const [{ world }, id] = [sentence, subjectOf(sentence)];
  const { leadership, commitIndex } = nodeIn(world, id);
  return !canLeadWith(
    afterDeliveries(world),
    id,
    (later) =>
      leadership === null ||
      nodeIn(later, id).commitIndex > commitIndex ||
      readsAt(later, id) !== readsAt(world, id),
  );
}

/** An earlier request may still succeed, because its replies can be on their way. */
function leavesLastRequestOpen(sentence: Sentence): boolean {
  const [{ world }, id] = [sentence, subjectOf(sentence)];
  const { length } = nodeIn(world, id).log;
  return !canLeadWith(
    afterDeliveries(world),
    id,
    (later) => nodeIn(later, id).commitIndex >= length && !readsAt(later, id),
  );
}

const commitsNewWrite = (world: World, id: NodeId): boolean =>
  afterNewWrite(world, id).some((later) =>
    later.servers.some(({ machine }) => machine.get('next') !== undefined),
  );

const leadersIn = (world: World) =>
  idsIn(world).filter((id) => nodeIn(world, id).leadership !== null);

const commitsNoNewWrite = ({ world }: Sentence): boolean =>
  !leadersIn(world).some((id) => commitsNewWrite(world, id));

/** The named leader may first be deposed by a message from a later term, so that case is not tried. */
function onlyOneCommits({ world, values }: Sentence): boolean | null {
  const able = values['leader']!;
  if (leadersIn(world).some((id) => id !== able && commitsNewWrite(world, id))) return false;
  if (commitsNewWrite(world, able)) return true;
  const { leadership } = nodeIn(world, able);
  const isLeaving =
    leadership?.beyond?.transfer != null ||
    afterNewWrite(world, able).some((later) => nodeIn(later, able).leadership === null);
  return isLeaving ? null : false;
}

export const CANNOT_CHECKS = {
  // This pattern also matches "lost-no-majority", which has the same text.
  'majority-out-of-reach': (sentence: Sentence) =>
    nodeIn(sentence.world, subjectOf(sentence)).leadership === null
      ? getsNoMajority(sentence)
      : leavesLastRequestOpen(sentence),
  'in-minority': getsNoMajority,
  'hears-minority': getsNoMajority,
  'campaigns-in-vain': getsNoMajority,
  'campaigns-unanswered': getsNoMajority,
  'hears-too-few': (sentence: Sentence) => !commitsNewWrite(sentence.world, subjectOf(sentence)),
  unheard: getsNoMajority,
  'write-blocked': leavesLastRequestOpen,
  'read-blocked': leavesLastRequestOpen,
  'stored-without-majority': leavesLastRequestOpen,
  'up-and-needed': commitsNoNewWrite,
  'waits-for-links': commitsNoNewWrite,
  'only-one-commits': onlyOneCommits,
  'old-leader-has-write': (sentence: Sentence) =>
    !commitsNewWrite(sentence.world, sentence.values['node']!),
};
