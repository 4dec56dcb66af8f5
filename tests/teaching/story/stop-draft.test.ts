import { describe, expect, it } from 'vitest';
import type { Origin } from '../../../src/core/simulation/world.js';
import { StopDraft } from '../../../src/teaching/story/stop-draft.js';
import {
  byHand,
  deliverAll,
  onMessage,
  originOfLogs,
  stageRun,
  type StagedMove,
} from '../../support/staged-run.js';
import {
  crash,
  heal,
  isolate,
  restart,
  setTimer,
  timeOut,
  write,
} from '../../support/short-runs.js';

type Moves = readonly StagedMove[];

const ELECT: Moves = [timeOut('S1'), 50];
const WRITE: Moves = [...ELECT, write(1), 150];
const read = { do: 'request', to: 'S1', command: 'GET x' } as const;

function draftOf(moves: Moves, origin: Partial<Origin> = {}, showsTrails = false) {
  const run = stageRun(moves, origin);
  const { actions, tip } = run.branch(0);
  const draft = new StopDraft(actions, showsTrails);
  for (let moment = run.at(0, 0); moment.world.events < tip.world.events;) {
    const before = moment;
    moment = run.peek(0, before);
    draft.addEvent(before, moment);
  }
  return { draft, tip };
}

/** Lists the stops from `from` ms on. Each has its time, its decisions or else its first fact, and `!` if it has the words of stepping. */
const stopsOf = (from: number, ...staged: Parameters<typeof draftOf>): readonly string[] =>
  draftOf(...staged)
    .draft.finish()
    .filter(({ moment }) => moment.world.time >= from)
    .map(({ moment: { world }, kinds, explains }) => {
      const name = kinds.join('+') || world.event.facts[0]?.kind;
      return `${world.time} ${name}${explains === 'event' ? '!' : ''}`;
    });

/** Lists what the stops explain, after a stop was requested at the end of a run. */
const explanationsAfter = (moves: Moves) => {
  const { draft, tip } = draftOf(moves);
  draft.addStop(tip, 'result');
  return draft.finish().map(({ explains }) => explains);
};

describe('A draft', () => {
  it.each<[string, number, Moves, Partial<Origin>, string]>([
    [
      'the steps of the first election and write, and the last change',
      0,
      [400, write(1), 200],
      {},
      '168 election-started!, 178 vote-granted!, 188 became-leader, 400 entry-stored, 410 append-accepted!, 420 committed, 498 append-accepted!',
    ],
    [
      'a page for a row of later writes',
      200,
      [...WRITE, write(2), 50, write(3), 50, write(4), 50, crash('S3')],
      {},
      '320 committed, 350 killed',
    ],
    [
      'a forwarded write on its way',
      50,
      [...ELECT, write(1, 'S2'), 40],
      {},
      '50 client-forwarded, 60 entry-stored!, 70 append-accepted!, 80 committed',
    ],
    [
      'the answer to a read',
      200,
      [...WRITE, read, 50, read, 50],
      { capabilities: ['no-op', 'read-index'] },
      '200 read-taken, 220 read-confirmed+client-answered read!, 250 read-taken, 270 read-confirmed+client-answered read!',
    ],
    [
      'a no-op, and the older entry that it commits',
      50,
      [...ELECT, isolate('S1'), write(1), crash('S1'), heal, restart('S1'), timeOut('S1'), 100],
      { capabilities: ['no-op'] },
      '50 partitioned, 50 entry-stored, 50 client-answered, 50 network-healed, 50 restarted, 50 election-started, 70 became-leader+entry-stored no-op!, 80 append-refused!, 100 append-accepted!, 110 committed+older-entry-committed!',
    ],
    [
      'a commit that must wait, once',
      51,
      [...ELECT, isolate('S1'), write(1), crash('S1'), heal, restart('S1'), timeOut('S1'), 100],
      { nodes: 5 },
      '70 became-leader, 80 append-refused!, 100 append-accepted, 110 commit-withheld+older-term!',
    ],
    [
      'a resend and a duplicate',
      200,
      [...WRITE, write(2), 10, byHand('S2 → S1', 'drop'), byHand('S3 → S1', 'drop'), 200],
      {},
      '200 entry-stored, 210 message-dropped, 320 resend!, 330 duplicate!, 340 committed',
    ],
    [
      'no resend to a server that cannot receive it',
      200,
      [
        ...WRITE,
        crash('S2'),
        30,
        { do: 'cut', from: 'S1', to: 'S3' },
        setTimer('S3', 900),
        write(2),
        230,
      ],
      {},
      '200 killed, 230 link-cut, 230 timer-set, 230 entry-stored',
    ],
    [
      'a repeated request for a vote, and the repeated vote',
      0,
      [crash('S3'), timeOut('S1'), 10, byHand('S2 → S1', 'drop'), 130],
      {},
      '0 killed, 0 election-started, 10 vote-granted!, 10 message-dropped!, 100 resend!, 110 vote-granted again!, 120 became-leader',
    ],
    [
      'the arrival of a delayed request',
      200,
      [...WRITE, write(2), onMessage('S1 → S3', { do: 'delay', by: 40 }), 60],
      {},
      '200 entry-stored, 200 message-delayed!, 220 committed, 250 append-accepted!',
    ],
    [
      'a commit that a late reply limits',
      200,
      [...WRITE, write(2), 10, onMessage('S3 → S1', { do: 'delay', by: 80 }), 30],
      {},
      '200 entry-stored, 210 append-accepted!, 210 message-delayed!, 220 committed, 230 commit-limited!',
    ],
    [
      'a commit that a small batch limits',
      300,
      [...WRITE, crash('S3'), write(2), 50, write(3), 50, restart('S3'), 200],
      { settings: { latency: [10, 10], entriesPerRequest: 1 } },
      '300 restarted, 320 resend!, 330 append-accepted+commit-limited!, 350 append-accepted',
    ],
    [
      'an ignored reply from an earlier term',
      200,
      [
        ...WRITE,
        write(2),
        10,
        onMessage('S3 → S1', { do: 'delay', by: 200 }),
        20,
        crash('S2'),
        restart('S2'),
        timeOut('S2'),
        50,
        timeOut('S1'),
        150,
      ],
      {},
      '200 entry-stored, 210 append-accepted!, 210 message-delayed!, 220 committed, 230 commit-limited!, 230 killed, 230 restarted, 230 election-started, 240 term-adopted leader+vote-granted!, 250 became-leader, 270 commit-withheld+older-term!, 280 election-started, 290 term-adopted leader+vote-granted!, 300 became-leader, 420 reply-ignored!',
    ],
    [
      'a snapshot that is taken, sent and installed',
      260,
      [...WRITE, crash('S3'), write(2), 60, { do: 'compact', node: 'S1' }, 150, restart('S3'), 200],
      { capabilities: ['snapshots'] },
      '260 snapshot-taken!, 410 restarted, 430 append-refused!, 440 snapshot-sent!, 450 snapshot-installed!',
    ],
    [
      'both steps of a joint change',
      200,
      [...WRITE, { do: 'reconfigure', voters: ['S1', 'S2', 'S3', 'S4'] }, 100],
      { nodes: 4, members: ['S1', 'S2', 'S3'], capabilities: ['no-op', 'joint-consensus'] },
      '200 entry-stored+configured appended 2, 210 append-accepted+configured received 2!, 220 committed+entry-stored+configured appended 1!, 230 append-accepted+configured received 1!, 240 committed!',
    ],
    [
      'a handover',
      200,
      [...WRITE, { do: 'transfer', to: 'S2' }, 100],
      { capabilities: ['transfer'] },
      '200 transfer-started+timeout-now-sent, 220 term-adopted leader+vote-granted!, 230 became-leader',
    ],
    [
      'a pre-vote and its refusal',
      0,
      [timeOut('S1'), 100, timeOut('S3'), 15],
      { capabilities: ['pre-vote'] },
      '0 pre-vote-started, 10 pre-vote-granted!, 20 election-started!, 30 vote-granted!, 40 became-leader, 100 pre-vote-started, 110 pre-vote-refused has-leader',
    ],
    [
      'a partition, and each reason for a rejection',
      200,
      [...WRITE, isolate('S1'), write(2), 30, timeOut('S2'), 50, write(3), 30, heal, 200],
      {},
      '200 partitioned, 200 entry-stored, 230 election-started, 250 became-leader, 280 entry-stored, 300 committed, 310 network-healed, 320 resend!, 330 append-refused stale-term!, 340 term-adopted leader!, 360 commit-limited!, 460 entries-deleted+append-accepted+client-answered',
    ],
    [
      'a split vote and its tie-break',
      0,
      [timeOut('S1'), timeOut('S2'), timeOut('S3'), 200],
      {},
      '0 election-started+rivals, 10 vote-refused already-voted, 168 election-started+tie-break!, 178 term-adopted candidate+vote-granted!, 188 became-leader',
    ],
    [
      'a race between set timers after an earlier election',
      300,
      [300, crash('S3'), setTimer('S1', 50), setTimer('S2', 100), 90],
      {},
      '300 killed, 300 timer-set, 350 election-started!, 360 vote-granted!, 370 became-leader',
    ],
    [
      'a rival and its surrender',
      70,
      [timeOut('S1'), 70, crash('S1'), setTimer('S2', 50), setTimer('S3', 52), 100],
      { nodes: 5 },
      '70 killed, 70 timer-set, 122 election-started+rivals!, 130 vote-refused already-voted!, 130 vote-granted!, 140 became-leader, 150 leader-recognised!',
    ],
    [
      'each reset of set timers',
      50,
      [...ELECT, setTimer('S2', 100), 100, setTimer('S3', 100), 100],
      {},
      '50 timer-set, 130 timer-reset!, 150 timer-set, 230 timer-reset!',
    ],
    [
      'one page for equal losses in a row',
      200,
      [...WRITE, crash('S3'), write(2), 30, crash('S1'), restart('S3'), setTimer('S2', 2000), 700],
      {},
      '200 killed, 220 committed, 230 killed, 230 restarted, 230 timer-set, 484 election-started!, 645 vote-refused log-behind',
    ],
    [
      'a loss for another reason',
      200,
      [
        ...WRITE,
        crash('S3'),
        write(2),
        30,
        timeOut('S2'),
        50,
        crash('S1'),
        crash('S2'),
        restart('S2'),
        restart('S3'),
        setTimer('S2', 2000),
        400,
      ],
      {},
      '200 killed, 220 committed, 230 election-started, 240 term-adopted leader+vote-granted!, 250 became-leader, 280 killed, 280 restarted, 280 timer-set, 559 election-started!, 569 vote-refused already-voted',
    ],
    [
      'only the first rejection, and a hint',
      0,
      [...ELECT, 50],
      { ...originOfLogs('1,1,3,3/1,2,2/1'), capabilities: ['fast-backup'] },
      '0 election-started, 10 vote-granted!, 20 became-leader, 30 append-refused!, 40 next-index-lowered!, 50 append-accepted!, 60 commit-withheld+older-term!, 70 entries-deleted+append-accepted',
    ],
    [
      'every decision by hand',
      0,
      [
        timeOut('S1'),
        timeOut('S2'),
        byHand('S1 → S3'),
        byHand('S2 → S4'),
        byHand('S2 → S5'),
        byHand('S2 → S3'),
        byHand('S1 → S4'),
        1,
      ],
      { nodes: 5 },
      '0 election-started+rivals, 0 vote-granted!, 0 vote-granted!, 0 vote-refused already-voted!',
    ],
    [
      'no change after the last delivery by hand',
      200,
      [...WRITE, write(2), deliverAll, deliverAll, 200],
      {},
      '200 entry-stored, 200 append-accepted!, 200 committed',
    ],
    [
      'the change that answers the last action',
      200,
      [...WRITE, crash('S2'), 30, restart('S2'), 200],
      {},
      '200 killed, 230 restarted, 330 leader-recognised!',
    ],
    [
      'quick repeats of an action together, and others apart',
      50,
      [
        ...ELECT,
        crash('S2'),
        20,
        crash('S3'),
        21,
        restart('S2'),
        21,
        restart('S3'),
        heal,
        50,
        heal,
      ],
      { nodes: 5 },
      '70 killed, 91 restarted, 112 restarted, 112 network-healed',
    ],
    [
      'a repeated action in the words of stepping',
      0,
      [crash('S2'), crash('S3'), timeOut('S1'), 30, timeOut('S1')],
      {},
      '0 killed, 0 election-started, 30 election-started!',
    ],
    [
      'no automatic request',
      51,
      [...ELECT, { do: 'stream', to: 'leader', every: 50 }, 300],
      {},
      '100 entry-stored!, 110 append-accepted!, 120 committed!',
    ],
    [
      'a violation',
      200,
      [
        ...WRITE,
        crash('S3'),
        write(2),
        30,
        crash('S1'),
        { do: 'wipe', node: 'S2' },
        restart('S2'),
        restart('S3'),
        timeOut('S3'),
        50,
      ],
      {},
      '200 killed, 220 committed, 230 killed, 230 wiped, 230 restarted, 230 election-started, 250 became-leader!, 260 append-refused!, 280 append-accepted!',
    ],
    [
      'the store that follows a resend',
      200,
      [...WRITE, write(2), byHand('S1 → S2', 'drop'), byHand('S1 → S3', 'drop'), 200],
      {},
      '200 entry-stored, 200 message-dropped, 320 resend!, 330 append-accepted!, 340 committed',
    ],
    [
      'all votes of a round, although a refusal comes between them',
      70,
      [timeOut('S1'), 70, crash('S1'), setTimer('S3', 50), setTimer('S4', 52), 100],
      { nodes: 5 },
      '70 killed, 70 timer-set, 122 election-started+rivals!, 130 vote-refused already-voted!, 130 vote-granted!, 140 became-leader, 150 leader-recognised!',
    ],
    [
      'votes for different candidates apart',
      0,
      [timeOut('S1'), timeOut('S2'), byHand('S1 → S3'), byHand('S2 → S4')],
      { nodes: 5 },
      '0 election-started+rivals, 0 vote-granted!, 0 vote-granted!',
    ],
    [
      'refusals of different candidates apart',
      0,
      [timeOut('S4'), timeOut('S5'), byHand('S4 → S1'), byHand('S5 → S2')],
      originOfLogs('1,1/1,1/1,1/1/1'),
      '0 election-started+rivals, 0 vote-refused log-behind!, 0 vote-refused log-behind!',
    ],
    [
      'rejections at different entries apart',
      0,
      [
        timeOut('S1'),
        20,
        ...['S1 → S3', 'S3 → S1', 'S1 → S3', 'S1 → S2'].map((ends) => byHand(ends)),
      ],
      originOfLogs('1,1,3,3/1,1,3/1'),
      '0 election-started, 10 vote-granted!, 20 became-leader, 20 append-refused!, 20 append-refused!, 20 append-refused!',
    ],
    [
      'stores of different entries apart',
      200,
      [
        ...WRITE,
        write(2),
        byHand('S1 → S2'),
        write(3),
        ...['S2 → S1', 'S1 → S2', 'S1 → S3'].map((ends) => byHand(ends)),
      ],
      {},
      '200 entry-stored, 200 append-accepted!, 200 entry-stored, 200 committed!, 200 append-accepted!, 200 append-accepted!',
    ],
    [
      'the losses of different candidates',
      0,
      [crash('S1'), crash('S2'), timeOut('S4'), 15, setTimer('S5', 20), 35],
      originOfLogs('1,1/1,1/1,1/1/1'),
      '0 killed, 0 election-started, 10 vote-refused log-behind, 10 vote-granted!, 15 timer-set, 35 election-started!, 45 vote-refused log-behind, 45 term-adopted candidate+vote-granted!',
    ],
    [
      'a candidate without a majority once',
      200,
      [...WRITE, isolate('S3'), 900],
      {},
      '200 partitioned, 307 election-started',
    ],
    [
      'the race after the timers are made to meet',
      300,
      [300, crash('S3'), { do: 'meet' }, 300],
      {},
      '300 killed, 300 timers-met, 557 election-started+rivals!, 567 vote-refused already-voted',
    ],
    [
      'the election after the timers are spread',
      300,
      [300, crash('S3'), { do: 'spread' }, 400],
      {},
      '300 killed, 300 timers-spread, 450 election-started!, 460 vote-granted!, 470 became-leader',
    ],
    [
      'the last change after a new cluster, which is no fault',
      1,
      [{ do: 'cluster', nodes: 3, preset: 'figure-2' }, 400, write(1), 200],
      {},
      '168 election-started!, 178 vote-granted!, 188 became-leader, 400 entry-stored, 410 append-accepted!, 420 committed, 498 append-accepted!',
    ],
    [
      'no change after the last drop',
      200,
      [
        ...WRITE,
        crash('S2'),
        30,
        restart('S2'),
        { do: 'beat', node: 'S1' },
        byHand('S1 → S3', 'drop'),
        50,
      ],
      {},
      '200 killed, 230 restarted, 230 beat-by-hand, 230 message-dropped!',
    ],
    [
      'each later request that is no plain write',
      200,
      [...WRITE, write(2, 'S2'), 50, isolate('S1'), write(3), 30, heal, 200],
      {},
      '200 client-forwarded, 230 committed, 250 partitioned, 250 entry-stored, 280 network-healed, 420 resend!, 430 append-accepted!, 440 committed',
    ],
    ['a refused action', 0, [restart('S1')], {}, '0 command-refused node-up'],
    ['nothing of a run without news', 0, [50], {}, ''],
    [
      'a repeated action after a pause in its own words',
      50,
      [
        ...ELECT,
        crash('S2'),
        restart('S2'),
        30,
        { do: 'isolate', node: 'S2' },
        5,
        { do: 'isolate', node: 'S3' },
      ],
      {},
      '50 killed, 50 restarted, 80 isolated, 85 isolated!',
    ],
  ])('shows %s', (_, from, moves, origin, expected) => {
    expect(stopsOf(from, moves, origin).join(', ')).toBe(expected);
  });

  it('stops at a violation that is no new kind of decision', () => {
    const wipe = { do: 'wipe', node: 'S2' } as const;
    const moves = [
      ...WRITE,
      crash('S3'),
      write(2),
      30,
      crash('S1'),
      wipe,
      restart('S2'),
      restart('S3'),
    ];
    const { draft, tip } = draftOf([...moves, timeOut('S3'), 50, write(3), 100]);
    const stops = draft.finish().filter(({ reason }) => reason === 'requested');
    expect(stops.map(({ moment }) => moment.world.events)).toEqual([
      ...new Set([...tip.safety.violations].map(({ event }) => event)),
    ]);
  });

  it('stops at the end of each trail, if the pictures draw trails', () => {
    const staged = [[...ELECT, 100], originOfLogs('1,1,3,3/1,1,3/1')] as const;
    const storesAt = (showsTrails: boolean) =>
      stopsOf(0, ...staged, showsTrails).filter((stop) => stop.includes('accepted'));
    expect(storesAt(true)).toEqual(['50 append-accepted!', '90 append-accepted!']);
    expect(storesAt(false)).toEqual(['50 append-accepted!', '90 append-accepted']);
  });

  it('adds a requested stop, but no second one at the same moment', () => {
    expect(explanationsAfter([timeOut('S1'), 10])).toEqual(['result', 'event']);
    expect(explanationsAfter(ELECT)).toEqual(['result', 'event', 'result', 'result']);
  });
});
