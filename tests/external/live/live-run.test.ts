import { describe, expect, it } from 'vitest';
import { factPriority } from '../../../src/core/history/fact-priority.js';
import { LiveRun } from '../../../src/external/live/live-run.js';
import type { NodeId } from '../../../src/core/raft/node.js';
import { arrivalTimeOf, isInFlight, type Exchange } from '../../../src/core/simulation/exchange.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { findLeader, findServer, type World } from '../../../src/core/simulation/world.js';
import {
  SimulatedProcesses,
  type EventArrival,
  type DeliveryOptions,
} from '../../support/simulated-processes.js';
import { liveMoments, liveFactsOfKind, playLiveRun } from '../../support/live-runs.js';

const ALL: readonly NodeId[] = ['S1', 'S2', 'S3'];

/** An election, two requests, and then only heartbeats. */
function electionAndTwoWrites(options: DeliveryOptions = {}, seed = 1): SimulatedProcesses {
  return new SimulatedProcesses({ seed }, options)
    .advanceUntil((world) => findLeader(world) !== null)
    .advanceBy(60)
    .apply({ do: 'request', to: 'leader', command: 'SET x = 1' })
    .advanceBy(70)
    .apply({ do: 'request', to: 'leader', command: 'SET y = 2' })
    .advanceBy(200);
}

/** A node's reported state, without its timers, which use another time axis. */
function stateOf(world: World, id: NodeId) {
  const server = findServer(world, id);
  if (server === undefined) throw new Error(`no ${id}`);
  const { node, machine } = server;
  const { currentTerm, votedFor, commitIndex, lastApplied, leaderId, candidacy, leadership } = node;
  return JSON.stringify({
    log: [...node.log],
    currentTerm,
    votedFor,
    commitIndex,
    lastApplied,
    leaderId,
    granted: candidacy?.granted ?? null,
    nextIndex: leadership?.nextIndex ?? null,
    machine,
  });
}

/** The consecutive states of a node. */
function states(worlds: readonly World[], id: NodeId): readonly string[] {
  const all = worlds.map((world) => stateOf(world, id));
  return all.filter((state, i) => state !== all[i - 1]);
}

const worldsOf = (run: LiveRun) => liveMoments(run).map(({ world }) => world);

function feedOf(run: LiveRun): readonly string[] {
  return [...run.tip.feed].map(({ at, fact }) => `${Math.round(at)} ${fact.kind}`);
}

describe('A live run', () => {
  it.each([1, 2, 3, 4, 5])(
    'shows the same sequence of states that each node had (seed %i)',
    (seed) => {
      const processes = electionAndTwoWrites({}, seed);
      const run = playLiveRun(processes.arrivals);
      const happened = processes.arrivals.map(({ world }) => world);
      for (const id of ALL)
        expect(states(worldsOf(run).slice(3), id)).toEqual(states(happened, id));
      expect(run.tip.safety.violations).toEqual([]);
    },
  );

  it('shows the same feed, votes and leaders as the cluster itself', () => {
    const processes = electionAndTwoWrites();
    const run = playLiveRun(processes.arrivals);
    const expectedFeed = processes.arrivals.flatMap(({ world }) =>
      world.event.facts
        .filter((fact) => factPriority(fact) > 0)
        .map(({ kind }) => `${world.time} ${kind}`),
    );
    expect(feedOf(run).slice(3)).toEqual(expectedFeed);
    expect([...run.tip.votes].map(({ term, leader }) => [term, leader])).toEqual([[1, 'S3']]);
    expect([...run.tip.timeline.termPeriods].at(-1)).toMatchObject({ term: 1, leader: 'S3' });
  });

  it('can be navigated by event, by time, and from one moment to the next', () => {
    const run = playLiveRun(electionAndTwoWrites().arrivals);
    const moments = liveMoments(run);
    expect(moments.length).toBeGreaterThan(30);
    for (const [i, moment] of moments.entries()) {
      expect(run.at(0, i)).toBe(moment);
      expect(run.atTime(0, moment.world.time).world.time).toBe(moment.world.time);
      expect(run.nextAt(0, moment)).toBe(moments[i + 1]?.world.time ?? Infinity);
    }
    expect(() => run.at(0, moments.length)).toThrow(RangeError);
    expect(run.atTime(0, 1e9)).toBe(run.tip);
  });

  it('converts the nodes’ timers to the run’s time', () => {
    const clockOffsets = { S1: 5000, S2: -5000, S3: 1 };
    const [plain, other] = [electionAndTwoWrites(), electionAndTwoWrites({ clockOffsets })].map(
      ({ arrivals }) => playLiveRun(arrivals),
    );
    expect(remainingTimerMs(other)).toEqual(remainingTimerMs(plain));
    expect(remainingTimerMs(plain)?.every((ms) => ms > 0 && ms < 301)).toBe(true);
  });

  it('drops the oldest moments at its limit, and seeks no further back than the oldest kept one', () => {
    const processes = electionAndTwoWrites().advanceBy(3000);
    const run = playLiveRun(processes.arrivals, 100);
    const { events } = run.tip.world;
    expect(events).toBeGreaterThan(150);
    expect(liveMoments(run).length).toBeLessThanOrEqual(101);
    const first = run.at(0, 0);
    expect(first.world.events).toBeGreaterThan(0);
    expect(run.atTime(0, 0)).toBe(first);
    expect(run.at(0, events)).toBe(run.tip);
    // Events of processes that are gone stay.
    expect(feedOf(run)).toEqual(feedOf(playLiveRun(processes.arrivals)));
  });
});

/** The remaining ms of each node's timer. */
function remainingTimerMs(run: LiveRun | undefined): readonly number[] | undefined {
  return run?.tip.world.servers.map(({ node }) => {
    const timer = node.electionTimer ?? node.leadership?.heartbeatTimer;
    return Math.round((timer?.deadline ?? NaN) - run.tip.world.time);
  });
}

interface Flight {
  readonly leg: string;
  readonly sentAt: number;
  readonly arrivesAt: number;
}

function flightsOf(worlds: readonly World[]): readonly Flight[] {
  const flights = new Map<string, Flight>();
  for (const exchange of worlds.flatMap(({ exchanges }) => exchanges.filter(isInFlight))) {
    flights.set(`${exchange.id} ${exchange.phase}`, flightOf(exchange));
  }
  return [...flights.values()];
}

function flightOf({ from, to, path, phase, reply, sentAt, arrivesAt }: Exchange): Flight {
  const leg = `${from} ${to} ${path} ${phase}`;
  return phase === 'reply' && reply !== null
    ? { leg, sentAt: reply.sentAt, arrivesAt: reply.arrivesAt }
    : { leg, sentAt, arrivesAt };
}

/** The events without those of one process. */
function without(id: NodeId, { arrivals }: SimulatedProcesses): readonly EventArrival[] {
  return arrivals.filter(
    ({ heard }) => (heard.kind === 'step' ? heard.step.node : heard.node) !== id,
  );
}

describe('A message between processes', () => {
  it('has the sending and arrival times that both ends report, and so has its reply', () => {
    const processes = electionAndTwoWrites();
    const origin = processes.arrivals[0]?.world.time ?? 0;
    const near = (a: number, b: number) => Math.abs(a - origin - b) < 0.2;
    const simulated = flightsOf(processes.arrivals.map(({ world }) => world));
    const shown = flightsOf(worldsOf(playLiveRun(processes.arrivals)));
    expect(shown.length).toBeGreaterThan(20);
    // The last ones are still in flight at the end.
    const mismatched = shown
      .slice(0, -10)
      .filter(
        (flight) =>
          !simulated.some(
            (one) =>
              one.leg === flight.leg &&
              near(one.sentAt, flight.sentAt) &&
              near(one.arrivesAt, flight.arrivesAt),
          ),
      );
    expect(mismatched).toEqual([]);
  });

  it('is no longer in flight after it arrives', () => {
    const stale = worldsOf(playLiveRun(electionAndTwoWrites().arrivals)).flatMap(
      ({ exchanges, time }) =>
        exchanges.filter((exchange) => isInFlight(exchange) && arrivalTimeOf(exchange) < time),
    );
    expect(stale).toEqual([]);
  });

  it('is shown neither in flight nor with a reply when its receiver is unreachable', () => {
    const run = playLiveRun(without('S2', electionAndTwoWrites()));
    const toS2 = worldsOf(run).flatMap(({ exchanges }) =>
      exchanges.filter(({ to, from }) => to === 'S2' && from === 'S3'),
    );
    expect(toS2.length).toBeGreaterThan(0);
    for (const exchange of toS2) {
      expect(isInFlight(exchange)).toBe(false);
      expect(exchange.reply).toBeNull();
    }
    // Their sender has still received replies.
    expect(liveFactsOfKind(run, 'vote-counted').length).toBeGreaterThan(0);
  });

  it('appears only at its arrival when its sender is unreachable', () => {
    const run = playLiveRun(without('S3', electionAndTwoWrites()));
    const arrived = worldsOf(run).filter(
      ({ event }) => event.kind === 'message' && event.exchange.from === 'S3',
    );
    expect(arrived.length).toBeGreaterThan(5);
    for (const { exchanges } of worldsOf(run)) {
      expect(exchanges.filter(({ from }) => from === 'S3').filter(isInFlight)).toEqual([]);
    }
    expect(liveFactsOfKind(run, 'append-accepted').length).toBeGreaterThan(5);
  });

  it('is shown as lost when the call fails', () => {
    const processes = new SimulatedProcesses({ seed: 1 })
      .advanceUntil((world) => findLeader(world) !== null)
      .apply({ do: 'kill', node: 'S1' })
      .advanceBy(600);
    const run = playLiveRun(processes.arrivals);
    const gone = liveFactsOfKind(run, 'node-out-of-reach')[0]?.at ?? NaN;
    const toS1 = flightsIn(run).filter(({ to, sentAt }) => to === 'S1' && sentAt > gone);
    expect(toS1.length).toBeGreaterThan(3);
    expect(toS1.every(({ lost, phase }) => lost && phase === 'request')).toBe(true);
  });

  it('stays in flight for one second and then expires if its arrival is never reported', () => {
    const processes = new SimulatedProcesses({ seed: 1 })
      .advanceUntil((world) => findLeader(world) !== null)
      .apply({ do: 'partition', groups: [['S1'], ['S2', 'S3']] })
      .advanceBy(4000);
    const run = playLiveRun(processes.arrivals);
    const open = worldsOf(run).map(({ exchanges }) => exchanges.filter(isInFlight).length);
    // One call per heartbeat, each for a second.
    expect(Math.max(...open)).toBeLessThan(40);
    const late = flightsIn(run).filter(({ to, sentAt }) => to === 'S1' && sentAt > 300);
    expect(new Set(late.map(({ arrivesAt, sentAt }) => arrivesAt - sentAt))).toEqual(
      new Set([1000]),
    );
  });

  it('is reported as refused only once for each outage of its receiver', () => {
    const processes = new SimulatedProcesses({ seed: 1 })
      .advanceUntil((world) => findLeader(world) !== null)
      .apply({ do: 'kill', node: 'S1' })
      .advanceBy(600)
      .apply({ do: 'restart', node: 'S1' })
      .advanceBy(400)
      .apply({ do: 'kill', node: 'S1' })
      .advanceBy(600);
    const run = playLiveRun(processes.arrivals);
    expect(liveFactsOfKind(run, 'call-refused').map(({ kind }) => kind)).toEqual([
      'call-refused',
      'call-refused',
    ]);
    expect(liveFactsOfKind(run, 'call-failed').length).toBeGreaterThan(5);
  });
});

function flightsIn(run: LiveRun): readonly Exchange[] {
  return worldsOf(run).flatMap(({ exchanges }) => exchanges.filter(isInFlight));
}

const sortedFactKinds = (run: LiveRun) =>
  worldsOf(run)
    .flatMap(({ event }) => event.facts.map(({ kind }) => kind))
    .toSorted();

describe('A client’s command', () => {
  it('is reported when it arrives, when it is forwarded and when it gets its reply', () => {
    const processes = new SimulatedProcesses({ seed: 1 })
      .advanceUntil((world) => findLeader(world) !== null)
      .advanceBy(100)
      .apply({ do: 'request', to: 'S1', command: 'SET x = 5' })
      .advanceBy(300);
    const run = playLiveRun(processes.arrivals);
    const [asked] = liveFactsOfKind(run, 'client-asked');
    const [forwarded] = liveFactsOfKind(run, 'client-forwarded');
    const [answered] = liveFactsOfKind(run, 'client-answered');
    expect(asked).toMatchObject({ node: 'S1', command: 'SET x = 5' });
    expect(forwarded).toMatchObject({ node: 'S1', leader: 'S3', command: 'SET x = 5' });
    expect(answered).toMatchObject({ node: 'S1', answer: { index: 1, result: '5' } });
    expect(answered).toMatchObject({ call: (asked as unknown as { call: number }).call });
    const carried = worldsOf(run).flatMap(({ exchanges }) =>
      exchanges.filter(({ onBehalfOf }) => onBehalfOf !== null),
    );
    expect(carried[0]).toMatchObject({ from: 'S1', to: 'S3', path: '/request' });
  });

  it.each(ALL.flatMap((node) => [400, 1500].map((ms) => [node, ms] as const)))(
    'has the same facts if the reports of %s are %i ms late',
    (lateNode, ms) => {
      const [punctual, late] = [0, ms].map((lateMs) => {
        let isLate = false;
        const delayOf = (node: NodeId) => 2 + (isLate && node === lateNode ? lateMs : 0);
        const processes = new SimulatedProcesses({ seed: 1 }, { delayOf }).advanceBy(1000);
        isLate = true;
        processes.apply({ do: 'request', to: 'S1', command: 'SET x = 5' }).advanceBy(300);
        return playLiveRun(processes.arrivals);
      }) as [LiveRun, LiveRun];
      expect(sortedFactKinds(late)).toEqual(sortedFactKinds(punctual));
      expect([...late.tip.record.calls.ended]).toMatchObject([{ forwardedTo: 'S3' }]);
    },
  );
});

/** S1's events take 60 ms longer than the others'. */
const slowS1 = (node: NodeId) => (node === 'S1' ? 62 : 2);

describe('A cluster that was already running when the page attached', () => {
  it('shows the current state of an idle process whose earlier events arrive late and in parts', () => {
    const { arrivals, world } = electionAndTwoWrites();
    const end = arrivals.at(-1)?.now ?? 0;
    const run = new LiveRun(ALL, DEFAULT_SETTINGS);
    const steps = arrivals.flatMap(({ heard }) => (heard.kind === 'step' ? [heard.step] : []));
    const of = (id: NodeId) => steps.filter(({ node }) => node === id);
    for (const id of ALL) run.recordConnection(id, { boot: of(id)[0]?.boot ?? '', now: end }, end);
    const s1 = of('S1');
    const [some, rest] = [s1.slice(0, 2), s1.slice(2)];
    for (const step of [...of('S2'), ...of('S3'), ...some])
      run.enqueue({ kind: 'step', step }, end);
    for (const now of [end + 300, end + 305]) run.processEvents(now);
    expect(run.liveEdge).toBeGreaterThan(0);
    for (const [i, step] of rest.entries()) {
      run.enqueue({ kind: 'step', step }, end + 310 + i);
      run.processEvents(end + 310 + i);
    }
    for (let now = end + 400; now < end + 1000; now += 16) run.processEvents(now);
    expect(stateOf(run.tip.world, 'S1')).toBe(stateOf(world, 'S1'));
    const appearances = liveFactsOfKind(run, 'node-seen').filter(
      (fact) => 'node' in fact && fact.node === 'S1',
    );
    expect(appearances.map((fact) => 'how' in fact && fact.how)).toEqual(['first', 'again']);
  });
});

describe('Clocks that differ', () => {
  const same = feedOf(playLiveRun(electionAndTwoWrites().arrivals));

  it.each([
    ['by hours', { S1: 7_200_000, S2: -3_600_000, S3: 12_345.678 }],
    ['by a little', { S1: 0.4, S2: -3, S3: 8 }],
    [
      'from the page’s by decades',
      { S1: 1_795_501_152_500.003, S2: 1_795_501_152_499.5, S3: 1_795_501_152_501 },
    ],
  ])('%s produce the same feed at the same times', (_, clockOffsets) => {
    expect(feedOf(playLiveRun(electionAndTwoWrites({ clockOffsets }).arrivals))).toEqual(same);
  });

  it('are corrected so that no message arrives before it was sent, when one process’s events are slow', () => {
    const run = playLiveRun(electionAndTwoWrites({ delayOf: slowS1 }).arrivals);
    const worlds = worldsOf(run);
    const times = worlds.map(({ time }) => time);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    const early = worlds.filter(({ event }) => {
      if (event.kind !== 'message') return false;
      const { sentAt, arrivesAt, reply } = event.exchange;
      return arrivesAt < sentAt || (reply !== null && reply.arrivesAt < reply.sentAt);
    });
    expect(early).toEqual([]);
    for (const id of ALL) {
      expect(states(worlds.slice(3), id)).toEqual(
        states(worldsOf(playLiveRun(electionAndTwoWrites().arrivals)).slice(3), id),
      );
    }
  });

  it.each([1, 2, 3])(
    'do not change the order of states when events arrive late and unevenly (seed %i)',
    (seed) => {
      const delayOf = (_: NodeId, event: number) => 2 + ((event * 7919 * seed) % 180);
      const processes = electionAndTwoWrites({ delayOf, clockOffsets: { S2: 1234 } }, seed);
      // The events of one process stay in order, because a stream does not overtake itself.
      const last = new Map<NodeId, number>();
      const inOrder = processes.arrivals.map((arrival) => {
        const { heard, now } = arrival;
        const node = heard.kind === 'step' ? heard.step.node : heard.node;
        last.set(node, Math.max(now, last.get(node) ?? 0));
        return { ...arrival, now: last.get(node) ?? now };
      });
      const run = playLiveRun(inOrder);
      const happened = processes.arrivals.map(({ world }) => world);
      for (const id of ALL)
        expect(states(worldsOf(run).slice(3), id)).toEqual(states(happened, id));
      expect(run.tip.safety.violations).toEqual([]);
    },
  );
});
