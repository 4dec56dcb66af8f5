import { initialMembersOf } from '../../../core/simulation/initial-members.js';
import type { Raftarium } from '../../store/store.js';

export const randomSeed = (): number => Math.floor(Math.random() * 1_000_000);

/** The cluster and its settings stay the same, unless they came from a scenario. */
export function startRunWithNewSeed(raftarium: Raftarium): void {
  const { moment, subject } = raftarium.store.getState();
  const { servers, preset, settings, capabilities } = moment.world;
  const cluster = {
    nodes: servers.length,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
  };
  const keptSetup =
    subject === null ? { ...cluster, ...initialMembersOf(moment.world), settings } : {};
  raftarium.startNewRun({ ...keptSetup, seed: randomSeed() });
}
