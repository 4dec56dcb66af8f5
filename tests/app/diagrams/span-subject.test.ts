import { describe, expect, it } from 'vitest';
import { chooseStepSubject } from '../../../src/teaching/headline/step-subject.js';
import { formatSubject } from '../../../src/app/diagrams/headline/headline-content.js';
import { findRoundMessages } from '../../../src/app/diagrams/subject/round-messages.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { en } from '../../../src/i18n/en/words.js';
import { findExchangeOfEvent } from '../../../src/teaching/explain/find-exchange-of-event.js';
import { replaySpan } from '../../../src/teaching/spans/span-events.js';
import { summarizeSpan } from '../../../src/teaching/spans/summarize-span.js';
import { heal, isolate, timeOut, write } from '../../support/short-runs.js';
import { byHand, originOfLogs, stageRun, type StagedMove } from '../../support/staged-run.js';

/** Plays the moves, and summarizes a span in which these messages are then delivered by hand. */
function spanOf(moves: StagedMove[], delivered: string[], origin: Partial<Origin> = { nodes: 5 }) {
  const run = stageRun([...moves, ...delivered.map((ends) => byHand(ends))], origin);
  const { tip } = run.branch(0);
  const past = { at: (events: number) => run.at(0, events), peek: run.peek.bind(run, 0) };
  return summarizeSpan(replaySpan(past, tip.world.events - delivered.length, tip));
}

const headlineOf = (...span: Parameters<typeof spanOf>) =>
  formatSubject(chooseStepSubject(spanOf(...span)), en);

const RIVALS = [timeOut('S1'), timeOut('S2')];

describe('Votes for several candidates', () => {
  it('share the title if they are in one term', () => {
    expect(headlineOf(RIVALS, ['S1 → S3', 'S2 → S4']).title).toBe(
      'In term 1, S3 votes for S1, while S4 votes for S2.',
    );
  });

  it('do not share it if they are in different terms', () => {
    const moves = [isolate('S2'), timeOut('S2'), 30, heal, ...RIVALS];
    expect(headlineOf(moves, ['S1 → S3', 'S2 → S4']).title).toBe('S4 votes for S2 in term 2.');
  });

  it('are not listed if there are three candidates', () => {
    const moves = [...RIVALS, timeOut('S3')];
    const { title } = headlineOf(moves, ['S1 → S4', 'S2 → S5', 'S3 → S6'], { nodes: 7 });
    expect(title).toBe('S4, S5 and S6 vote for different candidates in term 1.');
  });
});

it('The reason is about the title, and not about other news of the span', () => {
  const { title, why } = headlineOf(RIVALS, ['S1 → S3', 'S1 → S4', 'S2 → S1']);
  expect(title).toBe('S3 and S4 vote for S1 in term 1.');
  expect(why).toBe(en.facts.texts['voters-rule']);
});

const subjectOf = (...delivered: string[]) =>
  spanOf(RIVALS, delivered, originOfLogs('1/1/1,1/1,1/1,1')).subject?.events.map(
    ({ fact }) => 'node' in fact && fact.node,
  );

describe('Of two equally important decisions, the subject is', () => {
  it('the one that more servers make', () => {
    expect(subjectOf('S1 → S3', 'S1 → S4', 'S2 → S5')).toEqual(['S3', 'S4']);
  });

  it('otherwise the later one', () => {
    expect(subjectOf('S1 → S3', 'S2 → S5')).toEqual(['S5']);
  });
});

/** Names the followers whose messages stand out as they arrived, stand out under way, or are quiet. */
function roundOf(...span: Parameters<typeof spanOf>) {
  const round = findRoundMessages(spanOf(...span));
  return (
    round && {
      arrivals: round.arrivals.map(({ before, after }) => findExchangeOfEvent(before, after)?.to),
      sent: round.sent.map(({ to }) => to),
      quiet: round.quiet.map(({ to }) => to),
    }
  );
}

describe('The messages that stand out in a round', () => {
  const ASKED = [timeOut('S1'), 10];

  it('are chosen only if there are at least two', () => {
    expect(roundOf([timeOut('S1')], ['S1 → S2', 'S2 → S1'])).toBeNull();
    expect(roundOf([timeOut('S1')], ['S1 → S2', 'S1 → S3'])).toEqual({
      arrivals: [],
      sent: ['S3', 'S2'],
      quiet: [],
    });
  });

  it('are the votes for a winner, and not a refusal', () => {
    expect(roundOf(ASKED, ['S2 → S1', 'S3 → S1', 'S4 → S1'], originOfLogs('1/1,1/1/1/1'))).toEqual({
      arrivals: ['S4', 'S3'],
      sent: [],
      quiet: [],
    });
  });

  it('are not the votes for the winner’s rival', () => {
    const moves = [...RIVALS, byHand('S2 → S5'), byHand('S1 → S3'), byHand('S1 → S4')];
    expect(roundOf(moves, ['S5 → S2', 'S3 → S1', 'S4 → S1'])).toMatchObject({
      arrivals: ['S4', 'S3'],
      quiet: [],
    });
  });

  it('are the refusals of a loser, and not a vote', () => {
    const replies = ['S2 → S1', 'S3 → S1', 'S4 → S1', 'S5 → S1'];
    expect(roundOf(ASKED, replies, originOfLogs('1/1/1,1/1,1/1,1'))).toMatchObject({
      arrivals: ['S5', 'S4', 'S3'],
      quiet: [],
    });
  });

  it('are the acknowledgements of a committed entry, and not one of an earlier entry', () => {
    const firstCommit = ['S1 → S2', 'S1 → S3', 'S1 → S4', 'S3 → S1', 'S4 → S1'];
    const moves = [
      timeOut('S1'),
      50,
      write(1),
      ...firstCommit.map((ends) => byHand(ends)),
      write(2),
      byHand('S1 → S3'),
      byHand('S1 → S4'),
    ];
    expect(roundOf(moves, ['S2 → S1', 'S3 → S1', 'S4 → S1'])).toMatchObject({
      arrivals: ['S4', 'S3'],
      quiet: [],
    });
  });
});

it('A loss is not blamed on missing votes if the voters have refused', () => {
  const replies = ['S2 → S1', 'S3 → S1'];
  const { title, why } = headlineOf([timeOut('S1'), 10], replies, originOfLogs('1/1,1/1,1'));
  expect(title).toBe('S1 cannot win term 2.');
  expect(why).not.toContain('Too few votes');
});
