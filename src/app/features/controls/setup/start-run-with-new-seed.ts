import { clusterSetupOf } from '../../../store/state/setup-of.js';
import type { Raftarium } from '../../../store/store.js';

export const randomSeed = (): number => Math.floor(Math.random() * 1_000_000);

/** Starts a run with a random seed. It keeps the cluster and its settings, unless they came from a scenario. */
export function startRunWithNewSeed(raftarium: Raftarium): void {
  const { moment, runDescription } = raftarium.store.getState();
  const keptSetup =
    runDescription === null
      ? clusterSetupOf(raftarium.run().origin, raftarium.branch(), moment.world)
      : {};
  raftarium.startNewRun({ ...keptSetup, seed: randomSeed() });
}
