import { describe, expect, it } from 'vitest';
import { describeOtherDecisions } from '../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { visibleVerdicts } from '../../../src/app/store/playback/visible-verdicts.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { zh } from '../../../src/i18n/zh/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { crash, heal, isolate, timeOut, write, type Move } from '../../support/short-runs.js';

/** Each message takes 10 ms, and no election starts by itself for five seconds. */
function pageAfter(moves: readonly Move[], origin: Partial<Origin> = {}): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium(
    { seed: 1, nodes: 5, settings, ...origin },
    returningVisitorPreferences,
  );
  for (const move of moves)
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  return page;
}

function shownOn(page: Raftarium) {
  const state = page.store.getState();
  const { title, why = '' } = currentHeadline(state, en);
  return {
    title,
    why,
    others: describeOtherDecisions(state, en).join(' '),
    marked: state.highlight?.highlightedServers.toSorted(),
    notes: visibleVerdicts(state)
      .map(({ node, tone }) => `${node} ${tone}`)
      .toSorted(),
  };
}

const steps = (page: Raftarium, presses: number) =>
  Array.from({ length: presses }, () => (page.stepOver(1), shownOn(page)));

const stepWith = (page: Raftarium, title: RegExp) =>
  steps(page, 8).find((step) => title.test(step.title));

/** S1 leads term 1 from 20 ms on. */
const ELECTION = [timeOut('S1'), 50];

/** S2 reaches S4 first, and S3 reaches S5 first. */
const RIVALS: readonly Move[] = [
  ...ELECTION,
  crash('S1'),
  { do: 'set-latency', from: 'S2', to: 'S5', ms: 12 },
  timeOut('S2'),
  timeOut('S3'),
];

describe('The subject of a round', () => {
  it('is the votes, and refusals to vote twice are only announced', () => {
    const [votes] = steps(pageAfter(RIVALS), 1);
    expect(votes).toMatchObject({
      title: 'In term 2, S4 votes for S2, while S5 votes for S3.',
      marked: ['S4', 'S5'],
      notes: ['S4 plain', 'S5 plain'],
    });
    expect(votes?.why).toMatch(/^A server votes once/);
    expect(votes?.others).toMatch(/S2, S3, S4 and S5 refuse to vote twice/);
  });

  it('is a split only once, when the tallies are final, and marks its candidates', () => {
    const page = pageAfter(RIVALS);
    const shown = [shownOn(page), ...steps(page, 2)];
    expect(shown.map(({ title, why }) => /Split vote/.test(title + why))).toEqual([
      false,
      false,
      true,
    ]);
    expect(shown[2]).toMatchObject({ marked: ['S2', 'S3'], notes: ['S2 plain', 'S3 plain'] });
  });

  it('marks only the candidates of a split that are still running', () => {
    const rivals = ['S1', 'S2', 'S3'].map((id) => timeOut(id));
    const page = pageAfter([...rivals, 15, crash('S3')], { nodes: 3 });
    expect(stepWith(page, /Split vote/)?.marked).toEqual(['S1', 'S2']);
  });

  it('is the win, and not a refusal in the same round', () => {
    const page = createRaftarium({ seed: 11, nodes: 5 }, returningVisitorPreferences);
    const win = stepWith(page, /leads/);
    expect(win).toMatchObject({
      title: 'S3 leads term 1 with 3 of 5 votes.',
      marked: ['S3'],
      notes: ['S3 plain'],
    });
    expect(win?.why).toMatch(/^That is a majority/);
    expect(win?.others).toMatch(/S2 refuses to vote for S1/);
  });

  it('is a refusal because of a log, even if more servers vote', () => {
    const page = pageAfter([
      ...ELECTION,
      isolate('S1', 'S2'),
      write(1),
      30,
      crash('S1'),
      heal,
      timeOut('S3'),
    ]);
    const [refusal] = steps(page, 1);
    expect(refusal).toMatchObject({ marked: ['S2'], notes: ['S2 refusal'] });
    expect(refusal?.title).toBe('S2 refuses to vote for S3 in term 2.');
    expect(refusal?.others).toMatch(/S4 and S5 vote for S3 in term 2\.$/);
  });

  it('is a leader’s decision not to commit an entry from an older term', () => {
    const page = pageAfter([...ELECTION, write(1), 15, crash('S1'), timeOut('S2')]);
    expect(stepWith(page, /does not mark/)?.marked).toEqual(['S2']);
  });
});

describe('The text of a round', () => {
  it('names every voter that refuses for the same reason', () => {
    const page = pageAfter([
      ...ELECTION,
      isolate('S5'),
      write(1),
      30,
      crash('S1'),
      heal,
      timeOut('S5'),
    ]);
    expect(steps(page, 1)[0]?.why).toBe(
      'S5’s log is empty, but S2, S3 and S4 have entries. A server refuses a candidate whose log is behind its own.',
    );
  });

  it('does not call a log with another term too short', () => {
    const page = pageAfter([
      ...ELECTION,
      isolate('S1', 'S2'),
      write(1),
      30,
      crash('S1'),
      isolate('S2'),
      timeOut('S3'),
      50,
      crash('S5'),
      write(2),
      30,
      { do: 'restart', node: 'S5' } as const,
      heal,
      timeOut('S4'),
    ]);
    expect(stepWith(page, /^S2 and S5 reject/)?.why).toMatch(
      /S5 already had entry 1, but it was missing\./,
    );
  });

  it('keeps the outcome in the title of an event with many changes', () => {
    const page = pageAfter([
      ...ELECTION,
      isolate('S1'),
      write(1, 'S1'),
      timeOut('S2'),
      50,
      write(2, 'S2'),
      write(3, 'S2'),
      400,
      heal,
    ]);
    page.dispatch({ do: 'beat', node: 'S2' });
    const repair = stepWith(page, /^S1 steps down/);
    expect(repair?.title).toBe('S1 steps down and replaces x = 1 with x = 2.');
    expect(repair?.why).toMatch(/^x = 1 was never committed/);
  });

  it('counts the servers if their names would make the title too long', () => {
    const page = pageAfter([timeOut('S1')], { nodes: 9 });
    const [votes] = steps(page, 1);
    expect(votes?.title).toBe('8 servers vote for S1 in term 1.');
    expect(currentHeadline(page.store.getState(), zh).title).toBe('8 台服务器在任期 1 投票给 S1');
  });

  it('does not say that a candidate cannot win if it will ask its voters again', () => {
    const settings = { latency: [10, 10], electionTimeout: [300, 600] } as const;
    const page = pageAfter([...ELECTION, crash('S1'), 200, timeOut('S2')], {
      capabilities: ['check-quorum'],
      settings,
    });
    const titles = steps(page, 6).map(({ title }) => title);
    expect(titles[0]).toMatch(/refuse to vote for S2/);
    expect(titles).toContainEqual(expect.stringMatching(/^S2 leads term 2/));
    expect(titles.join()).not.toMatch(/cannot win/);
  });
});
