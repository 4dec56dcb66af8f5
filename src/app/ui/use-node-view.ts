import type { Sight } from '../../teaching/explain/node-view.js';
import { serverOf } from '../../core/simulation/world.js';
import { useApp, useSlice } from './app-context.js';

/** The cluster as the viewing node knows it; null in the normal view. */
export function useSight(): Sight | null {
  const { raftarium } = useApp();
  const lens = useSlice((state) => state.lens);
  const moment = useSlice((state) => (state.lens === null ? null : state.moment));
  const branch = useSlice((state) => state.branch.id);
  if (lens === null || moment === null) return null;
  if (serverOf(moment.world, lens.node) === undefined) return null;
  return lens.see(raftarium.chronicle(), branch, lens.node, moment);
}
