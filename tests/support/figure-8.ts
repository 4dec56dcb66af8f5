import type { Rules } from '../../src/core/raft/rules.js';
import { ManualCluster, createFollowers } from './manual-cluster.js';
import { logOf } from './nodes.js';

export const FIGURE_8_IDS = ['S1', 'S2', 'S3', 'S4', 'S5'];

/**
 * Figure 8 (a) to (c). S1, the leader of term 2, replicates its entry only to S2. S5, the leader of term 3, stores
 * another one in its place, only on itself. S1 leads again in term 4, and replicates its entry from term 2 to S3.
 */
export function playFigure8ToC(rules: Rules): ManualCluster {
  const cluster = new ManualCluster(
    createFollowers(5, () => ({ currentTerm: 1, log: logOf(1) })),
    rules,
  );
  // (a)
  cluster.timeOut('S1');
  cluster.deliverAllAmong(...FIGURE_8_IDS);
  cluster.command('S1', 'SET x = 2');
  cluster.deliverAllAmong('S1', 'S2');
  // (b)
  cluster.crash('S1');
  cluster.timeOut('S5');
  cluster.deliverAllAmong('S3', 'S4', 'S5');
  cluster.command('S5', 'SET x = 3');
  // (c) Its first try is in term 3, in which S3 and S4 have already voted.
  cluster.crash('S5');
  cluster.restart('S1');
  cluster.timeOut('S1');
  cluster.deliverAllAmong('S1', 'S2', 'S3', 'S4');
  cluster.timeOut('S1');
  cluster.deliverAllAmong('S1', 'S2', 'S3');
  return cluster;
}

/** (d): S1 crashes, and S5 starts elections until it has a new term. */
export function playFigure8D(cluster: ManualCluster): void {
  cluster.crash('S1');
  cluster.restart('S5');
  for (const _ of ['term 4', 'term 5']) {
    cluster.timeOut('S5');
    cluster.deliverAllAmong('S2', 'S3', 'S4', 'S5');
  }
}
