import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { findServer } from '../../../../src/core/simulation/world.js';
import { crash, restart, timeOut, write } from '../../../support/short-runs.js';
import {
  dropOfferOf,
  senderOfDroppableMessages,
} from '../../../../src/app/store/playback/drop-offer.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

function sendAndCrash(prepare?: (raftarium: Raftarium) => void): Raftarium {
  const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
  raftarium.seekBy(260);
  prepare?.(raftarium);
  raftarium.sendClientRequest('SET x = 5');
  raftarium.dispatch({ do: 'kill', node: 'S3' });
  return raftarium;
}

const offerOf = ({ store }: Raftarium) => senderOfDroppableMessages(store.getState(), false);

describe('The offer to drop a crashed leader’s messages', () => {
  it('stays in a paused run until the last copy has arrived', () => {
    const raftarium = sendAndCrash();
    while (raftarium.playhead().moment.world.servers.some(({ node }) => node.log.length === 0)) {
      expect(offerOf(raftarium)).toBe('S3');
      raftarium.stepEvent();
    }
    expect(offerOf(raftarium)).toBeNull();
  });

  it('does not hold a playing run, and appears once the user pauses it', () => {
    const raftarium = sendAndCrash((one) => one.play());
    expect(offerOf(raftarium)).toBeNull();
    for (let now = 20; now <= 3000 && raftarium.playhead().time === 260; now += 20)
      raftarium.tick(20, now);
    expect(raftarium.playhead().time).toBeGreaterThan(260);
    raftarium.togglePlayback();
    expect(offerOf(raftarium)).toBe('S3');
  });
});

/** S1 leads, and the last server has missed two writes. The run rests just after heartbeats have left. */
function restWithCrashedFollower(nodes: number): Raftarium {
  const page = createRaftarium(
    { seed: 1, nodes, capabilities: ['snapshots'], settings: { latency: [10, 10] } },
    returningVisitorPreferences,
  );
  for (const command of [timeOut('S1'), write(1), crash(`S${nodes}`), write(2), write(3)]) {
    page.dispatch(command);
    page.seekBy(150);
  }
  const hasJustSent = (): boolean => {
    const { exchanges, time } = page.playhead().moment.world;
    return exchanges.some(({ to, sentAt }) => to === `S${nodes}` && sentAt === time);
  };
  while (!hasJustSent()) page.stepEvent();
  return page;
}

function getsSnapshotAfterRestart(page: Raftarium, id: string): boolean {
  page.dispatch(restart(id));
  page.seekBy(400);
  const { log } = findServer(page.playhead().moment.world, id)!.node;
  expect(log).toHaveLength(3);
  return log.snapshot !== null;
}

describe('The offer to drop discarded entries after a snapshot', () => {
  const compact = { do: 'compact', node: 'S1' } as const;

  it.each([3, 5])('makes the restarted server get InstallSnapshot, with %i servers', (nodes) => {
    const page = restWithCrashedFollower(nodes);
    expect(offerOf(page)).toBeNull();
    page.dispatch(compact);
    expect(offerOf(page)).toBe('S1');
    page.dispatchAll(dropOfferOf(page.playhead().moment.world, 'S1').commands);
    expect(offerOf(page)).toBeNull();
    expect(getsSnapshotAfterRestart(page, `S${nodes}`)).toBe(true);
  });

  it('leaves the server to catch up without the snapshot if it is ignored', () => {
    const page = restWithCrashedFollower(3);
    page.dispatch(compact);
    expect(getsSnapshotAfterRestart(page, 'S3')).toBe(false);
  });
});
