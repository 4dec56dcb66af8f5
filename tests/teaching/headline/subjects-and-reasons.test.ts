import { summarizeSpan } from '../../../src/teaching/spans/summarize-span.js';
import { annotateEvent } from '../../../src/teaching/annotations/annotate-event.js';
import { describe, expect, it } from 'vitest';
import type { Fact } from '../../../src/core/simulation/facts.js';
import type { Moment } from '../../../src/core/history/moment.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { choosePageReason } from '../../../src/teaching/headline/choose-page-reason.js';
import { originOfLogs } from '../../support/staged-run.js';
import { chooseReason } from '../../../src/teaching/headline/choose-reason.js';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import { chooseStepSubject } from '../../../src/teaching/headline/step-subject.js';
import type { HeadlineSubject } from '../../../src/teaching/headline/subject.js';
import {
  setClock,
  crash,
  cutOneWay,
  heal,
  isolate,
  momentsOfMoves,
  playWithLeader,
  restart,
  setTimer,
  timeOut,
  USUAL_TIMEOUTS,
  write,
  type Move,
} from '../../support/short-runs.js';

/* In every run, S1 leads term 1 when the moves begin. An example expects the kinds of a subject and of its reason. */

const kindsOf = (subject: HeadlineSubject, moment: Moment): string =>
  `${subject.kind}: ${chooseReason(subject, moment)?.kind ?? 'none'}`;

const wipe = (node: string): Move => ({ do: 'wipe', node });
const read: Move = { do: 'request', to: 'leader', command: 'GET x' };
const bug = (node: string, mistake: string) => ({ do: 'mistake', node, mistake }) as Move;
const COMMITTED: readonly Move[] = [write(1), 150];
const S3_HEARS_NOBODY: readonly Move[] = [cutOneWay('S1', 'S3'), cutOneWay('S2', 'S3')];
const S2_TAKES_OVER: readonly Move[] = [setTimer('S2', 20), 50];

describe('The subject and reason of a playing run', () => {
  it.each<[string, readonly Move[], string, Partial<Origin>?]>([
    ['a first leader', [], 'conclusion: majority-voted'],
    ['a write on its way', [write(1), 5], 'action: none'],
    ['a committed write', COMMITTED, 'conclusion: write-is-safe'],
    ['a read', [read, 50], 'conclusion: read-was-logged'],
    ['a dropped heartbeat', [75, { do: 'drop', exchange: 5 }], 'action: heartbeats-go-on'],
    ['a crashed follower', [crash('S3'), 50], 'action: majority-remains'],
    ['two crashed followers', [crash('S2'), 50, crash('S3')], 'action: up-and-needed'],
    [
      'a write without a majority',
      [crash('S2'), crash('S3'), 50, write(1), 50],
      'action: stored-without-majority',
    ],
    ['a restarted follower', [crash('S3'), 50, restart('S3')], 'action: restarts-from-disk'],
    ['a wiped follower', [wipe('S3')], 'action: disk-gone'],
    ['an impossible action', [crash('S3'), 50, timeOut('S3')], 'action: restart-first'],
    ['a crashed leader', [crash('S1'), 10], 'action: none'],
    ['a takeover after a crash', [crash('S1'), 600], 'conclusion: after-crash', USUAL_TIMEOUTS],
    [
      'a leader deposed by a forced timeout',
      [timeOut('S2'), 50],
      'conclusion: deposed-by-forced-timeout',
    ],
    [
      'a forced timeout after a crash',
      [crash('S1'), timeOut('S2'), 50],
      'conclusion: after-forced-timeout',
    ],
    ['a commit during an election', [write(1), 15, timeOut('S2'), 7], 'outcome: write-is-safe'],
    ['two leaders', [isolate('S1'), ...S2_TAKES_OVER], 'conclusion: only-one-commits'],
    [
      'a write on the old leader',
      [isolate('S1'), write(1), ...S2_TAKES_OVER],
      'conclusion: old-leader-has-write',
    ],
    [
      'an inherited write',
      [write(1), 11, crash('S1'), timeOut('S2'), 50],
      'conclusion: was-on-majority',
    ],
    [
      'a leader that has forgotten its commits',
      [...COMMITTED, crash('S1'), restart('S1'), timeOut('S1'), 50],
      'conclusion: commit-forgotten',
    ],
    [
      'an old leader that steps down',
      [isolate('S1'), timeOut('S2'), 50, heal, 200],
      'outcome: new-term-rule',
    ],
    [
      'a follower that has caught up',
      [crash('S3'), ...COMMITTED, restart('S3'), 300],
      'conclusion: leader-resends',
    ],
    [
      'a candidate with an old log',
      [crash('S3'), ...COMMITTED, restart('S3'), timeOut('S3'), 50],
      'conclusion: lost-log-behind',
    ],
    [
      'an election that is open again after a lost one',
      [
        crash('S5'),
        ...COMMITTED,
        restart('S5'),
        setTimer('S4', 100),
        timeOut('S5'),
        isolate('S4'),
        150,
      ],
      'question: lost-no-majority',
      { nodes: 5 },
    ],
    [
      'a cycle of leaders',
      [cutOneWay('S1', 'S2'), cutOneWay('S2', 'S1'), 900],
      'question: each-is-cut-off',
      USUAL_TIMEOUTS,
    ],
    [
      'a candidate that hears no replies',
      [cutOneWay('S1', 'S2'), cutOneWay('S3', 'S2'), setClock('S2', 3), 500],
      'question: votes-reset-timers',
      USUAL_TIMEOUTS,
    ],
    [
      'an old leader that has caught up',
      [
        { do: 'freeze', node: 'S1' },
        timeOut('S2'),
        50,
        write(1, 'S2'),
        50,
        { do: 'thaw', node: 'S1' },
        300,
      ],
      'conclusion: had-to-step-down',
    ],
    ['a committed no-op', [], 'no-op: no-op-settles', { capabilities: ['no-op'] }],
  ])('for %s', (_, moves, expected, origin) => {
    const moment = playWithLeader(moves, origin);
    expect(kindsOf(choosePlayingSubject(reportEpisode(moment), false), moment)).toBe(expected);
  });
});

function eventsOf(moves: readonly Move[], origin?: Partial<Origin>) {
  const moments = [...momentsOfMoves([timeOut('S1'), 50, ...moves], origin)];
  return moments.slice(1).flatMap((moment, i) => annotateEvent(moments[i]!.world, moment) ?? []);
}

describe('The subject and reason of the last event with a fact', () => {
  it.each<[Fact['kind'], string, readonly Move[], string, Partial<Origin>?]>([
    [
      'election-started',
      'after a crash',
      [crash('S1'), 330],
      'event: timer-ran-out',
      USUAL_TIMEOUTS,
    ],
    ['election-started', 'by hand', [timeOut('S2')], 'event: timer-was-forced'],
    [
      'election-started',
      'behind a cut link',
      [cutOneWay('S1', 'S2'), 290],
      'event: after-cut-link',
      USUAL_TIMEOUTS,
    ],
    [
      'election-started',
      'of a candidate behind a cut link',
      [isolate('S2'), 700],
      'event: no-majority-within',
      USUAL_TIMEOUTS,
    ],
    [
      'election-started',
      'in a minority',
      [isolate('S2'), timeOut('S2')],
      'event: timer-was-forced',
    ],
    ['vote-granted', 'by a follower', [], 'event: vote-was-free'],
    [
      'vote-granted',
      'for a candidate that hears nobody',
      [...S3_HEARS_NOBODY, timeOut('S3'), 10],
      'event: hears-minority',
    ],
    [
      'vote-granted',
      'by the leader, for a candidate that hears nobody',
      [crash('S2'), ...S3_HEARS_NOBODY, timeOut('S3'), 10],
      'event: own-term-ended',
    ],
    [
      'client-answered',
      'when the client gives up on a leader in a minority',
      [isolate('S1'), write(1), 1100],
      'event: in-minority',
    ],
    [
      'client-answered',
      'when the client gives up just after a repair',
      [isolate('S1'), write(1), 995, heal, 10],
      'event: client-cannot-know',
    ],
    ['vote-granted', 'by the leader', [crash('S3'), timeOut('S2'), 10], 'event: own-term-ended'],
    [
      'vote-refused',
      'for an empty log',
      [crash('S3'), ...COMMITTED, restart('S3'), timeOut('S3'), 10],
      'event: empty-log-is-behind',
    ],
    [
      'vote-refused',
      'for a shorter log',
      [...COMMITTED, crash('S3'), write(2), 50, restart('S3'), timeOut('S3'), 10],
      'event: longer-log',
    ],
    ['became-leader', 'in correct Raft', [], 'event: majority-is-unique'],
    [
      'became-leader',
      'after a lost disk',
      [wipe('S3'), restart('S3'), timeOut('S2'), 50],
      'event: is-majority',
    ],
    [
      'became-leader',
      'while a bug allows two votes',
      [bug('S3', 'votes-for-anyone'), timeOut('S2'), 50],
      'event: is-majority',
    ],
    ['entry-stored', 'in a minority', [isolate('S1'), write(1)], 'event: in-minority'],
    ['committed', 'of one entry', COMMITTED, 'event: commits-and-answers'],
    [
      'committed',
      'with an older write',
      [write(1), 11, crash('S1'), timeOut('S2'), 50, write(2), 50],
      'event: older-write-committed',
    ],
    ['committed', 'of a read', [read, 50], 'read: read-was-logged'],
    [
      'client-answered',
      'by a former leader that answers an old read',
      [read, 11, isolate('S1'), timeOut('S2'), 50, write(1, 'S2'), 50, heal, 300],
      'event: higher-term-wins',
    ],
    [
      'entries-deleted',
      'on an old leader',
      [isolate('S1'), write(1), timeOut('S2'), 50, write(2, 'S2'), 50, heal, 300],
      'event: overwrites-uncommitted',
    ],
    ['killed', 'of the leader', [crash('S1')], 'event: leader-lost'],
    ['killed', 'of a follower', [crash('S3')], 'event: majority-remains'],
    ['restarted', 'with a vote', [crash('S3'), restart('S3')], 'event: returns-with-vote'],
    ['restarted', 'without a disk', [wipe('S3'), restart('S3')], 'event: returns-wiped'],
    [
      'transfer-started',
      'to an up-to-date server',
      [{ do: 'transfer', to: 'S2' }],
      'event: handover-rule',
      { capabilities: ['transfer'] },
    ],
    [
      'vote-granted',
      'by a server that ignores logs',
      [
        bug('S2', 'no-up-to-date-check'),
        crash('S3'),
        ...COMMITTED,
        crash('S1'),
        restart('S3'),
        timeOut('S3'),
        10,
      ],
      'deviation: correct-would',
    ],
    [
      'became-leader',
      'without a committed entry',
      [
        bug('S2', 'no-up-to-date-check'),
        crash('S3'),
        ...COMMITTED,
        crash('S1'),
        restart('S3'),
        timeOut('S3'),
        50,
      ],
      'violation: rule-leader-completeness',
    ],
  ])('%s %s', (kind, _, moves, expected, origin) => {
    const steps = eventsOf(moves, origin);
    const last = steps.findLast(({ after }) =>
      after.event.facts.some((fact) => fact.kind === kind),
    )!;
    const { subject, moment } = chooseStepSubject(summarizeSpan([last]));
    expect(kindsOf(subject, moment)).toBe(expected);
  });
});

describe('The subject and reason of the last round', () => {
  it.each<[string, readonly Move[], string]>([
    ['two votes', [crash('S1'), restart('S1'), timeOut('S2'), 10], 'decision: voters-rule'],
    [
      'two votes that the candidate cannot hear',
      [crash('S1'), restart('S1'), ...S3_HEARS_NOBODY, timeOut('S3'), 10],
      'decision: hears-minority',
    ],
    [
      'two votes, of which the candidate hears one',
      [crash('S1'), restart('S1'), cutOneWay('S1', 'S3'), timeOut('S3'), 10],
      'decision: voters-rule',
    ],
    [
      'two refusals',
      [crash('S3'), ...COMMITTED, crash('S1'), restart('S1'), restart('S3'), timeOut('S3'), 10],
      'decision: empty-log-is-behind',
    ],
    ['two copies of the first entry', [write(1), 10], 'decision: awaits-copies'],
    ['two copies of a later entry', [...COMMITTED, write(2), 10], 'decision: followers-store-rule'],
    ['heartbeats', [80], 'no-news: only-timers-reset'],
    [
      'refusals that reach the candidate',
      [crash('S3'), ...COMMITTED, restart('S3'), timeOut('S3'), 20],
      'failed-election: lost-log-behind',
    ],
  ])('for %s', (_, moves, expected) => {
    const events = eventsOf(moves);
    const round = events.filter(({ after }) => after.time === events.at(-1)!.after.time);
    const { subject, moment } = chooseStepSubject(summarizeSpan(round));
    expect(kindsOf(subject, moment)).toBe(expected);
  });
});

/** S1 wins, and its first write makes S2 and S3 delete entries at the same time. */
const deletionsIn = (logs: string) => {
  const moments = [...momentsOfMoves([timeOut('S1'), 25, write(4), 60], originOfLogs(logs))];
  return moments
    .slice(1)
    .flatMap((moment, i) => annotateEvent(moments[i]!.world, moment) ?? [])
    .filter(({ fact }) => fact.kind === 'entries-deleted');
};

describe('Servers that delete the same entry', () => {
  it.each([
    ['are all in the title if they delete the same range', '1,3/1,2/1,2', undefined],
    ['are named by the reason if they delete different ranges', '1,3/1,2/1,2,2', ['S2']],
    ['are not confused with those that delete another entry', '1,4/1,2/1,3,3', undefined],
  ])('%s', (_, logs, others) => {
    const { subject, moment } = chooseStepSubject(summarizeSpan(deletionsIn(logs)));
    expect(chooseReason(subject, moment)).toMatchObject(
      others ? { kind: 'overwritten-too', values: { others } } : { kind: 'overwrites-uncommitted' },
    );
  });

  it('are named on a page, unless an earlier page has shown their deletion', () => {
    const [first, last] = deletionsIn('1,3/1,2/1,2');
    const { subject, moment } = chooseStepSubject(summarizeSpan([last!]));
    expect(choosePageReason(subject, moment)?.values).toMatchObject({ others: ['S2'] });
    const previous = { at: first!.after.time, events: first!.after.events };
    expect(choosePageReason(subject, moment, previous)?.kind).toBe('overwrites-uncommitted');
  });
});
