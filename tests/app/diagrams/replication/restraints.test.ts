import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { stripResultOf } from '../../../../src/app/diagrams/replication/strip-content.js';
import { createStripMessageFinder } from '../../../../src/app/diagrams/replication/strip-message.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { Entry } from '../../../../src/core/raft/node.js';
import type { AppendExchange } from '../../../../src/core/simulation/exchange.js';
import { enReplication } from '../../../../src/i18n/en/replication.js';
import { en } from '../../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { timeOut, write } from '../../../support/short-runs.js';

const logOf = (terms: string): Entry[] =>
  Array.from(terms, (term, i) => ({ term: Number(term), command: `SET k${i} = ${term}` }));

/** Opens a run in which S1 has just won an election with these logs. Each message takes 10 ms. */
function pageWithLogs(...logs: string[]): Raftarium {
  const disks = logs.map((terms) => ({ currentTerm: 3, votedFor: null, log: logOf(terms) }));
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium(
    { seed: 1, nodes: logs.length, disks, settings },
    returningVisitorPreferences,
  );
  page.dispatch(timeOut('S1'));
  page.seekBy(20);
  return page;
}

const worldOf = (page: Raftarium) => page.playhead().moment.world;
const toS2 = (page: Raftarium, test: (one: AppendExchange) => boolean = () => true) =>
  worldOf(page)
    .exchanges.filter(
      (one): one is AppendExchange =>
        one.path === '/append_entries' && one.to === 'S2' && test(one),
    )
    .toSorted((a, b) => a.id - b.id);
const deliver = (page: Raftarium, { id }: AppendExchange) =>
  page.dispatch({ do: 'deliver', exchange: id });
const delay = (page: Raftarium, { id }: AppendExchange, by: number) =>
  page.dispatch({ do: 'delay', exchange: id, by });
const beat = (page: Raftarium) => page.dispatch({ do: 'beat', node: 'S1' });

function screenOf(page: Raftarium) {
  const state = page.store.getState();
  const { title, why } = currentHeadline(state, en);
  const message = createStripMessageFinder(page.runSource)(state)!;
  return {
    headline: `${title} ${why}`.replaceAll(/\s/g, ' '),
    ...stripResultOf(message, { strip: enReplication, verdicts: en.verdicts }),
    spots: state.highlight?.latest.annotations.flatMap((one) =>
      one.kind === 'spot' ? `${one.node} ${one.column}` : [],
    ),
  };
}

/** Steps until a time in ms, and returns the screens on the way that are about an event. */
function stepUntil(page: Raftarium, time: number) {
  const screens = [];
  for (page.stepOver(1); page.playhead().time <= time; page.stepOver(1))
    if (page.store.getState().span !== null) screens.push(screenOf(page));
  return screens;
}

it('A follower says why it commits less than leaderCommit', () => {
  const page = pageWithLogs('1133', '11222', '1133');
  page.dispatch(write(1));
  while (toS2(page, ({ request, reply }) => request.prevLogIndex === 2 && !reply).length === 0)
    page.seekBy(10);
  page.dispatch({ do: 'drop', exchange: toS2(page).at(-1)!.id });
  page.dispatch({ do: 'beat', node: 'S1', keepsClock: true });
  deliver(page, toS2(page).at(-1)!);
  expect(screenOf(page)).toMatchObject({
    headline: expect.stringContaining(
      'entries 1 to 2 are committed. The leader’s commit index was 5, but its message proves that S2’s log matches only up to entry 2.',
    ),
    atReceiver: {
      commit: 'learns 1–2 are committed',
      restraint: 'commits less than 5: the match is proven only up to 2',
    },
    spots: ['S2 3', 'S2 4', 'S2 5'],
  });
  expect(screenOf(page).headline).not.toContain('says so');
});

function pageWithLateRequest(): Raftarium {
  const page = pageWithLogs('', '', '');
  page.dispatch(write(1));
  page.seekBy(30);
  page.dispatch(write(2));
  delay(page, toS2(page).at(-1)!, 250);
  page.dispatch(write(3));
  return page;
}

describe('A request that a longer one has overtaken', () => {
  it('deletes nothing, lowers no commitIndex, and gets a step, as does its reply', () => {
    const screens = stepUntil(pageWithLateRequest(), 320);
    const [request, reply] = screens.slice(
      screens.findIndex(({ headline }) => headline.includes('keeps entry')),
    );
    expect(request).toMatchObject({
      headline: expect.stringContaining(
        'S2 stores nothing new. The request ends earlier, but nothing in it conflicts, so S2 keeps entry 3.',
      ),
      atReceiver: { restraint: 'keeps entry 3: no conflict; commitIndex stays at 3' },
      spots: expect.arrayContaining(['S2 3']),
    });
    expect(reply).toMatchObject({
      headline: expect.stringContaining(
        'The reply is out of date: S1 has already recorded that S2 has entry 3.',
      ),
      atSender: {
        conclusion: 'ignores the late reply',
        reason: 'S2 has already confirmed entry 3',
      },
    });
  });
});

function pageWithLateRejections(count: number): Raftarium {
  const page = pageWithLogs('1122', '1', '1122');
  for (let i = 0; i < count; i++) beat(page);
  for (const request of toS2(page)) deliver(page, request);
  for (const [i, reply] of toS2(page).slice(1).entries()) delay(page, reply, 150 + i);
  return page;
}

describe('A rejection of an earlier attempt', () => {
  it.each([1, 2])('is ignored in a step of its own for each of %i delayed replies', (count) => {
    const screens = stepUntil(pageWithLateRejections(count), 200).filter(({ headline }) =>
      headline.includes('ignores'),
    );
    expect(screens).toHaveLength(count);
    expect(screens.slice(0, 1)).toMatchObject([
      {
        headline: expect.stringContaining(
          'S1 ignores S2’s rejection, which is out of date. It answers an earlier attempt, which checked entry 4.',
        ),
        atReceiver: { decision: 'rejected', reason: 'it had no matching entry 4 at the time' },
        atSender: { conclusion: 'ignores the late reply', reason: 'it answers an earlier attempt' },
        spots: ['S2 4'],
      },
    ]);
  });
});

it('A leader says why further copies of an older entry commit nothing', () => {
  const screens = stepUntil(pageWithLogs('12', '1', '12'), 70);
  expect(screens.findLast(({ headline }) => headline.includes('Counting copies'))).toMatchObject({
    headline: expect.stringContaining(
      'Counting copies does not commit entry 2, because it is from term 2, not 4.',
    ),
    atSender: {
      conclusion: 'notes that S2 has entry 2',
      reason: 'no commit: entry 2 is from an older term',
    },
  });
});
