/* Runs and facts for the reasons that no scenario, demonstration or rare run shows. */
import type { PanicCause } from '../../src/core/server/panic-cause.js';
import type { Fact } from '../../src/core/simulation/facts.js';
import type { LoggedFact } from '../../src/core/simulation/logged-fact.js';
import type { Origin } from '../../src/core/simulation/world.js';
import { OUTAGE_RUNS } from '../support/outage-runs.js';
import { YIELDING_CANDIDATE } from '../truth/yielding-candidate.js';
import {
  lose,
  setClock,
  slowLink,
  USUAL_TIMEOUTS,
  crash,
  cutOneWay,
  heal,
  isolate,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../support/short-runs.js';

const LED_BY_S1: readonly Move[] = [timeOut('S1'), 50];
const edit = (edits: Record<string, string>): Move => ({ do: 'edit', edits });
const members = (to: string, voters: string[]): Move => ({
  do: 'reconfigure',
  to,
  voters,
  learners: [],
});

export const EXAMPLE_RUNS: Readonly<Record<string, readonly [readonly Move[], Partial<Origin>?]>> =
  {
    ...Object.fromEntries(
      Object.entries(OUTAGE_RUNS).map(([name, moves]) => [name, [[...LED_BY_S1, ...moves]]]),
    ),
    'a write that an automatic request overrules': [
      [
        timeOut('S1'),
        50,
        isolate('S1'),
        write(9, 'S1'),
        timeOut('S2'),
        30,
        { do: 'stream', to: 'leader', every: 100 },
        150,
      ],
    ],
    'two requests for one vote': [[timeOut('S1'), timeOut('S2'), 15]],
    'two requests for pre-votes': [
      [timeOut('S1'), timeOut('S2'), 25],
      { capabilities: ['pre-vote'] },
    ],
    'two forwarded writes': [[...LED_BY_S1, write(1, 'S2'), write(2, 'S3'), 25]],
    'a candidate that sees a later term': [YIELDING_CANDIDATE, { nodes: 5 }],
    'two timers set to the same time': [[setTimer('S1', 20), setTimer('S2', 20), crash('S3'), 60]],
    'two timers set close together': [[setTimer('S1', 20), setTimer('S2', 22), crash('S3'), 60]],
    'a race between two timers': [[setTimer('S1', 20), setTimer('S2', 22), 80]],
    'a race that a link decides': [
      [slowLink('S2', 'S3', 15), setTimer('S1', 20), setTimer('S2', 20), 80],
    ],
    'a race that the first timer loses': [
      [slowLink('S1', 'S3', 30), setTimer('S1', 20), setTimer('S2', 22), 80],
    ],
    'a timer that a crashed leader resets': [
      [...LED_BY_S1, 75, setTimer('S2', 30), crash('S1'), 20],
    ],
    'a timer that does not count': [
      [
        ...LED_BY_S1,
        75,
        setTimer('S2', 30),
        setTimer('S3', 4000),
        crash('S1'),
        10,
        setTimer('S3', 30),
        80,
      ],
    ],
    'a dropped heartbeat': [[...LED_BY_S1, 75, { do: 'drop', exchange: 5 }, 20]],
    'a slow link to the leader': [[...LED_BY_S1, slowLink('S1', 'S2', 500), 2500], USUAL_TIMEOUTS],
    'a link that is slow in one direction and cut in the other': [
      [
        ...LED_BY_S1,
        cutOneWay('S2', 'S1'),
        { do: 'link', from: 'S1', to: 'S2', latency: [450, 450], loss: null },
        3000,
      ],
      USUAL_TIMEOUTS,
    ],
    'slow clocks': [
      [...LED_BY_S1, cutOneWay('S2', 'S3'), setClock('S1', 0.25), setClock('S3', 0.25), 4000],
      USUAL_TIMEOUTS,
    ],
    'two fast clocks': [
      [...LED_BY_S1, setClock('S2', 4), setClock('S3', 4), setClock('S1', 1.5), 2500],
      USUAL_TIMEOUTS,
    ],
    'a fast clock with an old log': [
      [
        ...LED_BY_S1,
        crash('S3'),
        write(1),
        50,
        restart('S3'),
        setClock('S3', 4),
        cutOneWay('S3', 'S2'),
        2500,
      ],
      USUAL_TIMEOUTS,
    ],
    'a lossy network': [[...LED_BY_S1, lose(0.3), 4000], USUAL_TIMEOUTS],
    'a leader that freezes for a moment': [
      [...LED_BY_S1, { do: 'freeze', node: 'S1' }, 160, { do: 'thaw', node: 'S1' }, 100],
      { settings: { latency: [10, 10], electionTimeout: [185, 186] } },
    ],
    'an edit that keeps heartbeats from resetting timers': [
      [...LED_BY_S1, edit({ 'append-resets-timer': 'false' }), 1500],
      USUAL_TIMEOUTS,
    ],
    'two writes on an old leader': [
      [
        ...LED_BY_S1,
        isolate('S1', 'S2'),
        write(8),
        write(9),
        30,
        crash('S1'),
        timeOut('S3'),
        50,
        write(7),
        50,
        restart('S1'),
        100,
        heal,
        300,
      ],
      { nodes: 5 },
    ],
    'an old leader that keeps two writes': [
      [
        ...LED_BY_S1,
        isolate('S1', 'S2'),
        write(8),
        write(9),
        30,
        timeOut('S3'),
        50,
        write(7),
        50,
        heal,
        300,
      ],
      { nodes: 5 },
    ],
    'a candidate that challenges an active leader': [
      [...LED_BY_S1, timeOut('S2'), 50],
      { capabilities: ['pre-vote'] },
    ],
    'a bug in the comparison of logs': [
      [
        ...LED_BY_S1,
        crash('S3'),
        write(1),
        50,
        restart('S3'),
        { do: 'mistake', node: null, mistake: 'longer-log-wins' },
        timeOut('S3'),
        50,
      ],
    ],
    'actions that are not possible': [
      [
        crash('S3'),
        timeOut('S3'),
        write(1, 'S3'),
        30,
        restart('S3'),
        { do: 'freeze', node: 'S3' },
        timeOut('S3'),
        { do: 'spread' },
      ],
    ],
    'changes that are not possible': [
      [...LED_BY_S1, members('S1', []), members('S2', ['S1', 'S2'])],
      { capabilities: ['single-server'] },
    ],
    'followers that need a snapshot': [
      [
        ...LED_BY_S1,
        write(1),
        50,
        isolate('S4', 'S5'),
        write(2),
        write(3),
        150,
        { do: 'compact', node: 'S1' },
        heal,
        1500,
      ],
      { nodes: 5, capabilities: ['snapshots'] },
    ],
  };

const logged = (act: LoggedFact['act'], more: Partial<LoggedFact> = {}): Fact => ({
  kind: 'logged',
  node: 'S1',
  peer: 'S2',
  term: 3,
  act,
  ...more,
});
const restarted = (commitIndex: number): Fact => ({
  kind: 'restarted',
  by: 'script',
  node: 'S2',
  entries: 4,
  recorded: { commitIndex },
});
const PAST_END = { index: 4, lastLogIndex: 3, snapshot: 0, isUnsaved: false };
const panicked = (cause?: PanicCause): Fact => ({
  kind: 'panicked',
  node: 'S2',
  message: 'out of memory',
  ...(cause && { cause }),
});

/** Facts as real servers, their log files and unusual edits report them. */
export const EXAMPLE_FACTS: readonly Fact[] = [
  logged('begins'),
  logged('falls-silent'),
  logged('leader', { term: undefined }),
  logged('rejects'),
  ...(['has-leader', 'has-voted', 'log-behind', 'not-voter'] as const).map((reason) =>
    logged('rejects', { reason }),
  ),
  logged('rejects', {
    reason: 'log-behind',
    ends: { index: 4, logTerm: 1, ownIndex: 6, ownTerm: 2 },
  }),
  restarted(0),
  restarted(3),
  { kind: 'node-seen', node: 'S2', term: 0, leads: false, entries: 0, how: 'restarted' },
  { kind: 'node-out-of-reach', node: 'S2' },
  {
    kind: 'configured',
    rule: 'members',
    node: 'S1',
    how: 'applied',
    index: 5,
    before: { voters: [['S1', 'S2']], learners: [] },
    configuration: { voters: [['S1', 'S2', 'S3']], learners: [] },
  },
  panicked(),
  panicked({ ...PAST_END, index: 0, during: 'consistency-check', leader: 'S1', prevLogIndex: 0 }),
  panicked({ ...PAST_END, during: 'send', follower: 'S3', nextIndex: 5 }),
  ...(['conflict-check', 'commit-check', 'other'] as const).map((during) =>
    panicked({ ...PAST_END, during }),
  ),
];
