import { expect, it } from 'vitest';
import { ClusterMarker } from '../../../../src/app/store/live-cluster/cluster-marker.js';
import type { NodeStepEvent } from '../../../../src/core/server/node-step-event.js';

const START = { input: { kind: 'start' } } as NodeStepEvent;

/** `S1=a` connects S1 with the folder a, `S1=` connects it without a disk, and `S1` disconnects it. */
it.each([
  ['all nodes return with new folders', 'S1=a S2=b S1 S2 S1=c S2=d', 2],
  ['the new cluster’s nodes start one at a time', 'S1=a S2=b S1 S2 S1=c S1 S2=d', 2],
  ['a third cluster starts', 'S1=a S1 S1=b S1 S1=c', 3],
  ['all nodes resume', 'S1=a S2=b S1 S2 S1=a S2=b', undefined],
  ['a node loses its folder while another one runs', 'S1=a S2=b S1 S1=c', undefined],
  ['nodes without disks restart', 'S1= S1 S1=', undefined],
])('When %s (%s), a start has the cluster number %s', (_, changes, cluster) => {
  const marker = new ClusterMarker();
  for (const [node = '', disk] of changes.split(' ').map((change) => change.split('='))) {
    if (disk === undefined) marker.recordDisconnection(node);
    else marker.recordConnection(node, disk || null);
  }
  expect(marker.mark(START).cluster).toBe(cluster);
});
