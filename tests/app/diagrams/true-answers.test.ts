import { describe, expect, it } from 'vitest';
import { createLinearScale } from '../../../src/app/diagrams/timeline/linear-scale.js';
import { describeOtherDecisions } from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { placeClientIntervals } from '../../../src/app/diagrams/space-time/client-interval-placement.js';
import { layOutSpaceTime } from '../../../src/app/diagrams/space-time/space-time-layout.js';
import { explainCurrentEvent } from '../../../src/app/features/controls/why/explain-actions.js';
import { deliverMessages } from '../../../src/app/features/controls/faults/deliver-messages.js';
import { commandsToCopyClusterData } from '../../../src/app/features/controls/members/draft-plan.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { listNextEventChoices } from '../../../src/core/simulation/next-event-choices.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { BranchWorldCache } from '../../../src/teaching/explain/branch-world-cache.js';
import { findWinReasons } from '../../../src/teaching/explain/causes/win-reasons.js';
import { clientIntervalsOf } from '../../../src/teaching/explain/client-intervals.js';
import { createExchangeStatusCache } from '../../../src/teaching/explain/exchange-status.js';
import { continuedOrigin, logsFromDigits } from '../../support/continued-logs.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, isolate, restart, timeOut, write, type Move } from '../../support/short-runs.js';
import { factPattern } from '../../support/words.js';

const momentOf = (page: Raftarium) => page.playhead().moment;
const messagesOf = (page: Raftarium) => listNextEventChoices(momentOf(page).world).messages;

/** A server's name delivers the next message of an exchange with that server, and `all` delivers all messages. */
function play(moves: readonly (Move | string)[], origin: Partial<Origin> = {}): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium({ seed: 1, settings, ...origin }, returningVisitorPreferences);
  for (const move of moves) {
    if (typeof move === 'number') page.seekBy(move);
    else if (typeof move === 'object') page.dispatch(move);
    else
      deliverMessages(
        page,
        move === 'all' ? messagesOf(page) : [messagesOf(page).find(({ to }) => to === move)!],
      );
  }
  return page;
}

function textOf(page: Raftarium, playing = false): string {
  const { title, why = '' } = currentHeadline({ ...page.store.getState(), playing }, en);
  return `${title} ${why}`;
}

const verdictsOf = (page: Raftarium) =>
  visibleVerdicts(page.store.getState()).map(({ node, phrase }) => `${node} ${phrase.text}`);
const OBSTACLE = /cannot reach a majority/;
const ELECT = [timeOut('S1'), 50];
const CRASHES = ['S2', 'S4', 'S5'].map(crash);

describe('The headline', () => {
  it('does not repeat an obstacle under the titles that follow', () => {
    const moves = [...ELECT, ...CRASHES, write(1)];
    expect(textOf(play(moves, { nodes: 5 }))).toMatch(OBSTACLE);
    expect(textOf(play([...moves, 'S3'], { nodes: 5 }))).not.toMatch(OBSTACLE);
  });

  it('names no obstacle for a follower that can forward a write', () => {
    const cuts = ['S3', 'S4', 'S5'].map((to) => ({ do: 'cut', from: 'S2', to }) as const);
    expect(textOf(play([...ELECT, ...cuts, write(1, 'S2')], { nodes: 5 }))).not.toMatch(OBSTACLE);
  });

  it('tells the votes of two terms apart', () => {
    const page = play([...['S1', 'S2', 'S2'].map(timeOut), 'all']);
    expect(textOf(page)).toMatch(/vote for S2 in term 2\./);
    expect(describeOtherDecisions(page.store.getState(), en).join()).toMatch(
      /refuse to vote for S2 in term 1\./,
    );
  });

  it('gives a voter’s own reason instead of the obstacle', () => {
    const text = textOf(
      play([isolate('S1', 'S2'), timeOut('S1'), timeOut('S2'), 'S1'], { nodes: 4 }),
    );
    expect(text).toMatch(factPattern('one-vote', { node: 'S1', whom: 'itself' }));
  });

  it('says when a server last heard from the leader that it protects', () => {
    const page = play([...ELECT, crash('S1'), timeOut('S2'), 'S3'], {
      capabilities: ['check-quorum'],
    });
    expect(textOf(page)).toMatch(factPattern('heard-leader', { ago: 20 }));
  });

  it.each([true, false])('says which of two leaders can commit, if playing is %s', (playing) => {
    const moves = [...ELECT, isolate('S1'), timeOut('S2'), 200];
    const rival = { deposed: 'S1', count: 1 };
    expect(textOf(play(moves), playing)).toMatch(
      factPattern('only-one-commits', { ...rival, leader: 'S2' }),
    );
    expect(textOf(play([...moves, crash('S3')]), playing)).not.toMatch(/can commit/);
  });
});

const repair = (...rounds: string[]) =>
  play(
    [{ do: 'beat', node: 'S1' }, ...rounds],
    continuedOrigin({ logs: logsFromDigits('11123|1112|1111'), leader: 0 }),
  );

describe('While a leader repairs two logs by hand,', () => {
  it('a rejection is the subject, although another server accepts', () => {
    const page = repair('all', 'all', 'all');
    expect(textOf(page)).toMatch(/^S3 rejects .* S3 had an entry 4 from term 1, /);
    expect(verdictsOf(page).toSorted()).toEqual(['S3 entry-differs']);
  });

  it('Inspect shows a message’s own result, once it has arrived', () => {
    const page = repair('all', 'all');
    const [message, statusOf] = [
      messagesOf(page).find(({ to }) => to === 'S2')!,
      createExchangeStatusCache(),
    ];
    expect(statusOf(page.run(), 0, message, momentOf(page)).received).toBeNull();
    deliverMessages(page, [message]);
    expect(statusOf(page.run(), 0, message, momentOf(page)).received?.facts).toContainEqual(
      expect.objectContaining({ stored: 1 }),
    );
  });
});

it('A leader without a safe entry of the typed logs violates Leader Completeness', () => {
  const origin = continuedOrigin({ logs: logsFromDigits('12|12|111') });
  const page = play([timeOut('S3'), timeOut('S3'), 50], {
    ...origin,
    edits: { 'up-to-date': 'true' },
  });
  expect(momentOf(page).safety.violations).toMatchObject([{ property: 'leader-completeness' }]);
});

it.each([
  [5, []],
  [15, ['SET x = 1']],
  [25, ['SET x = 1']],
])('A new cluster gets what was committed when the leader crashed after %i ms', (ms, commands) => {
  expect(commandsToCopyClusterData(momentOf(play([...ELECT, write(1), ms, crash('S1')])))).toEqual(
    commands,
  );
});

it('A new leader’s verdict does not deny a commit by the old leader', () => {
  const page = play([...ELECT, write(1), 25, crash('S1'), timeOut('S2'), 'S3', 'S3', 'S3', 'S3']);
  expect(verdictsOf(page)).toEqual(['S2 commit-not-known']);
});

it('A follower’s verdict calls a joint configuration joint', () => {
  const page = play([...ELECT, { do: 'reconfigure', voters: ['S1', 'S2'] }, 'S2'], {
    capabilities: ['no-op', 'joint-consensus'],
  });
  expect(verdictsOf(page)).toEqual(['S2 joint-members']);
});

describe('Why?', () => {
  it.each<[readonly Move[], string]>([
    [[crash('S3'), write(1), 500], 'committed'],
    [[crash('S3'), write(1), 500, restart('S3'), 500], 'append-accepted'],
    [[500], 'became-leader'],
  ])('explains the event that the headline names (%#)', (moves, kind) => {
    const page = play([...ELECT, ...moves]);
    explainCurrentEvent(page);
    const { event } = page.store.getState().causalChain!.steps.at(-1)!;
    expect(page.run().at(0, event).world.event.facts).toContainEqual(
      expect.objectContaining({ kind }),
    );
  });

  it('gives the reason for a win with the seed 0 too', () => {
    const page = play([timeOut('S1'), 'S2', 'S2'], { seed: 0 });
    const win = momentOf(page).world.event.facts.find((fact) => fact.kind === 'became-leader')!;
    expect(findWinReasons(new BranchWorldCache(page.run(), 0), momentOf(page), win)).not.toEqual(
      [],
    );
  });
});

describe('Space-time', () => {
  it('keeps the user’s request after a thousand automatic ones', { tags: 'slow' }, () => {
    const page = play([...ELECT, write(1), { do: 'stream', to: 'S1', every: 1 }, 1100], {
      nodes: 1,
    });
    expect(clientIntervalsOf(page.branch())).toMatchObject([{ command: 'SET x = 1', from: 50 }]);
  });

  it('leaves out a text rather than a bar', () => {
    const intervals = clientIntervalsOf(scenarioAt('follower-read', 1000).branch());
    const layout = layOutSpaceTime(['S1'], { width: 900, height: 400 }, 14, 2);
    const x = createLinearScale([0, 1000], [0, layout.width]);
    expect(intervals.length).toBeGreaterThan(3);
    expect(
      placeClientIntervals(intervals, layout, x, () => 'a long text '.repeat(9), 0),
    ).toHaveLength(intervals.length);
  });
});

it('names a deleted entry by its term if its replacement has the same label', () => {
  const page = play(
    [{ do: 'beat', node: 'S1' }, 'S2', 'S2', 'S2'],
    continuedOrigin({ logs: logsFromDigits('112|111|112'), leader: 0 }),
  );
  const moment = momentOf(page);
  const deletions = moment.world.event.facts.filter(({ kind }) => kind === 'entries-deleted');
  expect(headlineForMoment(moment, en, deletions).why).toMatch(
    /^Entry 3 from term 1 was never committed\./,
  );
});
