import { describe, expect, it } from 'vitest';
import { lossReasonPhrases } from '../../../src/i18n/describe/election-outcomes.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { en } from '../../../src/i18n/en/words.js';
import { enStory } from '../../../src/i18n/en/story.js';
import { formatStoryOutcome } from '../../../src/i18n/format-story-outcome.js';
import {
  openAsSavedEarlier,
  openMovesAsItem,
  statesAtStops,
  textAtStop,
} from '../../support/drafted-class.js';
import { originOfLogs } from '../../support/staged-run.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import {
  crash,
  cutOneWay,
  heal,
  isolate,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import {
  actionPattern,
  openingPattern,
  outcomePattern,
  sideEffectPattern,
  situationPattern,
  spanPattern,
} from '../../support/words.js';

/** Plays moves after S1 is elected. Each message takes 10 ms, and no election starts by itself. */
function pageAfter(moves: readonly Move[], nodes: number): Raftarium {
  const settings = { latency: [10, 10], electionTimeout: [5000, 9000] } as const;
  const page = createRaftarium({ seed: 1, nodes, settings }, returningVisitorPreferences);
  for (const move of [timeOut('S1'), 50, ...moves]) {
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  }
  return page;
}

function headlineOf(page: Raftarium): Record<'title' | 'why' | 'text', string> {
  const { title, why = '' } = currentHeadline(page.store.getState(), en);
  return { title, why, text: `${title} ${why}` };
}

function playing(moves: readonly Move[], nodes = 3) {
  const page = pageAfter(moves, nodes);
  page.play();
  return headlineOf(page);
}

/** Returns the headlines of the next steps as one text. */
function stepping(moves: readonly Move[], steps: number, nodes = 3): string {
  const page = pageAfter(moves, nodes);
  return Array.from({ length: steps }, () => {
    page.stepOver(1);
    return headlineOf(page).text;
  }).join('\n');
}

const WRONG_DIRECTION = /cannot reach|cut off/;

describe('The headline about a leader that can send but not receive', () => {
  const cuts = [cutOneWay('S2', 'S1'), cutOneWay('S3', 'S1')];

  it.each<[string, Move[]]>([
    ['the cuts', [200]],
    ['a write', [write(1), 30]],
  ])('names the lost replies and the heartbeats when playing after %s', (_, moves) => {
    const { text } = playing([...cuts, ...moves]);
    expect(text).toMatch(actionPattern('gets-too-few-replies', { leader: 'S1' }));
    expect(text).toMatch(situationPattern('heartbeats-prevent-election'));
    expect(text).not.toMatch(WRONG_DIRECTION);
  });

  it('names the lost replies and the heartbeats in the step of a write', () => {
    const { text } = headlineOf(pageAfter([...cuts, write(1)], 3));
    expect(text).toMatch(situationPattern('heartbeats-prevent-election'));
    expect(text).not.toMatch(WRONG_DIRECTION);
  });
});

describe('The headline about a candidate that can send but not receive', () => {
  const moves = [cutOneWay('S1', 'S3'), cutOneWay('S2', 'S3'), timeOut('S3')];
  const unheard = spanPattern('hears-minority', { node: 'S3', unheard: 'S1 and S2' });

  it.each([5, 50])('names the lost replies after playing for %i ms', (ms) => {
    const { text } = playing([...moves, ms]);
    expect(text).toMatch(unheard);
    expect(text).not.toMatch(WRONG_DIRECTION);
  });

  it('names the lost replies when stepping', () => {
    const text = stepping(moves, 4);
    expect(text).toMatch(unheard);
    expect(text).not.toMatch(WRONG_DIRECTION);
  });
});

describe('The headline about a candidate that is cut off', () => {
  const moves = [isolate('S2'), timeOut('S2'), 30];
  const regained = outcomePattern('regained-contact', { candidate: 'S2', count: 1 });

  it('does not call its failure final', () => {
    const { text } = playing(moves);
    expect(text).toMatch(spanPattern('in-minority', { node: 'S2' }));
    expect(text).not.toContain('fail');
  });

  it('says what changed when it wins the same term', () => {
    expect(playing([...moves, heal, 150]).why).toMatch(regained);
    expect(stepping([...moves, heal], 7)).toMatch(regained);
  });

  it('puts its election in the title, and does not repeat an older commit', () => {
    const { title, why } = playing([isolate('S2'), write(5), 9100]);
    expect(title).toMatch(sideEffectPattern('campaigns-in-vain', { node: 'S2' }));
    expect(why).not.toMatch(outcomePattern('write-committed', { leader: 'S1' }));
  });
});

it('The headline about a split vote leaves its count to the picture', () => {
  const slow: Move = { do: 'link', from: 'S2', to: 'S5', latency: [30, 30], loss: 0 };
  const moves = [crash('S1'), slow, timeOut('S2'), timeOut('S3')];
  for (const text of [playing([...moves, 50], 5).text, stepping(moves, 7, 5)]) {
    expect(text).toContain('Split vote in term');
    expect(text).not.toContain('two votes');
  }
});

it('The headline keeps its question while the election deposes the leader', () => {
  expect(playing([timeOut('S2'), 15]).title).toMatch(openingPattern('who-leads'));
});

describe('The headline about a leader that was replaced while cut off', () => {
  const moves = [isolate('S1'), timeOut('S2'), 50];

  it('says that there are two leaders', () => {
    expect(playing(moves).why).toMatch(
      outcomePattern('only-one-commits', { deposed: 'S1', count: 1, leader: 'S2' }),
    );
  });

  it('says in the title that it has stepped down', () => {
    expect(playing([...moves, heal, 150]).title).toMatch(
      sideEffectPattern('gave-way', { node: 'S1' }),
    );
  });
});

it('The headline explains the first win', () => {
  expect(playing([100], 5).why).toMatch(situationPattern('majority-voted'));
});

it.each<[string, Move[]]>([
  ['a takeover', [crash('S1'), timeOut('S2'), 150]],
  ['a takeover with a committed write', [write(1), 200, crash('S1'), timeOut('S2'), 150]],
])('The headline gives the cause of %s', (_, moves) => {
  expect(playing(moves, 5).why).toMatch(outcomePattern('after-forced-timeout', { node: 'S2' }));
});

async function slidesOf(...run: Parameters<typeof openMovesAsItem>): Promise<string> {
  const texts = statesAtStops(await openAsSavedEarlier(await openMovesAsItem(...run))).map(
    textAtStop,
  );
  return texts.map(({ title, why }) => `${title} ${why}`).join('\n');
}

describe('The headline about a new leader', () => {
  it.each([
    [6, 'x = 5', 'x = 6'],
    [5, 'x = 5 (entry 1)', 'x = 5 (entry 2)'],
  ])('names the write that survived, and x = %i, which did not', (value, survivor, other) => {
    const { title, why } = playing([write(5), write(value), crash('S1'), 15, timeOut('S2'), 50]);
    expect(title).toContain(`${survivor} survived`);
    expect(why).toBe(`${survivor} is safe on a majority; ${other} is missing from S2’s log.`);
  });

  it.each([
    [[6], 'x = 6 is not committed, and S2 does not have it'],
    [[6, 7], 'S2 lacks x = 6 and x = 7,'],
    [[6, 7, 8, 9], 'S2 lacks x = 6 and 3 other entries,'],
    [[6, 6], 'S2 lacks x = 6 (entry 1) and x = 6 (entry 2),'],
  ])('names the missing writes %j', (values, missing) => {
    const writes = values.map((value) => write(value));
    const moves = [isolate('S1'), ...writes, crash('S1'), 15, timeOut('S2'), 50];
    expect(playing(moves).why).toContain(missing);
  });

  it('names all the entries that wait for a commit', async () => {
    expect(await slidesOf([timeOut('S1'), 25], originOfLogs('1,1,2,2/1,1/1'))).toMatch(
      outcomePattern('writes-unsure', { first: 1, index: 4 }),
    );
  });
});

describe('A split vote', () => {
  const race = [crash('S1'), timeOut('S2'), 5, timeOut('S3')];
  const ending = outcomePattern('timeouts-break-tie');

  it('says how it will end when playing, when stepping and on a slide', async () => {
    expect(playing([...race, 60]).why).toMatch(ending);
    expect(stepping(race, 5)).toMatch(ending);
    expect(await slidesOf([...race, 60])).toMatch(ending);
  });

  it('does not rely on timeouts that are not random', async () => {
    expect(playing([...race, 60, setTimer('S2', 50)]).text).not.toMatch(ending);
    const settings = { latency: [10, 10], electionTimeout: [200, 200] } as const;
    expect(await slidesOf([...race, 60], { settings })).not.toMatch(ending);
  });
});

const lossReasonsAfter = (...moves: Move[]): readonly string[] =>
  [...pageAfter([...moves, restart('S3'), timeOut('S3'), 30], 3).playhead().moment.record.outcomes]
    .flatMap((outcome) => (outcome.kind === 'lost-election' ? lossReasonPhrases(outcome) : []))
    .map(({ text }) => text);

it('Story blames a crashed server for a lost election only if it could have voted yes', () => {
  expect(lossReasonsAfter(crash('S3'), crash('S2'), write(1), 30)).toContain('lost-without');
  expect(lossReasonsAfter(crash('S3'), write(1), 30, crash('S2'))).toEqual(['lost-log-behind']);
});

it('The headline and Story say which of two equal commands is lost', () => {
  const moves = [isolate('S1'), write(2), timeOut('S2'), 50, write(2, 'S2'), 30];
  expect(playing(moves).why).toContain('x = 2 from term 1 is lost');
  expect(playing([...moves, heal, 200]).text).toContain('S1 had to delete x = 2 from term 1');
  const rows = [...pageAfter(moves, 3).playhead().moment.record.outcomes].flatMap((outcome) =>
    outcome.kind === 'lost-write' ? formatStoryOutcome(outcome, enStory, en.facts).text : [],
  );
  expect(rows).toEqual(['x = 2 from term 1 is lost']);
});

it('The headline gives the index of a command that was repeated in its own term and in another', () => {
  const moves = [
    write(2),
    30,
    timeOut('S2'),
    50,
    write(2, 'S2'),
    30,
    isolate('S2'),
    write(2, 'S2'),
  ];
  expect(playing([...moves, timeOut('S3'), 50, write(3, 'S3'), 30]).why).toContain(
    'x = 2 (entry 3) is lost',
  );
});
