import { ManualCluster, createFollowers } from './manual-cluster.js';
import { logOf } from './nodes.js';

/** The paper's Figure 7: possible logs when the leader of term 8 is elected. */
export const FIGURE_7_LEADER = { id: 'S1', log: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6) };
export const FIGURE_7_FOLLOWERS = {
  a: { id: 'S2', log: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6), refuses: 1 },
  b: { id: 'S3', log: logOf(1, 1, 1, 4), refuses: 6 },
  c: { id: 'S4', log: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6), refuses: 0 },
  d: { id: 'S5', log: logOf(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7), refuses: 0 },
  e: { id: 'S6', log: logOf(1, 1, 1, 4, 4, 4, 4), refuses: 5 },
  f: { id: 'S7', log: logOf(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3), refuses: 7 },
};
const all = [FIGURE_7_LEADER, ...Object.values(FIGURE_7_FOLLOWERS)];
export const FIGURE_7_IDS = all.map(({ id }) => id);

/**
 * The leader of term 8 has been elected, and has sent heartbeats until the other logs match its own as far as they can.
 */
export function electFigure7Leader(): ManualCluster {
  const nodes = createFollowers(7, (id) => ({
    currentTerm: 7,
    log: all.find((server) => server.id === id)?.log ?? logOf(),
  }));
  const cluster = new ManualCluster(nodes);
  cluster.timeOut('S1');
  cluster.deliverAllAmong(...FIGURE_7_IDS);
  return cluster;
}
