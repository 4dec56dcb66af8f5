import type { Trail } from '../../teaching/explain/causal-chain.js';
import type { State } from '../store/state.js';
import { useSlice } from './app-context.js';

/** The highlighted event and its causes, if they are on the visible branch; otherwise null. */
export function useExplained(): Trail | null {
  return useSlice(explainedIn);
}

export function explainedIn({ explained, branch }: State): Trail | null {
  return explained?.branch === branch.id ? explained : null;
}
