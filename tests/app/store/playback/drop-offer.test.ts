import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { senderOfDroppableMessages } from '../../../../src/app/store/playback/drop-offer.js';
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

  it('pauses playback for at least five seconds', () => {
    const raftarium = sendAndCrash((one) => one.play());
    for (let now = 20; now <= 5000; now += 20) raftarium.tick(20, now);
    expect(raftarium.playhead().time).toBe(260);
    expect(offerOf(raftarium)).toBe('S3');
  });

  it('is not shown at speeds too high to read it', () => {
    const raftarium = sendAndCrash((one) => one.play());
    raftarium.setSpeed(1);
    expect(offerOf(raftarium)).toBeNull();
  });
});
