import type { NodeId } from '../raft/node.js';
import type { Fact } from '../simulation/facts.js';
import { factTrait, type StoryEventKind } from './fact-traits.js';

const hasStoryKind = (fact: Fact, ...kinds: readonly (StoryEventKind | null)[]): boolean =>
  kinds.includes(factTrait(fact, 'story'));

/** Returns the server that crashed in a fact, or null for other facts. */
export const crashedNodeOf = (fact: Fact): NodeId | null =>
  hasStoryKind(fact, 'crash') && 'node' in fact ? fact.node : null;

/**
 * True if the fact may let server `id` receive messages again, because the server restarts or resumes, or links are
 * healed.
 */
export const restoresContactWith = (fact: Fact, id: NodeId): boolean =>
  hasStoryKind(fact, 'heal') ||
  (hasStoryKind(fact, 'restart', 'resume') && 'node' in fact && fact.node === id);

/** True if a fact changes which servers run, or which can reach each other. */
export const isFaultOrRepair = (fact: Fact): boolean =>
  hasStoryKind(fact, 'crash', 'restart', 'freeze', 'resume', 'unreachable', 'cut', 'heal');
