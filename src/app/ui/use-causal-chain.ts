import type { CausalChain } from '../../teaching/explain/causes/causal-chain.js';
import type { AppState } from '../store/state/app-state.js';
import { useAppState } from './app-context.js';

/** The highlighted event and its causes, if they are on the visible branch; otherwise null. */
export function useCausalChain(): CausalChain | null {
  return useAppState(visibleCausalChain);
}

export function visibleCausalChain({ causalChain, branch }: AppState): CausalChain | null {
  return causalChain?.branch === branch.id ? causalChain : null;
}
