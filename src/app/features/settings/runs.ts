import { firstMembersOf } from '../../../core/simulation/first-members.js';
import type { Raftarium } from '../../store/store.js';

/** The cluster and its settings stay the same, unless they came from a scenario. */
export function newRun(raftarium: Raftarium): void {
  const { moment, subject } = raftarium.store.getState();
  const { servers, preset, settings, capabilities } = moment.world;
  const cluster = {
    nodes: servers.length,
    preset,
    ...(capabilities.length > 0 && { capabilities }),
  };
  const same = subject === null ? { ...cluster, ...firstMembersOf(moment.world), settings } : {};
  raftarium.begin({ ...same, seed: Math.floor(Math.random() * 1_000_000) });
}
