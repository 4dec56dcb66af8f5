import type { CausalChain } from '../../../../teaching/explain/causes/causal-chain.js';
import type { NodeId } from '../../../../core/raft/node.js';

/** The number of a cause in its chain. The earliest is 1. */
export function causeNumberOf({ steps }: CausalChain, event: number): number {
  return steps.findIndex((step) => step.event === event) + 1;
}

export function nodesInChain({ steps }: Pick<CausalChain, 'steps'>): readonly NodeId[] {
  const nodes = steps.flatMap(({ facts }) =>
    facts.flatMap((fact) => ('node' in fact && fact.node !== null ? fact.node : [])),
  );
  return [...new Set(nodes)];
}

/** One pair for each step and each node that it involves. */
export function causeStepNodePairs({ steps }: Pick<CausalChain, 'steps'>) {
  return steps.flatMap((step) => nodesInChain({ steps: [step] }).map((node) => ({ step, node })));
}
