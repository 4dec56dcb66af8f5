import { describe, expect, it, vi } from 'vitest';
import {
  stripRequestOf,
  stripResultOf,
} from '../../../../src/app/diagrams/replication/strip-content.js';
import {
  momentAfterCommand,
  nextMoment,
  type Moment,
} from '../../../../src/core/history/moment.js';
import type { Exchange } from '../../../../src/core/simulation/exchange.js';
import { nextEventAt, type Origin, type World } from '../../../../src/core/simulation/world.js';
import { enReplication as strip } from '../../../../src/i18n/en/replication.js';
import { enVerdicts as verdicts } from '../../../../src/i18n/en/verdicts.js';
import { followMessage } from '../../../../src/teaching/replication/followed-message.js';
import {
  crash,
  playMoves,
  restart,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';

/**
 * A name picks the newest request to that server, and a verb acts on that request or its reply. With `vanish`, the
 * message ends without an event of its own, as it can with real servers.
 */
type Step = Move | 'S1' | 'S2' | 'S3' | 'deliver' | 'drop' | 'duplicate' | 'delay' | 'vanish';

function play(steps: readonly Step[], origin?: Partial<Origin>) {
  const moments = [playMoves([], origin)];
  const last = () => moments.at(-1)!;
  let now = 0;
  let exchange!: Exchange;
  for (const step of steps) {
    const { world } = last();
    if (typeof step === 'number') {
      now += step;
      while (nextEventAt(last().world) <= now) moments.push(nextMoment(last()));
    } else if (step === 'S1' || step === 'S2' || step === 'S3') {
      exchange = world.exchanges
        .filter(({ to }) => to === step)
        .reduce((a, b) => (a.id > b.id ? a : b));
    } else if (step === 'vanish') {
      const event = { ...moments[0]!.world.event, facts: [] };
      moments.push({
        ...last(),
        world: { ...world, event, events: world.events + 1, exchanges: [] },
      });
    } else {
      const command =
        typeof step === 'string' ? { do: step, exchange: exchange.id, by: 5000 } : step;
      moments.push(momentAfterCommand(last(), { at: now, command }));
    }
  }
  const past = {
    at: (events: number) => moments[events]!,
    atTime: (time: number) => moments.findLast(({ world }) => world.time <= time)!,
    peek: vi.fn<(moment: Moment) => Moment>((moment) => moments[moment.world.events + 1] ?? moment),
  };
  return { past, exchange, moments, now: last() };
}

function follow(steps: readonly Step[], origin?: Partial<Origin>) {
  const { past, exchange, now } = play(steps, origin);
  return followMessage(past, exchange)(now);
}

const WORDS = { strip, verdicts };
const resultOf = (steps: readonly Step[], origin?: Partial<Origin>) =>
  stripResultOf(follow(steps, origin), WORDS);

/** Gives each server a log with these terms, in term 3. */
const withLogs = (...logs: string[]): Partial<Origin> => ({
  nodes: logs.length,
  disks: logs.map((terms) => ({
    currentTerm: 3,
    votedFor: null,
    log: Array.from(terms, (term) => ({ term: Number(term), command: `SET x = ${term}` })),
  })),
});

const freeze = (node: string): Move => ({ do: 'freeze', node });
const beat: Move = { do: 'beat', node: 'S1' };
const LED: Step[] = [timeOut('S1'), 50];
const WRITE: Step[] = [...LED, write(1), 'S2'];
const SNAPSHOT: Step[] = [
  ...LED,
  crash('S2'),
  write(1),
  20,
  { do: 'compact', node: 'S1' },
  restart('S2'),
  70,
  'S2',
];
const TRANSFER: Step[] = [...LED, { do: 'transfer', to: 'S2' }, 'S2'];
const CAPABLE: Partial<Origin> = { capabilities: ['snapshots', 'transfer'] };
const { request, reply } = strip;
const accepts = (parts?: object) => ({ isAccepted: true, decision: 'accepts', ...parts });
const rejects = (parts?: object) => ({ isAccepted: false, decision: 'rejects', ...parts });
const stored = accepts({ storage: 'stores entry 1' });

describe('What has become of a message', () => {
  it.each<[keyof typeof request, string, Step[]]>([
    ['sent', 'nothing has happened', []],
    ['down', 'it is still on its way to a crashed server', [crash('S2'), crash('S1')]],
    ['held', 'its receiver is frozen', [freeze('S2'), 'deliver']],
    ['lost', 'it is dropped', ['drop', 10]],
    ['lost', 'it is dropped while both servers are down', [crash('S2'), crash('S1'), 'drop', 10]],
    ['was-down', 'its receiver is down', [crash('S2'), 'deliver']],
    ['was-down', 'both servers are down', [crash('S2'), crash('S1'), 'deliver']],
    ['was-down', 'the error has arrived', [crash('S2'), 'deliver', 'deliver']],
    ['was-down', 'only a copy of the error is known', [crash('S2'), 'deliver', 'duplicate', 'S2']],
    ['was-down', 'it vanishes while its receiver is down', [crash('S2'), 'vanish']],
    ['crashed', 'its frozen receiver crashes', [freeze('S2'), 'deliver', crash('S2')]],
    ['crashed', 'that error has arrived', [freeze('S2'), 'deliver', crash('S2'), 'deliver']],
    [
      'crashed',
      'its frozen receiver crashes after its sender',
      [freeze('S2'), 'deliver', crash('S1'), crash('S2')],
    ],
    [
      'crashed',
      'only a copy of that error is known',
      [freeze('S2'), 'deliver', crash('S2'), 'duplicate', 'S2'],
    ],
    ['unknown', 'it vanishes', ['vanish']],
  ])('The request is "%s" when %s', (progress, _, steps) => {
    expect(resultOf([...WRITE, ...steps])).toEqual({
      atReceiver: request[progress]('S2'),
      atSender: '',
    });
  });

  it.each<[keyof typeof reply, string, Step[]]>([
    ['sent', 'the request has arrived', ['deliver']],
    ['sent', 'the receiver crashes after it', ['deliver', crash('S2'), 'delay']],
    ['sent', 'the sender waits for 1 ms more', ['deliver', 'delay', 999]],
    ['gave-up', 'it is too slow', ['deliver', 'delay', 1000]],
    ['gave-up', 'it arrives too late', ['deliver', 'delay', 1000, 'deliver']],
    ['held', 'the sender is frozen', ['deliver', freeze('S1'), 'deliver']],
    ['lost', 'it is dropped', ['deliver', 'drop', 10]],
    ['crashed', 'the sender crashes first', [crash('S1'), 'deliver']],
    ['crashed', 'the sender crashes later', ['deliver', crash('S1')]],
    ['crashed', 'the sender has restarted', [crash('S1'), restart('S1'), 'deliver']],
    ['crashed', 'the sender crashed a second ago', ['delay', crash('S1'), 1000, 'deliver']],
    ['unknown', 'it vanishes', ['deliver', 'vanish']],
  ])('The reply is "%s" when %s', (progress, _, steps) => {
    expect(resultOf([...WRITE, ...steps])).toEqual({
      atReceiver: stored,
      atSender: reply[progress]('S1'),
    });
  });

  it('is not known if a real server sends an invalid reply', () => {
    const message = follow([...WRITE, 'deliver', 'duplicate', 'S2']);
    const exchange = {
      ...message.exchange,
      reply: { body: null, failure: 'bad-answer' },
    } as Exchange;
    expect(stripResultOf({ ...message, exchange }, WORDS).atReceiver).toBe(request.unknown('S2'));
  });

  it('has no receipt if the receiver was down, and no failure once it is answered', () => {
    expect(follow([...WRITE, crash('S2'), 'deliver'])).toMatchObject({
      receipt: null,
      answer: null,
    });
    expect(follow([...WRITE, crash('S2'), 20])).toMatchObject({
      isAnswered: false,
      hasEnded: true,
    });
    expect(
      follow([...WRITE, 'deliver', freeze('S1'), 1000, { do: 'thaw', node: 'S1' }, 0]),
    ).toMatchObject({ isAnswered: true, senderFailure: null });
  });
});

describe('Following a message', () => {
  it('keeps its result until something happens to the message, and replays no event twice', () => {
    const { past, exchange, moments } = play([...WRITE, crash('S3'), 'deliver']);
    const [sent, crashed, delivered] = moments.slice(-3).map(followMessage(past, exchange));
    expect(crashed).toBe(sent);
    expect([crashed!.receipt, delivered!.receipt?.moment]).toEqual([null, moments.at(-1)]);
    expect(past.peek).not.toHaveBeenCalled();
  });

  it('stops replaying when the message is lost', () => {
    const { past, exchange, now } = play([...WRITE, 'drop', 300]);
    followMessage(past, exchange)(now);
    expect(past.peek.mock.results.at(-1)!.value.world.time).toBe(60);
  });

  it('stops where the known past ends', () => {
    const { past, exchange, now } = play([...WRITE, 20]);
    expect(followMessage({ ...past, peek: (moment) => moment }, exchange)(now).receipt).toBeNull();
  });

  it.each<[string, Step[], number]>([
    ['a request at the start', [timeOut('S1'), 'S2', 20], 0],
    ['a request at 1 ms', [1, timeOut('S1'), 'S2', 20], 0],
    ['a later request', [...WRITE, 'deliver', 20], 40],
    ['a reply', [...WRITE, 10, 'S2', 10], 50],
  ])('begins just before %s of a real server, which has only a time', (_, steps, time) => {
    const { past, exchange, now } = play(steps);
    const { sentInEvent: _event, ...timed } = exchange;
    expect(followMessage(past, timed)(now).receipt).not.toBeNull();
    expect(past.peek.mock.calls[0]![0].world.time).toBe(time);
  });
});

describe('The request', () => {
  const nothing = { checked: null, entries: null, leaderCommit: null };
  const logs = withLogs('112', '112', '112');

  it.each<[string, Step[], Partial<Origin>, object]>([
    [
      'AppendEntries',
      WRITE,
      logs,
      {
        checked: { field: 'prevLog', index: 3, term: 2 },
        entries: [{ term: 4, command: 'SET x = 1' }],
        leaderCommit: 0,
      },
    ],
    [
      'RequestVote',
      [timeOut('S1'), 'S2'],
      logs,
      { ...nothing, checked: { field: 'lastLog', index: 3, term: 2 } },
    ],
    [
      'InstallSnapshot',
      SNAPSHOT,
      CAPABLE,
      { ...nothing, checked: { field: 'lastIncluded', index: 1, term: 1 } },
    ],
    ['TimeoutNow', TRANSFER, CAPABLE, nothing],
  ])('shows what %s says about the log', (_, steps, origin, expected) => {
    expect(stripRequestOf(follow(steps, origin), false)).toEqual(expected);
  });

  it.each<[string, Step[], boolean, boolean]>([
    ['a simulated heartbeat', [...LED, beat, 'S2'], false, true],
    ['a real heartbeat on its way', [...LED, beat, 'S2'], true, false],
    ['a real heartbeat that was compared', [...LED, beat, 'S2', 10], true, true],
    ['real entries', WRITE, true, true],
  ])('has a previous entry only if that is certain: %s', (_, steps, isObserved, isChecked) => {
    expect(stripRequestOf(follow(steps), isObserved).checked !== null).toBe(isChecked);
  });

  it('has no previous entry if the receiver has compared none', () => {
    const message = follow([...LED, beat, 'S2', 'deliver']);
    const facts = message.receipt!.after.event.facts.map((fact) =>
      fact.kind === 'append-accepted' ? { ...fact, uncompared: true } : fact,
    );
    const receipt = { ...message.receipt!, after: { event: { facts } } as unknown as World };
    expect(stripRequestOf({ ...message, receipt }, true).checked).toBeNull();
  });
});

describe('The decision of the receiver', () => {
  const ELECTION: Step[] = [timeOut('S1'), 'S2'];
  const preVote: Partial<Origin> = { capabilities: ['pre-vote'] };
  const behind = { reason: 'S1 has 1 entry, S2 has 2' };
  const termIsOver = rejects({ reason: 'S1’s term is over' });

  it.each<[string, Step[], Partial<Origin>, object | string]>([
    [
      'a heartbeat',
      [...LED, beat, 'S2', 10],
      {},
      accepts({ decision: 'accepts S1’s heartbeat', reason: 'and resets its election timer' }),
    ],
    [
      'an entry and a commit',
      [...WRITE, 20, write(2), 'S2', 10],
      {},
      accepts({
        reason: 'entry 1 has term 1 in both logs',
        storage: 'stores entry 2',
        commit: 'learns entry 1 is committed',
      }),
    ],
    [
      'another term',
      [timeOut('S1'), 20, 'S2', 10],
      withLogs('12', '11'),
      rejects({ decision: 'rejects: its entry 2 differs', reason: 'term 1 here, term 2 at S1' }),
    ],
    [
      'a vote',
      [...ELECTION, 10],
      {},
      accepts({ decision: 'votes for S1', reason: 'both logs are empty' }),
    ],
    [
      'a refused vote',
      [...ELECTION, 10],
      withLogs('1', '11'),
      rejects({ decision: 'refuses S1: S1’s log is behind', ...behind }),
    ],
    [
      'a pre-vote',
      [...ELECTION, 10],
      preVote,
      accepts({ decision: 'would vote yes', reason: 'both logs are empty' }),
    ],
    [
      'a refused pre-vote',
      [...ELECTION, 10],
      { ...preVote, ...withLogs('1', '11') },
      rejects({ decision: 'would refuse S1: S1’s log is behind', ...behind }),
    ],
    [
      'a vote with a bug',
      [{ do: 'mistake', mistake: 'no-up-to-date-check', node: null }, ...ELECTION, 10],
      withLogs('1', '11'),
      accepts({ reason: 'bug: no up-to-date check' }),
    ],
    [
      'a snapshot',
      [...SNAPSHOT, 10],
      CAPABLE,
      accepts({ decision: 'installs the snapshot', reason: 'up to entry 1' }),
    ],
    [
      'a second snapshot',
      [...SNAPSHOT, 'duplicate', 'S2', 20],
      CAPABLE,
      accepts({ decision: 'does not need the snapshot' }),
    ],
    ['a snapshot of an old term', [...SNAPSHOT, timeOut('S2'), 'deliver'], CAPABLE, termIsOver],
    ['TimeoutNow', [...TRANSFER, 10], CAPABLE, accepts({ decision: 'starts an election' })],
    ['TimeoutNow of an old term', [...TRANSFER, timeOut('S2'), 'deliver'], CAPABLE, termIsOver],
    ['a copy of a success', [...WRITE, 'deliver', 'duplicate', 'S2'], {}, accepts()],
    ['a copy of a refusal', [...ELECTION, 10, 'duplicate', 'S2'], withLogs('1', '11'), rejects()],
    [
      'a forwarded write that is committed',
      [...LED, write(1, 'S2'), 'S1', 30],
      {},
      accepts({ decision: 'replies with the result' }),
    ],
    [
      'a forwarded write that fails',
      [...LED, write(1, 'S2'), 'S1', 'delay', timeOut('S3'), 10, 'deliver'],
      {},
      rejects({ decision: 'replies with an error' }),
    ],
  ])('is given for %s', (_, steps, origin, expected) => {
    expect(resultOf(steps, origin).atReceiver).toEqual(expected);
  });

  it('is open while a forwarded write waits for its commit', () => {
    expect(resultOf([...LED, write(1, 'S2'), 'S1', 10])).toEqual({
      atReceiver: request.received('S1'),
      atSender: '',
    });
  });

  it('never comes if the leader crashes before it commits a forwarded write', () => {
    expect(resultOf([...LED, write(1, 'S2'), 'S1', 10, crash('S1')]).atReceiver).toBe(
      request.crashed('S1'),
    );
  });
});

describe('The conclusion of the sender', () => {
  const joint: Partial<Origin> = {
    nodes: 5,
    members: ['S1', 'S2', 'S3'],
    capabilities: ['joint-consensus'],
  };
  const change: Move = { do: 'reconfigure', voters: ['S1', 'S4', 'S5'], catchUp: false };

  it.each<[string, Step[], Partial<Origin>, object | string]>([
    [
      'a commit',
      [...WRITE, 20],
      {},
      { conclusion: 'commits: 2 of 3 confirmed', reason: 'entry 1 is from this term' },
    ],
    [
      'a commit after the receiver has crashed',
      [...WRITE, 10, crash('S2'), 10],
      {},
      { conclusion: 'commits: 2 of 3 confirmed', reason: 'entry 1 is from this term' },
    ],
    [
      'a reply of an earlier term',
      [...WRITE, 'deliver', timeOut('S3'), 'delay', 40, 'deliver'],
      {},
      { conclusion: 'ignores a late reply', reason: 'asked in term 1, now in term 2' },
    ],
    [
      'a vote',
      [crash('S3'), crash('S4'), crash('S5'), timeOut('S1'), 'S2', 20],
      { nodes: 5 },
      { conclusion: 'has 2 of the 3 votes it needs' },
    ],
    [
      'a vote that makes a leader without a committed entry',
      [
        { do: 'mistake', mistake: 'no-up-to-date-check', node: null },
        ...LED,
        crash('S3'),
        write(1),
        20,
        restart('S3'),
        timeOut('S3'),
        'S1',
        20,
      ],
      {},
      { conclusion: 'wins: 2 of 3 votes' },
    ],
    ['the last vote', [timeOut('S1'), 'S2', 20], {}, { conclusion: 'wins: 2 of 3 votes' }],
  ])('is given for %s', (_, steps, origin, expected) => {
    expect(resultOf(steps, origin).atSender).toEqual(expected);
  });

  it.each<[string, Step[], Partial<Origin>]>([
    ['a heartbeat', [...LED, beat, 'S2', 20], {}],
    ['a pre-vote', [timeOut('S1'), 'S2', 20], { nodes: 5, capabilities: ['pre-vote'] }],
    [
      'a vote that counts towards one of two majorities',
      [...LED, change, crash('S1'), restart('S1'), timeOut('S1'), 'S2', 20],
      joint,
    ],
  ])('is left out for %s', (_, steps, origin) => {
    expect(resultOf(steps, origin).atSender).toBe(reply.received('S1'));
  });
});

describe('A count in the conclusion of the sender', () => {
  const TWO_OF_SEVEN: Step[] = [...['S4', 'S5', 'S6', 'S7'].map(crash), timeOut('S1'), 'S2', 20];

  it('includes the votes that have arrived since', () => {
    expect(resultOf(TWO_OF_SEVEN, { nodes: 7 }).atSender).toEqual({
      conclusion: 'has 3 of the 4 votes it needs',
    });
  });

  it.each<[string, Step[]]>([
    ['has started another election', [timeOut('S1')]],
    ['has become a follower', [timeOut('S2'), 10]],
    ['has crashed', [crash('S1')]],
  ])('is left out once the candidate %s', (_, steps) => {
    expect(resultOf([...TWO_OF_SEVEN, ...steps], { nodes: 7 }).atSender).toBe(reply.received('S1'));
  });

  it('is left out once the leader has heard of more copies', () => {
    const [current, outdated] = [0, 20].map(
      (ms) => resultOf([...WRITE, 'deliver', 'deliver', ms], { nodes: 5 }).atSender,
    );
    expect(current).toHaveProperty('reason', expect.stringMatching(/\b2\b/));
    expect(outdated).toEqual({ conclusion: expect.any(String) });
  });
});
