import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import {
  describeOtherDecisions,
  describeMomentChange,
} from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { deliverMessages } from '../../../src/app/features/controls/faults/deliver-messages.js';
import { startManualMode } from '../../../src/app/features/controls/faults/fault-tools.js';
import { visibleHighlight } from '../../../src/app/store/playback/visible-highlight.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { visibleClientRequests } from '../../../src/core/history/tracked-client-requests.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { actionPattern, factPattern, outcomePattern, spanPattern } from '../../support/words.js';
import { choicesOf, playRandomMoves } from '../../truth/spans/random-moves.js';
import { crash, restart } from '../../support/short-runs.js';

const headlineOf = (page: Raftarium) => currentHeadline(page.store.getState(), en);
const otherDecisionsOf = (page: Raftarium): string =>
  describeOtherDecisions(page.store.getState(), en).join(' ');
const deliverAll = (page: Raftarium) => deliverMessages(page, choicesOf(page).messages);

function playingText(page: Raftarium): string {
  const { title, why = '' } = currentHeadline({ ...page.store.getState(), playing: true }, en);
  return `${title} ${why}`;
}

/** Gives each command, and delivers messages until none is left. */
function settle(page: Raftarium, ...commands: readonly SimulationCommand[]): Raftarium {
  for (const command of commands) {
    page.dispatch(command);
    while (choicesOf(page).messages.length > 0) deliverAll(page);
  }
  return page;
}

const send = (command: string, to = 'leader') => ({ do: 'request', to, command }) as const;
const timeOut = (node: string) => ({ do: 'time-out', node }) as const;
const beat = (node: string) => ({ do: 'beat', node }) as const;

function openByHand(nodes: number, capabilities: Origin['capabilities'] = []): Raftarium {
  const page = createRaftarium({ seed: 1, nodes, capabilities }, returningVisitorPreferences);
  startManualMode(page);
  return page;
}

const ledByS1 = (nodes = 3): Raftarium => settle(openByHand(nodes), timeOut('S1'));

/** S1 and S2 have an uncommitted entry. S3 has replaced S1, which does not know that yet. */
function withOldLeader(): Raftarium {
  const page = settle(
    ledByS1(5),
    { do: 'partition', groups: [['S1', 'S2']] },
    send('SET owner = alice'),
  );
  return settle(page, timeOut('S3'), send('SET owner = bob'), { do: 'heal-all' });
}

function titlesOfRounds(page: Raftarium, command: SimulationCommand): readonly string[] {
  const titles = [];
  page.dispatch(command);
  while (choicesOf(page).messages.length > 0) {
    deliverAll(page);
    titles.push(headlineOf(page).title);
  }
  return titles;
}

describe('After Deliver all', () => {
  it('the title says what each round of an election did', () => {
    expect(titlesOfRounds(openByHand(3), timeOut('S1'))).toEqual([
      'S2 and S3 vote for S1 in term 1.',
      'S1 leads term 1 with 2 of 3 votes.',
      'S2 and S3 follow S1 in term 1.',
      'These messages bring no news.',
    ]);
  });

  it('the title says that the followers store an entry, and later learn of its commit', () => {
    const page = ledByS1();
    expect(titlesOfRounds(page, send('SET seat = 12A'))).toEqual([
      'S2 and S3 store entry 1 from S1.',
      'S1 commits entry 1.',
    ]);
    expect(titlesOfRounds(page, beat('S1'))[0]).toBe('S2 and S3 learn that entry 1 is committed.');
  });

  it('the title, the note and the announcement say that an old leader steps down', () => {
    const page = withOldLeader();
    page.dispatch(beat('S1'));
    deliverAll(page);
    expect(headlineOf(page)).toMatchObject({
      title: 'S3, S4 and S5 reject S1’s message.',
      why: 'S3, S4 and S5 are already in term 2, so a request from term 1 is out of date.',
    });
    const before = page.store.getState();
    deliverAll(page);
    const state = page.store.getState();
    expect(headlineOf(page).title).toBe('S1 sees term 2 and steps down.');
    expect(describeMomentChange(state, before, en)).toContain('S1 sees term 2 and steps down.');
    expect(visibleVerdicts(state)).toMatchObject([
      { node: 'S1', phrase: { text: 'sees-higher-term' } },
    ]);
  });

  it('the announcement names the servers that did something less important', () => {
    const page = withOldLeader();
    page.dispatch(beat('S3'));
    deliverAll(page);
    expect(headlineOf(page).title).toBe(
      'S1 steps down and replaces owner = alice with owner = bob.',
    );
    expect(otherDecisionsOf(page)).toMatch(/S1 and S2 delete their entry 1/);
    expect(otherDecisionsOf(page)).toMatch(/S1 tells the client that its entry was overwritten/);
  });

  it('entries from several messages are named as one range', () => {
    const page = ledByS1();
    page.dispatch(send('SET a = 1'));
    page.dispatch(send('SET b = 2'));
    page.dispatch(beat('S1'));
    deliverAll(page);
    expect(headlineOf(page).title).toBe('S2 and S3 store entries 1 to 2 from S1.');
  });

  it.each<[string, () => Raftarium, readonly SimulationCommand[], string, string]>([
    [
      'two candidates’ requests to one voter',
      () => openByHand(3),
      [timeOut('S1'), timeOut('S2')],
      'S3 votes for S1 in term 1.',
      'S2 asked too, but S1’s request reached S3 first.',
    ],
    [
      'two candidates’ requests to three voters',
      () => openByHand(5),
      [timeOut('S1'), timeOut('S2')],
      'S3, S4 and S5 vote for S1 in term 1.',
      'S2 asked too, but S1’s request reached S3, S4 and S5 first.',
    ],
    [
      'two candidates’ requests for pre-votes',
      () => openByHand(3, ['pre-vote']),
      [timeOut('S1'), timeOut('S2')],
      'S1 and S3 would vote for S2.',
      'S3 also said yes to S1.',
    ],
    [
      'two forwarded writes',
      ledByS1,
      [send('SET a = 1', 'S2'), send('SET b = 2', 'S3')],
      'S1 stores b = 2 at index 2.',
      'a = 1 reached S1 first',
    ],
    [
      'two AppendEntries with different entries',
      () => settle(ledByS1(), crash('S3'), send('SET a = 1'), restart('S3')),
      [send('SET b = 2'), beat('S1')],
      'S3 stores entries 1 to 2.',
      'S2 stores a different range of entries.',
    ],
  ])('the reason names what the title leaves out of %s', (_, open, commands, title, why) => {
    const page = open();
    for (const command of commands) page.dispatch(command);
    deliverAll(page);
    expect(headlineOf(page)).toMatchObject({ title, why: expect.stringContaining(why) as string });
  });

  it('nothing is highlighted if the messages brought no news', () => {
    const page = ledByS1();
    page.dispatch(beat('S1'));
    deliverAll(page);
    expect(headlineOf(page).why).toMatch(
      spanPattern('only-timers-reset', { nodes: 'S2 and S3', count: 2 }),
    );
    expect(visibleHighlight(page.store.getState())).toBeNull();
  });

  it(
    'the headline is the same outside By hand, in presenter mode, after Undo and Redo, and in a link',
    { tags: 'slow' },
    () => {
      for (let seed = 0; seed < 20; seed++) {
        for (const { kind, page } of playRandomMoves(seed, ['batch'])) {
          if (kind !== 'batch') continue;
          const headline = headlineOf(page);
          const { run, branch, playhead } = page.simulatedPosition();
          const linked = createRaftarium(run.origin, returningVisitorPreferences);
          linked.openRun(
            run.copy(),
            branch,
            { moment: playhead.moment, time: playhead.time },
            null,
          );
          expect(headlineOf(linked)).toEqual(headline);
          page.exit();
          page.store.setState({ presenting: true });
          expect(headlineOf(page)).toEqual(headline);
          page.store.setState({ presenting: false });
          page.undo();
          page.redo();
          expect(headlineOf(page)).toEqual(headline);
        }
      }
    },
  );
});

it('A single delivery is explained by itself, also at a fraction of a millisecond', () => {
  const page = openByHand(3);
  page.seekBy(0.4);
  page.dispatch(timeOut('S1'));
  deliverAll(page);
  for (const message of choicesOf(page).messages) deliverMessages(page, [message]);
  expect(headlineOf(page).title).toMatch(factPattern('no-longer-needs-vote'));
  expect(visibleHighlight(page.store.getState())?.latest.fact.kind).toBe('reply-ignored');
});

it('Dropping counts only the messages of the latest click', () => {
  const page = openByHand(5);
  page.dispatch(timeOut('S1'));
  const [first, ...others] = choicesOf(page).messages.map(
    ({ id }) => ({ do: 'drop', exchange: id }) as const,
  );
  page.dispatch(first!);
  page.dispatchAll(others);
  expect(headlineOf(page).title).toMatch(actionPattern('repeated-message-dropped', { count: 3 }));
});

describe.each<[string, SimulationCommand, string]>([
  ['a crash', { do: 'kill', node: 'S3' }, 'S2 and S3 are down'],
  ['a freeze', { do: 'freeze', node: 'S3' }, 'S2 is down, and S3 is frozen'],
  [
    'a cut link',
    { do: 'cut', from: 'S1', to: 'S3', both: true },
    'S2 is down, and S3 is cut off from it',
  ],
])('When %s ends the majority', (_, fault, causes) => {
  it('the action says so, and so does the step of a later write', () => {
    const page = ledByS1();
    page.exit();
    page.dispatch({ do: 'kill', node: 'S2' });
    expect(headlineOf(page).why).toMatch(spanPattern('majority-remains'));
    page.dispatch(fault);
    expect(headlineOf(page).title).toMatch(spanPattern('majority-ends'));
    page.dispatch(send('SET y = 2'));
    expect(headlineOf(page).why).toMatch(spanPattern('in-minority', { node: 'S1', causes }));
  });
});

it('A partition says that the leader has lost its majority, although the other side has one', () => {
  const page = ledByS1(5);
  page.dispatch({ do: 'partition', groups: [['S1', 'S2']] });
  expect(headlineOf(page).title).not.toMatch(spanPattern('majority-ends'));
  expect(headlineOf(page).why).toMatch(spanPattern('in-minority', { node: 'S1' }));
});

it('A request to a frozen server says why it waits', () => {
  const page = settle(ledByS1(), { do: 'freeze', node: 'S1' });
  page.dispatch(send('SET x = 5', 'S1'));
  expect(headlineOf(page).why).toMatch(spanPattern('request-at-frozen', { node: 'S1' }));
});

describe('While the clock stands still', () => {
  it('a read’s result is not shown under a later write', () => {
    const page = settle(ledByS1(), send('SET stock = 40'), send('GET stock'));
    expect(playingText(page)).toMatch(outcomePattern('read-returned', { value: '40' }));
    page.dispatch(send('SET stock = 39'));
    expect(playingText(page)).not.toMatch(/40/);
    expect(playingText(settle(page, beat('S1')))).not.toMatch(/40/);
  });

  it('a result that arrives after a later write was sent leaves the headline to that write', () => {
    const page = settle(ledByS1(), send('SET stock = 40'));
    page.dispatchAll([send('GET stock'), send('SET stock = 39')]);
    while (choicesOf(page).messages.length > 0) deliverAll(page);
    expect(playingText(page)).toMatch(outcomePattern('write-committed', { command: 'stock = 39' }));
    expect(playingText(page)).not.toMatch(/40/);
  });

  it('an election that is over is not reported under a later action', () => {
    const page = settle(ledByS1(), { do: 'kill', node: 'S3' });
    expect(playingText(page)).toBe(
      'You crashed S3. S1 still leads. S1 can still reach a majority: 2 of 3 servers, counting itself.',
    );
  });

  it('a lost election is reported, although another server timed out in the same millisecond', () => {
    const page = settle(ledByS1(), { do: 'kill', node: 'S3' }, send('SET a = 1'), {
      do: 'restart',
      node: 'S3',
    });
    expect(playingText(settle(page, timeOut('S3')))).toMatch(
      outcomePattern('not-elected', { candidate: 'S3' }),
    );
  });

  it('answered clients disappear after some more deliveries', () => {
    const page = settle(withOldLeader(), beat('S3'));
    const countShown = () => visibleClientRequests(page.playhead().moment).length;
    expect(countShown()).not.toBe(0);
    settle(page, beat('S3'), beat('S3'), beat('S3'));
    expect(countShown()).toBe(0);
  });
});

it('After Deliver all, a leader’s step-down is the subject, and the other answers are announced', () => {
  const page = createRaftarium({ seed: 1, nodes: 5 }, returningVisitorPreferences);
  startManualMode(page);
  settle(
    page,
    timeOut('S1'),
    crash('S2'),
    crash('S3'),
    send('SET x = 1'),
    restart('S2'),
    restart('S3'),
  );
  page.dispatch(timeOut('S2'));
  deliverAll(page);
  expect(headlineOf(page).title).toBe('S1 steps down and refuses to vote for S2 in term 2.');
  expect(otherDecisionsOf(page)).toMatch(
    /S4 and S5 refuse to vote for S2 in term 2\. S3 votes for S2 in term 2\./,
  );
});
