import type { Trail } from '../../../teaching/explain/causal-chain.js';
import type { NodeId } from '../../../core/raft/node.js';

/** The number of a cause in its chain. The earliest is 1. */
export function numberOf({ steps }: Trail, event: number): number {
  return steps.findIndex((step) => step.event === event) + 1;
}

export function nodesOf({ steps }: Pick<Trail, 'steps'>): readonly NodeId[] {
  const nodes = steps.flatMap(({ facts }) =>
    facts.flatMap((fact) => ('node' in fact && fact.node !== null ? fact.node : [])),
  );
  return [...new Set(nodes)];
}

/** One pair for each step and each node that it involves. */
export function placesOf({ steps }: Pick<Trail, 'steps'>) {
  return steps.flatMap((step) => nodesOf({ steps: [step] }).map((node) => ({ step, node })));
}
