import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { commandsToTimeOutAll } from '../../../../src/app/features/controls/actions/time-out-all.js';
import { subjectOf } from '../../../../src/app/diagrams/subject/subject.js';
import { openRunDocument, toRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { visibleTallies } from '../../../../src/teaching/annotations/server-annotations.js';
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

const headlineOf = (page: Raftarium) => currentHeadline(page.store.getState(), en);

/** Takes some steps, and returns their titles. */
const titlesOfSteps = (page: Raftarium, presses: number) =>
  Array.from({ length: presses }, () => (page.stepOver(1), headlineOf(page).title));

const talliesOf = (page: Raftarium) =>
  visibleTallies(worldOf(page), null, page.playhead().moment).map(
    ({ node, granted, refused, result }) => `${node} ${granted.length}:${refused.length} ${result}`,
  );

/** Makes all followers time out after the leader's crash. */
function pageInSplit(origin: Partial<Origin>): Raftarium {
  const page = pageAtRest(origin);
  page.dispatch(crash(findLeader(worldOf(page))!.id));
  for (const command of commandsToTimeOutAll(worldOf(page))) page.dispatch(command);
  return page;
}

describe('A round', () => {
  it('has all votes, and the next one has the win', () => {
    const page = createRaftarium({ seed: 1, nodes: 5 }, returningVisitorPreferences);
    page.dispatch(timeOut('S1'));
    expect(titlesOfSteps(page, 2)).toEqual([
      'S2, S3, S4 and S5 vote for S1 in term 1.',
      expect.stringMatching(/^S1 (leads|becomes the leader)/),
    ]);
  });

  it('has all rejections of the messages that waited at a frozen server', () => {
    const page = pageAtRest({});
    page.dispatch({ do: 'freeze', node: 'S2' });
    page.seekBy(2000);
    page.dispatchAll([{ do: 'thaw', node: 'S2' }, timeOut('S2')]);
    expect(titlesOfSteps(page, 3).join()).toMatch(/steps down/);
  });

  it.each([1, 2, 3])('ends when a leader steps down (seed %i)', (seed) => {
    const page = pageAtRest({ nodes: 5, seed });
    page.dispatch(timeOut('S2'));
    page.stepOver(1);
    expect(worldOf(page).event.facts).toContainEqual(
      expect.objectContaining({ kind: 'term-adopted', node: 'S1', role: 'leader' }),
    );
  });

  it('leaves a delayed heartbeat a step of its own', () => {
    const page = pageAtRest({});
    while (!kindsAt(page).includes('heartbeat-sent')) page.stepEvent();
    const { id } = worldOf(page).exchanges.find(({ to }) => to === 'S2')!;
    page.dispatchAll([{ do: 'delay', exchange: id, by: 60 }, write(1)]);
    const arrivals = Array.from({ length: 6 }, () => {
      page.stepOver(1);
      const { event } = worldOf(page);
      return event.kind === 'message' && [event.exchange.id, page.playhead().spanLength].join();
    });
    expect(arrivals).toContain(`${id},1`);
  });

  it('keeps its headline in a link', () => {
    const page = pageInSplit({ nodes: 5 });
    for (const _ of [1, 2, 3, 4]) {
      page.stepOver(1);
      const opened = createRaftarium({ seed: 9 }, returningVisitorPreferences);
      openRunDocument(opened, toRunDocument(page));
      expect(headlineOf(opened)).toEqual(headlineOf(page));
    }
  });
});

describe('A split vote', () => {
  it('has a step of its own, with the final tallies and all countdowns', () => {
    const page = pageInSplit({ nodes: 5 });
    const [first, , third] = titlesOfSteps(page, 3);
    expect(first).toMatch(/refuse to vote twice in term 2/);
    expect(third).toMatch(/^Split vote in term 2/);
    expect(talliesOf(page)).toEqual(['S2', 'S3', 'S4', 'S5'].map((id) => `${id} 1:3 split`));
    expect(subjectOf(page.store.getState()).hasCountdowns).toBe(true);
    expect(titlesOfSteps(page, 1)[0]).toMatch(/starts an election in term 3/);
    expect(talliesOf(page).filter((tally) => tally.endsWith('1:3 split'))).toHaveLength(3);
  });

  it('has the same steps backwards', () => {
    const page = pageInSplit({ nodes: 5 });
    const titles = titlesOfSteps(page, 8);
    page.seekEvent(worldOf(page).events);
    for (const title of titles.slice(0, -1).toReversed()) {
      page.stepOver(-1);
      expect(headlineOf(page).title).toBe(title);
    }
  });
});

describe('A candidate without a majority', () => {
  it.each(['round', 'message'] as const)(
    'shows the deciding vote after a restart, in steps of one %s',
    (stepSize) => {
      const preferences = { ...returningVisitorPreferences, stepSize };
      const page = createRaftarium({ seed: 1, nodes: 5 }, preferences);
      page.dispatchAll([...['S3', 'S4', 'S5'].map(crash), timeOut('S1')]);
      for (let press = 0; !headlineOf(page).title.includes('cannot win'); press++) {
        expect(press).toBeLessThan(3);
        expect(talliesOf(page)[0]).toMatch(/open$/);
        page.stepOver(1);
      }
      expect(talliesOf(page)).toEqual(['S1 2:0 lost']);
      page.dispatch(restart('S3'));
      expect(headlineOf(page).why).toMatch('S1 can reach S3 again, so it may still win term 1.');
      expect(talliesOf(page)).toEqual(['S1 2:0 open']);
      expect(titlesOfSteps(page, 4).join()).toMatch(/S3 [^.]*votes for S1.*S1 (leads|becomes)/);
    },
  );

  it('shows the refusals that defeat it, and then the defeat', () => {
    const page = pageAtRest({ nodes: 5 });
    page.dispatchAll([crash('S4'), write(1)]);
    stepToRest(page);
    page.dispatchAll([crash('S1'), restart('S4'), timeOut('S4')]);
    expect(titlesOfSteps(page, 2)).toEqual([
      'S2, S3 and S5 refuse to vote for S4 in term 2.',
      'S4 cannot win term 2.',
    ]);
  });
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
