/*
 * The reasons why an election or a request cannot succeed for now. For example, "S1 cannot win term 4 for now" gets
 * "S1 cannot reach a majority, because S2 and S3 are down."
 */
import type { LostElection } from '../../../core/history/record/outcome-types.js';
import type { WorkingCluster } from '../../episodes/cluster-result.js';
import type { Obstacle } from '../../spans/obstacle.js';
import { because } from '../reason.js';

export function listObstacleReasons(obstacle: Obstacle | null) {
  switch (obstacle?.kind) {
    case undefined:
      return [];
    case 'frozen':
      return [because('request-at-frozen', obstacle)];
    case 'no-majority':
      return [because('all-in-minority', obstacle)];
    case 'minority':
      return [
        obstacle.preventsElection &&
          because('heartbeats-prevent-election', { leader: obstacle.node }),
        because(obstacle.reason === 'no-replies' ? 'hears-minority' : 'in-minority', obstacle),
      ];
  }
}

export function lossReason({ candidate, term, reason, refusals }: LostElection) {
  const voters = refusals.map(({ voter }) => voter).toSorted();
  return because(`lost-${reason}`, { candidate, term, voters });
}

/** Says that a fault is no obstacle to a leader. */
export const majorityReason = ({ leader, present, absent }: WorkingCluster) =>
  because(absent.length === 0 ? 'reaches-all' : 'majority-remains', {
    leader,
    present,
    up: present.length,
    nodes: present.length + absent.length,
  });
