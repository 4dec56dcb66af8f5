import { describe, expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import { enStory } from '../../../src/i18n/en/story.js';
import { formatClientRow, formatRequestEnd } from '../../../src/i18n/format-client-row.js';
import { findRequestEnd, listClientRows } from '../../../src/teaching/story/client-rows.js';
import { automatic, OUTAGE_RUNS } from '../../support/outage-runs.js';
import {
  crash,
  heal,
  isolate,
  playWithLeader,
  slowLink,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { listStoryRows } from '../../support/story-rows.js';

const readRows = (moment: Moment): readonly string[] =>
  listClientRows(moment)
    .toSorted((a, b) => a.event - b.event)
    .map((row) => Object.values(formatClientRow(row, enStory)).join(': '));

const rowsAfter = (moves: readonly Move[]) => readRows(playWithLeader(moves));

describe('Story’s rows for clients', () => {
  it('say how long there was no leader, but not for the first election', () => {
    expect(rowsAfter([])).toEqual([]);
    expect(rowsAfter([crash('S1'), 130, timeOut('S2'), 100])).toEqual([
      'There was no working leader for 150 ms',
    ]);
  });

  it('count a leader without a majority as no leader', () => {
    expect(rowsAfter([isolate('S1'), 70, heal])).toEqual(['There was no working leader for 70 ms']);
  });

  it('give no duration across a new cluster, or in an observed run', () => {
    const newCluster: Move = { do: 'cluster', nodes: 3, preset: 'figure-2' };
    expect(rowsAfter([crash('S1'), 30, newCluster, timeOut('S2'), 100])).toEqual([]);
    const moment = playWithLeader([crash('S1'), 130, timeOut('S2'), 100]);
    expect(readRows({ ...moment, isObserved: true })).toEqual([]);
  });

  it('count the refused automatic requests, and measure the outage from answer to answer', () => {
    expect(rowsAfter(OUTAGE_RUNS['an outage with refusals'])).toEqual([
      '3 requests are refused: there is no leader',
      'There was no working leader for 150 ms',
      'No write was answered for 200 ms: from one answer to the next; 3 were refused',
    ]);
  });

  it('report an outage whose first answer arrives after the next leader has crashed too', () => {
    const takeover = [automatic(50, 'S3'), 95, crash('S1'), 115, timeOut('S2')];
    expect(rowsAfter([...takeover, 75, crash('S2'), 10]).join()).toContain(
      'No write was answered for 200 ms',
    );
  });

  it('leave a user’s refused request to the row of that action', () => {
    expect(rowsAfter([crash('S1'), write(1)])).toEqual([]);
  });

  it('report no outage if the takeover falls between two requests', () => {
    expect(rowsAfter([automatic(200), 230, crash('S1'), timeOut('S2'), 300])).toEqual([
      'There was no working leader for 20 ms',
    ]);
  });

  it('report no outage if the requests were off for a part of it', () => {
    const moves = [automatic(50), 80, crash('S1'), 60, automatic(null), timeOut('S2'), 500];
    expect(rowsAfter([...moves, automatic(50), 100]).join()).not.toContain('No write');
  });

  it('say that a write without an answer is committed', () => {
    expect(rowsAfter(OUTAGE_RUNS['a crash after a write has left the leader'])).toContain(
      'x = 2 is committed: although its client got no answer',
    );
  });

  it('say so too if a frozen leader stores the write after its client has given up', () => {
    const moves: readonly Move[] = [{ do: 'freeze', node: 'S1' }, write(7, 'S1'), 1100];
    expect(rowsAfter(moves)).toEqual([]);
    expect(rowsAfter([...moves, { do: 'thaw', node: 'S1' }, 50])).toContain(
      'x = 7 is committed: although its client got no answer',
    );
  });

  it('replace the plain row for the commit of that write', () => {
    const moment = playWithLeader([write(1), 15, crash('S1'), timeOut('S2'), 50, write(2), 50]);
    const named = listStoryRows(moment).flatMap((row) =>
      row.kind === 'committed-write' ? row.writes.map(({ command }) => command) : [],
    );
    expect(named).toEqual(['SET x = 2']);
    expect(readRows(moment)).toContain('x = 1 is committed: although its client got no answer');
  });

  it('call no write without an answer committed while a bug can take it back', () => {
    const bug: Move = { do: 'mistake', mistake: 'no-up-to-date-check', node: null };
    const rows = rowsAfter([bug, ...OUTAGE_RUNS['a crash after a write has left the leader']]);
    expect(rows.join()).not.toContain('committed');
  });

  it('call a write without an answer lost only once another is committed instead', () => {
    const moves = OUTAGE_RUNS['a crash before a write has left the leader'];
    expect(rowsAfter([...moves.slice(0, -1), 30]).join()).not.toContain('lost');
    expect(rowsAfter(moves)).toContain('x = 2 is lost: its client got no answer');
  });
});

function noteAfter(moves: readonly Move[]): string | null {
  const moment = playWithLeader(moves);
  const { event } = [...moment.record.actions].find(({ fact }) => fact.kind === 'client-asked')!;
  const end = findRequestEnd(moment, { kind: 'request', event });
  return end && formatRequestEnd(end, 1, enStory);
}

describe('The note on a request', () => {
  it.each<[string | null, readonly Move[]]>([
    [null, [write(1), 19]],
    ['answered in 20 ms', [write(1), 20]],
    ['answered in 40 ms', [write(1, 'S2'), 50]],
    ['answered in 20 ms', [slowLink('S1', 'S3', 200), write(1), 50]],
    ['no answer after 5 ms', [write(1), 5, crash('S1')]],
    ['no answer after 1,000 ms', [isolate('S1'), write(1), 1000]],
    ['refused', [crash('S2'), write(1, 'S2')]],
  ])('is %s after %j', (note, moves) => {
    expect(noteAfter(moves)).toBe(note);
  });

  it('is that of the last answered request on a row of several commits', () => {
    const moment = playWithLeader([write(1), 5, write(2), 100]);
    const { event } = [...moment.feed].findLast(({ fact }) => fact.kind === 'committed')!;
    expect(formatRequestEnd(findRequestEnd(moment, { kind: 'commit', event })!, 2, enStory)).toBe(
      '(last request: answered in 35 ms)',
    );
  });

  it('has no duration if a message was delivered by hand meanwhile', () => {
    const { id } = playWithLeader([write(1)]).world.exchanges.find(({ to }) => to === 'S2')!;
    expect(noteAfter([write(1), { do: 'deliver', exchange: id }, 30])).toBe('answered');
  });
});
