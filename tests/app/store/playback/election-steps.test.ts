import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { commandsToTimeOutAll } from '../../../../src/app/features/controls/actions/time-out-all.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { isInFlight } from '../../../../src/core/simulation/exchange.js';
import { findLeader, type Origin } from '../../../../src/core/simulation/world.js';
import { en } from '../../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { crash, restart, timeOut, write } from '../../../support/short-runs.js';

const worldOf = (page: Raftarium) => page.playhead().moment.world;
const kindsAt = (page: Raftarium) => worldOf(page).event.facts.map(({ kind }) => kind);

function stepToRest(page: Raftarium): void {
  for (let presses = 0; presses === 0 || !page.store.getState().isAtRest; presses++) {
    expect(presses).toBeLessThan(60);
    page.stepOver(1);
  }
}

function pageAtRest(origin: Partial<Origin>): Raftarium {
  const page = createRaftarium({ seed: 1, ...origin }, returningVisitorPreferences);
  page.dispatch(timeOut('S1'));
  stepToRest(page);
  return page;
}

/** Makes all followers time out after the leader's crash, and steps to the next timeout. */
function stepThroughSplit(origin: Partial<Origin>) {
  const page = pageAtRest(origin);
  page.dispatch(crash(findLeader(worldOf(page))!.id));
  for (const command of commandsToTimeOutAll(worldOf(page))) page.dispatch(command);
  const steps = [];
  do {
    page.stepOver(1);
    const { why = '' } = currentHeadline(page.store.getState(), en);
    steps.push({ event: worldOf(page).events, kinds: kindsAt(page), why });
  } while (!kindsAt(page).includes('election-started'));
  return { page, steps };
}

describe('A split vote', () => {
  it('shows each kind of decision once, and says how many it has skipped', () => {
    const { steps } = stepThroughSplit({ nodes: 5 });
    const shown = ['vote-refused', 'vote-counted', 'votes-requested-again', 'election-started'];
    expect(steps.map(({ kinds }) => kinds.at(-1))).toEqual(shown);
    expect(steps.at(-1)!.why).toMatch(/Skipped \d+ repetitive events from the election in term 2/);
  });

  it('has the same steps backwards', () => {
    const { page, steps } = stepThroughSplit({ nodes: 5 });
    page.seekEvent(worldOf(page).events);
    for (const { event } of steps.toReversed()) {
      expect(worldOf(page).events).toBe(event);
      page.stepOver(-1);
    }
  });

  it.each([3, 4, 5, 7, 9])(
    'reaches its next timeout within ten presses with %i servers',
    { tags: 'slow' },
    (nodes) => {
      for (let seed = 1; seed <= 5; seed++)
        expect(stepThroughSplit({ nodes, seed }).steps.length).toBeLessThanOrEqual(10);
    },
  );
});

describe('Stepping to rest', () => {
  it('leaves nothing in flight, also at the next press', () => {
    const page = pageAtRest({});
    for (const _ of [1, 2]) {
      expect(worldOf(page).exchanges.filter(isInFlight)).toEqual([]);
      page.stepOver(1);
    }
  });

  it('stops at heartbeats if their rounds overlap', () => {
    const settings = { latency: [70, 70], electionTimeout: [900, 1000] } as const;
    const page = createRaftarium({ seed: 1, settings }, returningVisitorPreferences);
    page.dispatch(timeOut('S1'));
    for (let presses = 0; presses < 12; presses++) page.stepOver(1);
    expect(kindsAt(page)).toEqual(['heartbeat-sent']);
  });

  it('lets a follower that has missed a write get a snapshot', () => {
    const page = pageAtRest({ capabilities: ['snapshots'] });
    for (const command of [crash('S3'), write(1)]) page.dispatch(command);
    stepToRest(page);
    for (const command of [{ do: 'compact', node: 'S1' } as const, restart('S3')])
      page.dispatch(command);
    stepToRest(page);
    expect(worldOf(page).servers[2]!.node.log.snapshot).not.toBeNull();
  });
});
