import { expect, it } from 'vitest';
import {
  findRecordOwner,
  recordOf,
  recordsDisplayOf,
  type RecordName,
} from '../../../../src/app/diagrams/replication/records.js';
import { nextMoment } from '../../../../src/core/history/moment.js';
import { annotateEvent } from '../../../../src/teaching/annotations/annotate-event.js';
import { highlightOfEvents } from '../../../../src/teaching/annotations/highlight.js';
import type { LessonStep } from '../../../../src/teaching/scenarios/lesson-steps.js';
import {
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';
import { stateInLesson } from '../../lesson-state.js';

it.each([
  [null, null, 'S2'],
  [null, 'S1', 'S1'],
  ['S2', 'S1', 'S2'],
  ['S3', 'S1', 'S1'],
])(
  'The records belong, with %s selected and a message from %s, to the leader %s',
  (selected, sender, owner) => {
    const { world } = playWithLeader([isolate('S1'), timeOut('S2'), 50]);
    expect(findRecordOwner(world, selected, sender)?.id).toBe(owner);
  },
);

it('Without a leader, a candidate shows its count, and a follower nothing', () => {
  expect(findRecordOwner(playMoves([timeOut('S2')]).world, 'S1', null)?.id).toBe('S2');
  expect(findRecordOwner(playMoves([]).world, 'S1', null)).toBeNull();
});

/** Highlights the event that follows the moves. S1 is elected at 20 ms. */
function highlightAfter(...moves: Move[]) {
  const before = playMoves([timeOut('S1'), ...moves]);
  return highlightOfEvents(annotateEvent(before.world, nextMoment(before))!);
}

const [ELECTION, COMMIT] = [[19], [50, write(1), 19]];
const LAST_COPY: Move[] = [50, { do: 'set-latency', from: 'S1', to: 'S3', ms: 20 }, write(1), 39];

it.each<[string, Move[], RecordName, string]>([
  ['no first value', ELECTION, 'matchIndex', '0 null, 0 null, 0 null'],
  ['the majority that commits', COMMIT, 'matchIndex', '1 counted, 1 counted, 0 null'],
  ['a new nextIndex', COMMIT, 'nextIndex', 'undefined null, 2 changed, 1 null'],
  ['a copy that commits nothing as changed', LAST_COPY, 'matchIndex', '1 null, 1 null, 1 changed'],
])('The records mark %s', (_, moves, name, expected) => {
  const highlight = highlightAfter(...moves);
  const { servers } = highlight.latest.after;
  const cells = servers.map(({ id }) => recordOf(servers[0]!, id, name, highlight));
  expect(cells.map(({ value, mark }) => `${value} ${mark}`).join(', ')).toBe(expected);
});

it('A record has no mark without a highlight, or if it has changed again since', () => {
  const leader = playWithLeader([write(1), 20, write(2), 20]).world.servers[0]!;
  expect(recordOf(leader, 'S2', 'nextIndex', null)).toEqual({ value: 3, mark: null });
  expect(recordOf(leader, 'S2', 'nextIndex', highlightAfter(...COMMIT))).toEqual({
    value: 3,
    mark: null,
  });
});

it('A record is not marked for the commit of another leader', () => {
  const leader = playMoves([timeOut('S3'), 20]).world.servers[2]!;
  expect(recordOf(leader, 'S2', 'matchIndex', highlightAfter(...COMMIT))).toEqual({
    value: 0,
    mark: null,
  });
});

const marking = (...marks: RecordName[]): LessonStep => ({ picture: { marks } });

it.each<[string, LessonStep[], string]>([
  ['has one of them', [marking('matchIndex')], 'shown'],
  ['has none, but a later step has one', [marking(), marking('nextIndex')], 'reserved'],
  ['has none, like all other steps', [marking(), marking()], 'none'],
])('The box for a leader’s records, in a step that %s', (_, steps, display) => {
  expect(recordsDisplayOf(stateInLesson(steps, { moment: playWithLeader([]) }), null)).toBe(
    display,
  );
});

it('The box of a step without records still shows the count of a selected or sending candidate', () => {
  const moment = playWithLeader([isolate('S2'), timeOut('S2')]);
  const state = stateInLesson([marking()], { moment });
  expect(recordsDisplayOf(state, null)).toBe('none');
  expect(recordsDisplayOf(state, 'S2')).toBe('shown');
  expect(recordsDisplayOf({ ...state, selection: { kind: 'node', id: 'S2' } }, null)).toBe('shown');
});

it('Without a leader or a candidate, the box is left out only if the lesson chooses who times out', () => {
  const displays = [[], [{ at: 100, command: timeOut('S1') }]].map((agenda) => {
    const moment = playMoves([], { agenda, settings: { electionTimeout: [150, 300] } });
    return recordsDisplayOf(stateInLesson([marking()], { moment }), null);
  });
  expect(displays).toEqual(['shown', 'none']);
});
