import { describe, expect, it } from 'vitest';
import { chooseStepSubject } from '../../../src/teaching/headline/step-subject.js';
import {
  formatSubject,
  headlineForMoment,
} from '../../../src/app/diagrams/headline/headline-content.js';
import { explainUnwonTerm } from '../../../src/app/diagrams/log/vote-outcomes.js';
import { findTermVotes } from '../../../src/core/history/vote-history.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { replaySpan } from '../../../src/teaching/spans/span-events.js';
import { summarizeSpan } from '../../../src/teaching/spans/summarize-span.js';
import { en } from '../../../src/i18n/en/words.js';
import { crash, isolate, playMoves, restart, timeOut, write } from '../../support/short-runs.js';
import {
  byHand,
  deliverAll,
  originOfLogs,
  stageRun,
  type StagedMove,
} from '../../support/staged-run.js';
import type { Moment } from '../../../src/core/history/moment.js';

function textAfter(moves: readonly StagedMove[], origin?: Partial<Origin>): string {
  return textAt(stageRun(moves, origin).branch(0).tip);
}

function textAt(moment: Moment): string {
  const { title, why } = headlineForMoment(moment, en, moment.world.event.facts);
  return `${title} ${why}`.replaceAll(/\s/g, ' ');
}

const beat = (node: string) => ({ do: 'beat', node }) as const;
const deliverEverything = [deliverAll, deliverAll, deliverAll, deliverAll];
const elect = (node: string) => [timeOut(node), ...deliverEverything];

describe('A restart', () => {
  const vote = [timeOut('S1'), byHand('S1 → S2')];

  it.each<[string, readonly StagedMove[], Partial<Origin>, string]>([
    [
      'S2',
      vote,
      {},
      'S2 reads term 1, its vote for S1 and its log from its disk, and starts as a follower.',
    ],
    [
      'S1',
      vote,
      {},
      'S1 reads term 1, its vote for itself and its log from its disk, and starts as a follower.',
    ],
    ['S3', vote, {}, 'S3 starts as a follower in term 0.'],
    [
      'S2',
      vote,
      { preset: 'memory-only' },
      'S2’s term and vote did not survive the crash. It starts as a follower.',
    ],
  ])('of %s says what it has kept or lost (%#)', (node, moves, origin, expected) => {
    expect(textAfter([...moves, crash(node), restart(node)], origin)).toBe(
      `You restarted ${node}. ${expected}`,
    );
  });

  it('says that a bug has lost the vote', () => {
    const moves = [timeOut('S1'), 10, crash('S2'), restart('S2')];
    expect(textAt(playMoves(moves, { edits: { 'disk-vote': 'null' } }))).toContain(
      'S2’s vote did not survive the crash.',
    );
  });

  it('says that a wiped disk is empty', () => {
    expect(textAfter([...vote, { do: 'wipe', node: 'S2' }, restart('S2')])).toContain(
      'S2’s disk was wiped, so it starts as a follower without its term, vote or log.',
    );
  });

  it('names no vote if the disk has none', () => {
    expect(textAfter([crash('S2'), restart('S2')], originOfLogs('1/1,1/1'))).toContain(
      'S2 reads term 1 and its log from its disk',
    );
  });
});

const deliverNewestToS2: StagedMove = (run) => {
  const toS2 = run.world.exchanges.filter(({ to, phase }) => to === 'S2' && phase === 'request');
  run.do({ do: 'deliver', exchange: Math.max(...toS2.map(({ id }) => id)) });
};

describe('A heartbeat', () => {
  const committed = [...elect('S1'), write(1), deliverAll, deliverAll];

  it('keeps the entries after it if it is late', () => {
    const moves = [...committed, beat('S1'), write(2), deliverNewestToS2, byHand('S1 → S2')];
    expect(textAfter(moves)).toMatch(/accepts S1’s heartbeat.*keeps entry 2/);
  });

  it('of a new leader does not lower the commit index', () => {
    const onlyToS3 = [beat('S1'), byHand('S1 → S3'), byHand('S1 → S2', 'drop'), crash('S1')];
    const moves = [...committed, ...onlyToS3, timeOut('S2'), byHand('S2 → S3'), byHand('S3 → S2')];
    expect(textAfter([...moves, byHand('S2 → S3')])).toContain('stays at 1');
  });
});

it('explains a split vote once, and without counts', () => {
  const moves = [isolate('S1', 'S2'), timeOut('S5'), timeOut('S4'), byHand('S4 → S3')];
  const run = stageRun([...moves, byHand('S4 → S5'), byHand('S5 → S4'), 60], { nodes: 5 });
  const past = { at: (events: number) => run.at(0, events), peek: run.peek.bind(run, 0) };
  const texts = replaySpan(past, 0, run.branch(0).tip).map((event) => {
    const { title, why } = formatSubject(chooseStepSubject(summarizeSpan([event])), en);
    return `${title} ${why}`;
  });
  expect(texts.filter((text) => text.includes('Split vote'))).toHaveLength(1);
  expect(texts.join(' ')).not.toContain(' got ');
});

describe('By hand', () => {
  it('a term whose requests were all dropped has no winner', () => {
    const dropped = [timeOut('S1'), byHand('S1 → S2', 'drop'), byHand('S1 → S3', 'drop')];
    const { votes, record, world } = stageRun([...dropped, timeOut('S2'), ...elect('S2')]).branch(
      0,
    ).tip;
    const ofTerm = [...record.outcomes].filter((one) => 'term' in one && one.term === 1);
    expect(explainUnwonTerm(findTermVotes(votes, 1)!, ofTerm, world).label).toBe('over');
  });

  it('a candidate has a timer for repeating requests', () => {
    expect(textAfter([timeOut('S1'), beat('S1')])).toContain('S1 asks S2 and S3 again for a vote.');
  });
});
